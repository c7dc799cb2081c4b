import assert from "node:assert/strict";
import { test } from "node:test";
import type { ConsumerRunConfig } from "@naru/kafkajs";
import { topic, withTestCluster } from "./test-cluster.ts";

for (const handler of ["eachMessage", "eachBatch"] as const) {
  test(`${handler} gets every record that is left after a log truncation`, () =>
    withTestCluster(
      async (world) => {
        const processed = new Set<string>();
        const save = async (value: unknown): Promise<void> => {
          await world.clock.after(2_000);
          processed.add(String(value));
        };
        const runs: Record<typeof handler, ConsumerRunConfig> = {
          eachMessage: { eachMessage: ({ message }) => save(message.value) },
          eachBatch: {
            eachBatch: async ({ batch }) => {
              for (const { value } of batch.messages) await save(value);
            },
          },
        };
        await world.send("abcdefgh");
        const producer = world.kafka.producer();
        await producer.connect();
        await producer.send({ topic, acks: 1, messages: [{ value: "lost", partition: 0 }] });

        await world.startConsumer(runs[handler]);
        await world.until(() => processed.size > 0);
        await world.cluster.brokers[0]!.losePower();
        await world.cluster.brokers[0]!.start();
        await world.send("ijk");
        await world.clock.after(120_000);

        processed.delete("lost");
        assert.equal((await world.cluster.values(topic)).join(""), "abcdefghijk");
        assert.equal([...processed].join(""), "abcdefghijk");
        assert.equal((await world.committedOffsets())[0], "11");
      },
      { writeBackMs: 300_000 },
    ));
}
