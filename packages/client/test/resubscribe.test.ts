import assert from "node:assert/strict";
import { test } from "node:test";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";

for (const [name, group] of Object.entries({
  "in a classic group": { groupId: "g" },
  "with the consumer protocol": { groupId: "g", groupProtocol: "consumer" },
  "without a group": {},
} as const)) {
  test(`a waiting loop ${name} continues after unsubscribe and subscribe`, () =>
    withSimulatedBroker(1, async (sim, kafka) => {
      await kafka.producer().send(["a", "b"].map((topic) => ({ topic, value: topic })));
      const consumer = kafka.consumer({ ...group, topics: ["a"], autoOffsetReset: "earliest" });
      const values: string[] = [];
      const loop = (async () => {
        for await (const { value } of consumer) values.push(String(value));
      })();
      await sim.clock.after(10_000);

      await consumer.unsubscribe();
      consumer.subscribe(["b"]);
      await sim.clock.after(10_000);

      consumer.stop();
      await loop;
      assert.deepEqual(values, ["a", "b"]);
    }));
}
