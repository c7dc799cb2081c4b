import assert from "node:assert/strict";
import { test } from "node:test";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";
import { KafkaListeners } from "@naru/listener";

const options = {
  groupId: "g",
  concurrency: 8,
  retry: { backoff: { delay: 100, multiplier: 1 } },
  consumer: { autoOffsetReset: "earliest" },
} as const;
const broker = { config: { "offsets.topic.num.partitions": 1 } };
const failingRecords = (partitionCount: number) =>
  Array.from({ length: 20 }, (_, at) => ({
    topic: "t",
    partition: at % partitionCount,
    key: `${at}`,
    value: "times out",
  }));

for (const [ordering, partitionCount, expectedCount] of [
  ["key", 1, 6],
  ["none", 2, 6],
  ["partition", 20, 8],
] as const) {
  test(`with ordering ${ordering}, slow retries use ${expectedCount} of 8 slots, and each record gets its turn`, () =>
    withSimulatedBroker(
      partitionCount,
      async (sim, kafka) => {
        await kafka.producer().send(failingRecords(partitionCount));
        const retriedKeys = new Set<string>();
        let [retryCount, retryCountMax] = [0, 0];

        const listeners = new KafkaListeners(kafka);
        listeners.listen("t", { ...options, ordering }, async (_, { key, attempt }) => {
          if (attempt > 1) {
            retriedKeys.add(String(key));
            retryCountMax = Math.max(retryCountMax, (retryCount += 1));
            await sim.clock.after(10_000);
            retryCount -= 1;
          }
          throw new Error("the request timed out");
        });
        await listeners.start();
        await sim.clock.after(35_000);

        assert.deepEqual([retryCountMax, retriedKeys.size], [expectedCount, 20]);
      },
      broker,
    ));
}

test("slow retries delay no other key, and those of a paused partition hold no slots", () =>
  withSimulatedBroker(
    2,
    async (sim, kafka) => {
      const producer = kafka.producer();
      await producer.send(failingRecords(1));
      const handled: string[] = [];

      const listeners = new KafkaListeners(kafka);
      const listener = listeners.listen(
        "t",
        { ...options, ordering: "key" },
        async (value, { attempt }) => {
          if (value === "times out") await sim.clock.after(attempt > 1 ? 10_000 : 0);
          if (value === "times out" || (value === "flaky" && attempt === 1)) throw new Error(value);
          handled.push(value);
        },
      );
      await listeners.start();
      await sim.clock.after(2_000);

      await producer.send([0, 1].map((partition) => ({ topic: "t", partition, value: "healthy" })));
      await producer.send({ topic: "t", partition: 1, value: "flaky" });
      await sim.clock.after(1_000);
      assert.deepEqual(handled, ["healthy", "healthy"]);

      listener.pause({ topic: "t", partition: 0 });
      await sim.clock.after(10_000);
      assert.equal(handled.at(-1), "flaky");
    },
    broker,
  ));

test("a retry does not wait for all the slow retries of another partition", () =>
  withSimulatedBroker(
    2,
    async (sim, kafka) => {
      const producer = kafka.producer();
      await producer.send(failingRecords(1));
      let isHandled = false;

      const listeners = new KafkaListeners(kafka);
      listeners.listen("t", { ...options, ordering: "key" }, async (value, { attempt }) => {
        if (value === "times out") await sim.clock.after(attempt > 1 ? 10_000 : 0);
        if (value === "times out" || attempt === 1) throw new Error(value);
        isHandled = true;
      });
      await listeners.start();
      await sim.clock.after(2_000);
      await producer.send({ topic: "t", partition: 1, value: "flaky" });
      await sim.clock.after(10_000);

      assert.ok(isHandled);
    },
    broker,
  ));
