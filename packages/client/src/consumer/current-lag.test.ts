import assert from "node:assert/strict";
import { test } from "node:test";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";

test("the lag of an idle partition is known again after it is lost and reassigned", () =>
  withSimulatedBroker(1, async (sim, kafka) => {
    const partition = { topic: "t", partition: 0 };
    await using consumer = kafka.consumer({ autoOffsetReset: "earliest" });

    for (const _ of [1, 2]) {
      await consumer.assign([partition]);
      await consumer.poll({ timeoutMs: 2_000 });
      assert.equal(consumer.currentLag(partition), 0);

      await consumer.assign([]);
      await sim.clock.after(2_000);
    }
  }));
