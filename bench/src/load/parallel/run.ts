// Consumes until it is killed: run.js CLIENT SETTINGS [KAFKAJS_BUFFER_BYTES].
// A value is "INDEX HANDLER_MS" and padding.
// Like ParallelConsumer.java, it prints "started INDEX" and "finished INDEX" for the Ledger.
import { writeSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import type { KafkaMessage } from "kafkajs";
import { CONCURRENCY, type ConsumerSettings, FAILS } from "./parallel-load.ts";

const RETRY_MS = 1_000;
const HEARTBEAT_MS = 3_000;

const [client, settings, buffer] = process.argv.slice(2) as [string, string, string?];
const bufferBytes = buffer === undefined ? undefined : Number(buffer);
const { bootstrap, topic, groupId, partitionCount } = JSON.parse(settings) as ConsumerSettings;

let freeSlotCount = CONCURRENCY;
const slotWaiters: (() => void)[] = [];

await (client === "kafkajs" ? runEachBatch() : listen());

async function handle(value: string): Promise<void> {
  const [index, handlerMs] = value.split(" ", 2).map(Number);
  if (handlerMs === FAILS) throw new Error("This record always fails.");

  writeSync(1, `started ${index}\n`);
  await sleep(handlerMs);
  writeSync(1, `finished ${index}\n`);
}

async function listen(): Promise<void> {
  const { Kafka } = await import("@naru/client");
  const { KafkaListeners } = await import("@naru/listener");

  const logger = { debug() {}, info() {}, warn() {}, error() {} };
  const listeners = new KafkaListeners(new Kafka({ bootstrapServers: bootstrap, logger }));
  listeners.listen(topic, { groupId, ordering: "key", concurrency: CONCURRENCY }, handle);
  await listeners.start();
}

/** Groups each batch by key, and processes the keys concurrently. */
async function runEachBatch(): Promise<void> {
  const { default: kafkajs } = await import("kafkajs");
  const sizes = bufferBytes !== undefined && {
    maxBytes: bufferBytes,
    maxBytesPerPartition: Math.floor(bufferBytes / partitionCount),
  };

  const kafka = new kafkajs.Kafka({ brokers: [bootstrap], logLevel: kafkajs.logLevel.NOTHING });
  const consumer = kafka.consumer({ groupId, ...sizes });
  await consumer.subscribe({ topics: [topic], fromBeginning: true });
  await consumer.run({
    partitionsConsumedConcurrently: partitionCount,
    async eachBatch(payload) {
      const heartbeats = setInterval(() => void payload.heartbeat(), HEARTBEAT_MS);
      const messagesByKey = Map.groupBy(payload.batch.messages, ({ key }) => String(key));
      await Promise.all([...messagesByKey.values()].map(handleInOrder));
      clearInterval(heartbeats);
    },
  });
}

async function handleInOrder(messages: readonly KafkaMessage[]): Promise<void> {
  for (const message of messages) while (!(await attemptInSlot(message))) await sleep(RETRY_MS);
}

/** Waits for a free slot, and returns whether the handler succeeded. */
async function attemptInSlot({ value }: KafkaMessage): Promise<boolean> {
  freeSlotCount -= 1;
  if (freeSlotCount < 0) await new Promise<void>((resolve) => void slotWaiters.push(resolve));

  try {
    await handle(String(value));
    return true;
  } catch {
    return false;
  } finally {
    freeSlotCount += 1;
    slotWaiters.shift()?.();
  }
}
