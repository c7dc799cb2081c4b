// Consumes a backlog with a handler that waits, and prints the rate: run.js KIND BOOTSTRAP TOPIC.
import { setTimeout as sleep } from "node:timers/promises";
import { Kafka } from "@naru/client";
import { KafkaListeners } from "@naru/listener";
import kafkajs from "kafkajs";
import { confluentConsumer } from "../clients/confluent.ts";
import { KeyOrder } from "./key-order.ts";
import {
  CONCURRENCIES,
  HANDLER_MS,
  PARALLEL_PARTITION_COUNT,
  type ParallelKind,
  TRIAL_MS,
  WARM_UP_MS,
} from "./parallel-load.ts";

const [kind, bootstrap, topic] = process.argv.slice(2) as [ParallelKind, string, string];
const groupId = `parallel-${process.pid}`;
const order = new KeyOrder();
const firstCall = Promise.withResolvers<void>();
let finishedCount = 0;
let violation: string | undefined;

void consume();
await firstCall.promise;
await sleep(WARM_UP_MS);

finishedCount = 0;
const startMs = performance.now();
await sleep(TRIAL_MS);

const rate = (1_000 * finishedCount) / (performance.now() - startMs);
// The native threads of Confluent's client can block `process.exit`.
process.stdout.write(`${violation ?? `records/s: ${rate}`}\n`, () =>
  process.kill(process.pid, "SIGKILL"),
);

async function handle(key: string, value: string): Promise<void> {
  firstCall.resolve();
  try {
    order.markStarted(key, Number(value));
  } catch (error) {
    // A client would retry a thrown error.
    violation ??= (error as Error).message;
  }

  await sleep(HANDLER_MS);
  order.markFinished(key);
  finishedCount += 1;
}

function consume(): Promise<unknown> {
  if (kind === "confluent") {
    // The default cache holds the records of only one partition, so the other workers are idle.
    const config = { "js.consumer.max.cache.size.per.worker.ms": 1_000_000 };
    return eachMessage(confluentConsumer(bootstrap, groupId, config), {});
  }

  if (kind === "kafkajs") {
    const kafka = new kafkajs.Kafka({ brokers: [bootstrap], logLevel: kafkajs.logLevel.ERROR });
    return eachMessage(kafka.consumer({ groupId }), { fromBeginning: true });
  }

  const listeners = new KafkaListeners(new Kafka({ bootstrapServers: bootstrap }));
  const consumer = { autoOffsetReset: "earliest" } as const;
  const options = { groupId, consumer, ordering: kind, concurrency: CONCURRENCIES[kind] };
  listeners.listen(topic, options, (value, { key }) => handle(String(key), value));
  return listeners.start();
}

async function eachMessage(
  consumer: kafkajs.Consumer,
  subscription: { fromBeginning?: true },
): Promise<void> {
  await consumer.connect();
  await consumer.subscribe({ topics: [topic], ...subscription });
  await consumer.run({
    partitionsConsumedConcurrently: PARALLEL_PARTITION_COUNT,
    eachMessage: ({ message }) => handle(String(message.key), String(message.value)),
  });
}
