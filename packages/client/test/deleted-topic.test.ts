import assert from "node:assert/strict";
import { test } from "node:test";
import { withSimulatedBroker, clientOn } from "@naru/harness/simulation/simulated-broker";

test("a send to a new topic does not recreate a deleted topic that the client still follows", () =>
  withSimulatedBroker(1, async (sim, kafka) => {
    await using operator = clientOn(sim.node("operator"));
    const producer = kafka.producer();
    await producer.send({ topic: "t", value: "v" });
    await operator.admin().deleteTopic("t");
    await producer.send({ topic: "new", value: "v" });
    await sim.clock.after(1_000);
    assert.deepEqual(
      (await operator.admin().listTopics()).map(({ name }) => name),
      ["new"],
    );
  }));
