import assert from "node:assert/strict";
import { test } from "node:test";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";

for (const [name, group, isWoken] of [
  ["in a classic group", { groupId: "g" }, false],
  ["with the consumer protocol", { groupId: "g", groupProtocol: "consumer" }, false],
  ["without a group", {}, false],
  ["that another call has woken", { groupId: "g" }, true],
] as const) {
  test(`a waiting loop ${name} continues after unsubscribe and subscribe`, () =>
    withSimulatedBroker(1, async (sim, kafka) => {
      await kafka.producer().send(["a", "b"].map((topic) => ({ topic, value: topic })));
      const consumer = kafka.consumer({ ...group, topics: ["a"] });
      const values: string[] = [];
      const loop = consumer.forEach(({ value }) => values.push(String(value)));
      await sim.clock.after(10_000);

      await consumer.unsubscribe();
      if (isWoken) consumer.resume(...consumer.paused());
      consumer.subscribe(["b"]);
      await sim.clock.after(10_000);

      consumer.stop();
      await loop;
      assert.deepEqual(values, ["a", "b"]);
    }));
}

test("subscribe does not join the group for a loop that has just been aborted", () =>
  withSimulatedBroker(1, async (sim, kafka) => {
    await kafka.producer().send({ topic: "a", value: "a" });
    const consumer = kafka.consumer({
      groupId: "g",
      topics: ["a"],
      enableAutoCommit: true,
      autoOffsetReset: "latest",
    });
    const controller = new AbortController();
    const next = consumer.records({ signal: controller.signal }).next();
    await sim.clock.after(10_000);

    await consumer.unsubscribe();
    controller.abort();
    consumer.subscribe(["a"]);
    await Promise.allSettled([next, sim.clock.after(10_000)]);

    assert.deepEqual(consumer.assignment(), []);
  }));
