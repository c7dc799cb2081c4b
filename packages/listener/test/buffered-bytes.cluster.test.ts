// Measures live memory, so it needs a process of its own. The broker and the clock are simulated.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Kafka, ProducerOptions } from "@naru/client";
import { liveBytes } from "@naru/harness/live-memory";
import { besideBroker } from "@naru/harness/simulation/simulated-broker";
import { KafkaListeners } from "@naru/listener";

const MIB = 2 ** 20;
const PARTITIONS = 40;
const RECORDS = 80;
const LIMIT_BYTES = 4 * MIB;
/** One batch over the limit, compiled code, and the broker's read buffers. */
const SLACK_BYTES = 10 * MIB;

function assertWithinLimit(beforeBytes: number) {
  const heldBytes = liveBytes() - beforeBytes;
  assert.ok(heldBytes < LIMIT_BYTES + SLACK_BYTES, `${heldBytes / MIB} MiB`);
}

/** The simulated disk counts as live memory, and offset commits would grow a journal by 4 MiB. */
function withBroker(program: Parameters<typeof besideBroker>[1]) {
  return besideBroker(PARTITIONS, program, { config: { "naru.journal.bytes": 0 } });
}

/** Writes 32 MB. */
async function fill(kafka: Kafka, options: ProducerOptions, part: "value" | "header" = "value") {
  await using producer = kafka.producer(options);
  const bytes = Buffer.alloc(10_000, "x");
  for (let partition = 0; partition < PARTITIONS; partition++) {
    const content = part === "value" ? { value: bytes } : { value: "", headers: { bytes } };
    const record = (key: number) => ({ topic: "t", partition, key: String(key), ...content });
    await producer.send(Array.from({ length: RECORDS }, (_, index) => record(index)));
  }
}

const backlogs: Record<string, (kafka: Kafka) => Promise<void>> = {
  "small batches": (kafka) => fill(kafka, { batchSize: 32_768 }),
  "large batches": (kafka) => fill(kafka, { batchSize: 1e6 }),
  "compressed batches": (kafka) => fill(kafka, { batchSize: 1e6, compressionType: "gzip" }),
  "large headers": (kafka) => fill(kafka, { batchSize: 32_768 }, "header"),
};

for (const [backlog, write] of Object.entries(backlogs)) {
  for (const handler of ["slow", "failing", "slow batch", "failing batch"]) {
    test(`maxBufferedBytes is respected with ${backlog} and a ${handler} handler, and no partition starves`, () =>
      withBroker(async (sim, kafka) => {
        await write(kafka);
        const before = liveBytes();
        const keys = Array.from({ length: PARTITIONS }, (): number[] => []);
        const reached = new Set<number>();
        let isHealthy = false;
        await using listeners = new KafkaListeners(kafka);
        const consumer = { autoOffsetReset: "earliest" } as const;
        const options = { groupId: "g", maxBufferedBytes: LIMIT_BYTES, consumer };
        const handle = async (records: readonly { partition: number; key: unknown }[]) => {
          reached.add(records[0]!.partition);
          if (!isHealthy && handler.startsWith("failing")) throw new Error("the database is down");
          if (!isHealthy) await sim.clock.after(handler === "slow" ? 250 : 1_000);
          for (const { partition, key } of records) keys[partition]!.push(Number(key));
        };
        if (handler.endsWith("batch"))
          listeners.listen("t", { ...options, batch: true }, (_, { records }) => handle(records));
        else listeners.listen("t", options, (_, record) => handle([record]));
        await listeners.start();
        await sim.clock.after(5_000);
        assertWithinLimit(before);
        await sim.clock.after(75_000);
        assertWithinLimit(before);
        assert.equal(reached.size, PARTITIONS);

        isHealthy = true;
        await sim.clock.after(60_000);
        for (const seen of keys) assert.deepEqual(seen, [...Array(RECORDS).keys()]);
        assertWithinLimit(before);
      }));
  }
}

test("a consumer's paused partitions count toward fetchMaxBytes, and resume where they stopped", () =>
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
  }));

test("a paused partition does not retain the fetch response that it shared with another", () =>
  withBroker(async (_, kafka) => {
    // Even partitions have one large record. Odd ones have two small records.
    const places = Array.from({ length: PARTITIONS }, (_, partition) => ({
      topic: "t",
      partition,
    }));
    await using producer = kafka.producer();
    for (const place of places) {
      const values = place.partition % 2 === 0 ? [Buffer.alloc(1_000_000)] : ["read", "buffered"];
      await producer.send(values.map((value) => ({ ...place, value })));
    }
    const before = liveBytes();

    // Each pair is fetched in a response of its own. The odd partition is paused after one record.
    await using consumer = kafka.consumer({ autoOffsetReset: "earliest", fetchMaxWaitMs: 10 });
    await consumer.assign(places);
    consumer.pause(...places.slice(2));
    let count = 0;
    for await (const record of consumer.records()) {
      if (record.partition % 2 === 1) consumer.pause(record);
      count += 1;
      if (count === PARTITIONS) break;
      if (count % 2 === 0) consumer.resume(...places.slice(count, count + 2));
    }

    const heldBytes = liveBytes() - before;
    assert.ok(heldBytes < SLACK_BYTES, `${heldBytes / MIB} MiB`);
  }));
