import * as path from "node:path";
import type { Kafka } from "@naru/client";
import { batchesIn, readRecords } from "@naru/protocol";
import { javaArgs, olderKafkaVersion } from "@naru/harness/apache-kafka/installation";
import { output } from "@naru/harness/processes";
import type { WireConnection } from "@naru/harness/wire/connection";
import { fetchBytes } from "@naru/harness/wire/topic";

/** Partitioner, flush and key settings for sending numbered records of equal size. */
export interface SendPlan {
  readonly partitioner: "sticky" | "uniformSticky";
  /** Number of records between flushes. With `NEVER`, batches are sent only when full. */
  readonly flushEvery: number;
  /** Every nth record has a key. With `NEVER`, none has. */
  readonly keyEvery: number;
}

/** An interval that fits in a Java `int` and exceeds the record count. */
export const NEVER = 2 ** 31 - 1;

export const RECORD_COUNT = 20_000;
const BATCH_SIZE = 1_000;
const LIMIT_MS = 60_000;
const program = path.join(import.meta.dirname, "../../../programs/java/Spread.java");
const javaClasses = {
  sticky: "org.apache.kafka.clients.producer.internals.DefaultPartitioner",
  uniformSticky: "org.apache.kafka.clients.producer.UniformStickyPartitioner",
};

/** Sends the records with the Java client's partitioners, which were removed after 3.9. */
export async function sendWithJava(server: string, topic: string, plan: SendPlan): Promise<void> {
  const { partitioner, flushEvery, keyEvery } = plan;
  const numbers = [BATCH_SIZE, RECORD_COUNT, flushEvery, keyEvery].map(String);
  const main = [program, server, topic, javaClasses[partitioner], ...numbers];
  await output("java", javaArgs(main, { version: olderKafkaVersion }), { limitMs: LIMIT_MS });
}

/** Sends the same records as `sendWithJava`, with Naru's client. */
export async function sendWithNaru(kafka: Kafka, topic: string, plan: SendPlan): Promise<void> {
  const { partitioner, flushEvery, keyEvery } = plan;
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
  /** The number in the value of the batch's first record. */
  readonly firstValue: number;
}

/** Returns the batches of a topic in creation order. */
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
      const firstValue = Number(Buffer.from(record!.value!).toString());
      found.push({ partition, recordCount: batch.count, firstValue });
    }
  }
  return found.toSorted((a, b) => a.firstValue - b.firstValue);
}
