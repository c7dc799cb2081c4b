import * as path from "node:path";
import type { Kafka } from "@naru/client";
import { batchesIn, readRecords } from "@naru/protocol";
import { javaWords, olderKafkaVersion } from "@naru/harness/apache-kafka/installation";
import { output } from "@naru/harness/processes";
import type { WireConnection } from "@naru/harness/wire/connection";
import { fetchBytes } from "@naru/harness/wire/topic";

/** Numbered records of one size, and when the batches are emptied. */
export interface Sending {
  readonly partitioner: "sticky" | "uniformSticky";
  /** A flush after every so many records; NEVER for batches that leave when they are full. */
  readonly flushEvery: number;
  /** Every so many records, one has a key; NEVER for none. */
  readonly keyEvery: number;
}

/** A number that Java's `int` holds, and no record has. */
export const NEVER = 2 ** 31 - 1;

export const RECORD_COUNT = 20_000;
const BATCH_SIZE = 1_000;
const LIMIT_MS = 60_000;
const program = path.join(import.meta.dirname, "../../../programs/java/Spread.java");
const javaClasses = {
  sticky: "org.apache.kafka.clients.producer.internals.DefaultPartitioner",
  uniformSticky: "org.apache.kafka.clients.producer.UniformStickyPartitioner",
};

/** Sends with the partitioners that Java's client had until 3.9. */
export async function sendWithJava(server: string, topic: string, sending: Sending): Promise<void> {
  const { partitioner, flushEvery, keyEvery } = sending;
  const numbers = [BATCH_SIZE, RECORD_COUNT, flushEvery, keyEvery].map(String);
  const main = [program, server, topic, javaClasses[partitioner], ...numbers];
  await output("java", javaWords(main, { version: olderKafkaVersion }), { limitMs: LIMIT_MS });
}

/** Sends the same with our client. */
export async function sendWithOurs(kafka: Kafka, topic: string, sending: Sending): Promise<void> {
  const { partitioner, flushEvery, keyEvery } = sending;
  const settings = { partitionerClass: partitioner, batchSize: BATCH_SIZE, lingerMs: 60_000 };
  await using producer = kafka.producer(settings);
  const sent: Promise<unknown>[] = [];
  for (let number = 1; number <= RECORD_COUNT; number += 1) {
    const key = number % keyEvery === 0 ? `key${number}` : null;
    const value = String(number).padStart(80, "0");
    sent.push(producer.send({ topic, key, value, timestamp: 0 }));
    if (number % flushEvery === 0) await producer.flush();
  }
  await producer.flush();
  await Promise.all(sent);
}

export interface SentBatch {
  readonly partition: number;
  readonly recordCount: number;
  /** The number of its first record. */
  readonly first: number;
}

/** The batches of a topic, in the order in which they were begun. */
export async function batchesOf(
  connection: WireConnection,
  topic: string,
  partitionCount: number,
): Promise<SentBatch[]> {
  const found: SentBatch[] = [];
  for (let partition = 0; partition < partitionCount; partition += 1) {
    const { bytes } = await fetchBytes(connection, { topic, partition }, 0);
    for (const batch of batchesIn(bytes)) {
      const [record] = readRecords(batch);
      const first = Number(Buffer.from(record!.value!).toString());
      found.push({ partition, recordCount: batch.count, first });
    }
  }
  return found.toSorted((a, b) => a.first - b.first);
}
