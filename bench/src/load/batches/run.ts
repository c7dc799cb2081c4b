// Inserts a backlog in batches, and prints the records/s: run.js CLIENT BOOTSTRAP TOPIC.
// A value is the record's number within its key, and padding. A wrong order fails the process.
import { setTimeout as sleep } from "node:timers/promises";
import { crc32 } from "node:zlib";
import { BATCH_CONCURRENCY, BATCH_PERIOD, BATCH_SIZE, INSERT_MS } from "./batch-load.ts";
import type { BatchClient } from "./batch-load.ts";

interface Row {
  readonly key: Buffer | null;
  readonly value: Buffer | null;
}

const [client, bootstrap, topic] = process.argv.slice(2) as [BatchClient, string, string];
const groupId = `bench-${process.pid}`;
const insertedByKey = new Map<string, number>();
const firstInsert = Promise.withResolvers<void>();
let insertedCount = 0;

await (client === "kafkajs" ? runEachBatch() : listen(client));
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

async function listen(ordering: "key" | "partition"): Promise<void> {
  const { Kafka } = await import("@naru/client");
  const { KafkaListeners } = await import("@naru/listener");

  const listeners = new KafkaListeners(new Kafka({ bootstrapServers: bootstrap }));
  const consumer = { autoOffsetReset: "earliest", maxPollRecords: BATCH_SIZE } as const;
  const options = { groupId, consumer, ordering, concurrency: BATCH_CONCURRENCY };
  listeners.listen(topic, { ...options, batch: true }, (_, { records }) => insert(records));
  await listeners.start();
}

/** Divides each fetch among the slots by the hash of the key. */
async function runEachBatch(): Promise<void> {
  const { default: kafkajs } = await import("kafkajs");

  const kafka = new kafkajs.Kafka({ brokers: [bootstrap], logLevel: kafkajs.logLevel.NOTHING });
  const consumer = kafka.consumer({ groupId });
  await consumer.subscribe({ topics: [topic], fromBeginning: true });
  await consumer.run({
    async eachBatch({ batch }) {
      const slots = Map.groupBy(batch.messages, ({ key }) => crc32(key!) % BATCH_CONCURRENCY);
      await Promise.all([...slots.values()].map(insertInOrder));
    },
  });
}

async function insertInOrder(rows: readonly Row[]): Promise<void> {
  for (let at = 0; at < rows.length; at += BATCH_SIZE)
    await insert(rows.slice(at, at + BATCH_SIZE));
}
