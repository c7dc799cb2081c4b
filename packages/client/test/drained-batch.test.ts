import assert from "node:assert/strict";
import { test } from "node:test";
import { withSimulatedBroker } from "@naru/harness/simulation/simulated-broker";

const config = { "offsets.topic.num.partitions": 1, "transaction.state.log.num.partitions": 1 };
const topicPartition = { topic: "t", partition: 0 };

for (const lazy of [true, false]) {
  test(`a batch whose records were drained keeps its offsets (lazy: ${lazy})`, () =>
    withSimulatedBroker(
      1,
      async (_, kafka) => {
        await kafka.producer().send(Array.from("abcdef", (value) => ({ topic: "t", value })));
        const consumer = kafka.consumer({
          groupId: "g",
          enableAutoCommit: false,
          autoOffsetReset: "earliest",
          maxPollRecords: 2,
        });
        await consumer.assign([topicPartition]);
        const batches = consumer.batches({ lazy })[Symbol.asyncIterator]();
        const nextDrained = async () => {
          const batch = (await batches.next()).value;
          return { batch, first: (batch.records as { offset: number }[]).splice(0)[0]!.offset };
        };
        const committed = async () =>
          (await kafka.admin().listConsumerGroupOffsets({ groupId: "g" }))[0]?.offset;

        const { batch } = await nextDrained();
        await consumer.commit({ ...batch, records: [] });
        assert.ok(!(await committed()));
        await consumer.commit(batch);
        assert.equal(await committed(), 2);

        consumer.seek((await nextDrained()).batch);
        const repeated = await nextDrained();
        assert.equal(repeated.first, 2);

        await kafka.producer({ transactionalId: "x" }).transaction(repeated.batch, () => {});
        await kafka.runtime.clock.after(100);
        assert.equal(await committed(), 4);
      },
      { config },
    ));
}
