// Inserts a backlog in batches, and prints the records/s: run.js CLIENT BOOTSTRAP TOPIC.
// A value is the record's number within its key, and padding. A wrong order fails the process.
import { setTimeout as sleep } from "node:timers/promises";
import { crc32 } from "node:zlib";
import type { TopicBatchHandler } from "@naru/listener";
import { BATCH_CONCURRENCY, BATCH_PERIOD, BATCH_SIZE, INSERT_MS } from "./batch-load.ts";
import { BATCH_WAIT_MS, type BatchClient } from "./batch-load.ts";

interface Row {
  readonly key: Buffer | null;
  readonly value: Buffer | null;
}

const [client, bootstrap, topic] = process.argv.slice(2) as [BatchClient, string, string];
const groupId = `bench-${process.pid}`;
const insertedByKey = new Map<string, number>();
const firstInsert = Promise.withResolvers<void>();
let insertedCount = 0;

await (client.startsWith("kafkajs") ? runEachBatch() : listen());
await firstInsert.promise;
await sleep(BATCH_PERIOD.fromMs);

const [startCount, startMs] = [insertedCount, performance.now()];
await sleep(BATCH_PERIOD.durationMs);
console.log((1_000 * (insertedCount - startCount)) / (performance.now() - startMs));
process.exit(0);

async function insert(rows: readonly Row[]): Promise<void> {
  firstInsert.resolve();
  await sleep(INSERT_MS);

  for (const row of rows) {
    const [key, number] = [String(row.key), Number(String(row.value))];
    if (number !== (insertedByKey.get(key) ?? 0)) {
      console.error(`Record ${number} of key ${key} is repeated or early.`);
      process.exit(1);
    }
    insertedByKey.set(key, number + 1);
  }
  insertedCount += rows.length;
}

async function listen(): Promise<void> {
  const { Kafka } = await import("@naru/client");
  const { KafkaListeners } = await import("@naru/listener");

  const listeners = new KafkaListeners(new Kafka({ bootstrapServers: bootstrap }));
  const consumer = { autoOffsetReset: "earliest", maxPollRecords: BATCH_SIZE } as const;
  const ordering = client === "partition" ? "partition" : "key";
  const options = { groupId, consumer, ordering, concurrency: BATCH_CONCURRENCY } as const;
  const handler: TopicBatchHandler = (_, { records }) => insert(records);

  const batch = { maxRecords: BATCH_SIZE, maxWaitMs: BATCH_WAIT_MS };
  if (client === "filling") listeners.listen(topic, { ...options, batch }, handler);
  else listeners.listen(topic, { ...options, batch: true }, handler);
  await listeners.start();
}

/** Gives each slot a partition, or divides each fetch among the slots by the hash of the key. */
async function runEachBatch(): Promise<void> {
  const { default: kafkajs } = await import("kafkajs");

  const kafka = new kafkajs.Kafka({ brokers: [bootstrap], logLevel: kafkajs.logLevel.NOTHING });
  const consumer = kafka.consumer({ groupId });
  await consumer.subscribe({ topics: [topic], fromBeginning: true });
  const isByPartition = client === "kafkajs-partitions";
  await consumer.run({
    partitionsConsumedConcurrently: isByPartition ? BATCH_CONCURRENCY : 1,
    async eachBatch({ batch }) {
      if (isByPartition) return await insertInOrder(batch.messages);

      const slots = Map.groupBy(batch.messages, ({ key }) => crc32(key!) % BATCH_CONCURRENCY);
      await Promise.all([...slots.values()].map(insertInOrder));
    },
  });
}

async function insertInOrder(rows: readonly Row[]): Promise<void> {
  for (let at = 0; at < rows.length; at += BATCH_SIZE)
    await insert(rows.slice(at, at + BATCH_SIZE));
}
