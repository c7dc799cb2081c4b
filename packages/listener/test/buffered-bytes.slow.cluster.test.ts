// Measures live memory, so it needs a process of its own. The broker and the clock are simulated.
import assert from "node:assert/strict";
import { test } from "node:test";
import { liveBytes } from "@naru/harness/live-memory";
import { slow } from "@naru/harness/test-size";
import { KafkaListeners } from "@naru/listener";
import {
  assertWithinLimit,
  combinations,
  fill,
  LIMIT_BYTES,
  MIB,
  PARTITIONS,
  RECORDS,
  SLACK_BYTES,
  testBufferedBytes,
  withBroker,
} from "./buffered-bytes.fixture.ts";

for (const combination of combinations) testBufferedBytes(combination);

test("the records of a failing key do not retain the batches that they came in", () =>
  withBroker(async (sim, kafka) => {
    await fill(kafka, { batchSize: 100_000 });
    const before = liveBytes();
    const options = { groupId: "g", ordering: "key", maxBufferedBytes: 32 * MIB } as const;
    let [doneCount, isFailing] = [0, true];

    await using listeners = new KafkaListeners(kafka);
    listeners.listen(
      "t",
      { ...options, consumer: { autoOffsetReset: "earliest" } },
      (value, { offset, key }) => {
        if (offset % 16 === 3 && isFailing) throw new Error("the account is locked");
        if (value === "x".repeat(10_000) && Number(key) === offset) doneCount += 1;
      },
    );
    await listeners.start();
    await sim.clock.after(5_000);
    assert.equal(doneCount, PARTITIONS * RECORDS * (15 / 16));
    assertWithinLimit(before);

    isFailing = false;
    await sim.clock.after(30_000);
    assert.equal(doneCount, PARTITIONS * RECORDS);
  }));

test(
  "a consumer's paused partitions count toward fetchMaxBytes, and resume where they stopped",
  slow,
  () =>
    withBroker(async (_, kafka) => {
      await fill(kafka, { batchSize: 100_000 });
      const before = liveBytes();
      const options = { fetchMaxBytes: LIMIT_BYTES, autoOffsetReset: "earliest" } as const;
      await using consumer = kafka.consumer({ topics: ["t"], ...options });
      const counts = Array.from({ length: PARTITIONS }, () => 0);
      for await (const record of consumer.records({ until: "end" })) {
        assert.equal(Number(record.key), counts[record.partition]!++);
        if (record.offset === 0) consumer.pause(record);
        if (consumer.paused().length < PARTITIONS) continue;
        assertWithinLimit(before);
        consumer.resume(...consumer.paused());
      }
      assert.deepEqual(new Set(counts), new Set([RECORDS]));
    }),
);

test(
  "a paused partition does not retain the fetch response that it shared with another",
  slow,
  () =>
    withBroker(async (_, kafka) => {
      // Even partitions have one large record. Odd ones have two small records.
      const partitions = Array.from({ length: PARTITIONS }, (_, partition) => ({
        topic: "t",
        partition,
      }));
      await using producer = kafka.producer();
      for (const topicPartition of partitions) {
        const values =
          topicPartition.partition % 2 === 0 ? [Buffer.alloc(1_000_000)] : ["read", "buffered"];
        await producer.send(values.map((value) => ({ ...topicPartition, value })));
      }
      const before = liveBytes();

      // Each pair is fetched in its own response. The odd partition is paused after one record.
      await using consumer = kafka.consumer({ autoOffsetReset: "earliest", fetchMaxWaitMs: 10 });
      await consumer.assign(partitions);
      consumer.pause(...partitions.slice(2));
      let count = 0;
      for await (const record of consumer.records()) {
        if (record.partition % 2 === 1) consumer.pause(record);
        count += 1;
        if (count === PARTITIONS) break;
        if (count % 2 === 0) consumer.resume(...partitions.slice(count, count + 2));
      }

      const heldBytes = liveBytes() - before;
      assert.ok(heldBytes < SLACK_BYTES, `${heldBytes / MIB} MiB`);
    }),
);
