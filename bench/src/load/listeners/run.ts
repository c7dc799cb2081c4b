// Runs one listener program in its own process, and prints ListenerFigures as JSON.
//   node --conditions=@naru/source bench/src/load/listeners/run.ts KIND BOOTSTRAP TOPIC COUNT
import { Kafka } from "@naru/client";
import { KafkaListeners } from "@naru/listener";
import { memoryOf } from "../../measure/process-usage.ts";
import type { ListenerFigures, ListenerKind } from "./listener-load.ts";

const IDLE_BEFORE_MS = 15_000;
const IDLE_MS = 30_000;

const [kind = "", bootstrap = "", topic = "", countText = ""] = process.argv.slice(2);
const count = Number(countText);
const groupId = `bench-${process.pid}`;
const consumer = { autoOffsetReset: "earliest" } as const;

const programs: Record<ListenerKind, () => Promise<void>> = {
  naru: listen,
  kafkajs: eachMessage,
  idle,
};

let startUsage = currentUsage();
await programs[kind as ListenerKind]();
const { user, system } = process.cpuUsage(startUsage.cpu);
const figures: ListenerFigures = {
  seconds: (performance.now() - startUsage.atMs) / 1_000,
  cpuSeconds: (user + system) / 1e6,
  ...memoryOf(process.pid),
};
console.log(JSON.stringify(figures));
process.exit(0);

function currentUsage(): { readonly cpu: NodeJS.CpuUsage; readonly atMs: number } {
  return { cpu: process.cpuUsage(), atMs: performance.now() };
}

/** Resolves when the handler was called `count` times. */
async function listen(): Promise<void> {
  const listeners = new KafkaListeners(new Kafka({ bootstrapServers: bootstrap }));
  await waitForCalls((countOne) => {
    listeners.listen(topic, { groupId, consumer }, async () => countOne());
    return listeners.start();
  });
}

async function eachMessage(): Promise<void> {
  // Imported lazily, so that KafkaJS does not affect the other programs' measurements.
  const { default: kafkaJs } = await import("kafkajs");
  const kafka = new kafkaJs.Kafka({ brokers: [bootstrap], logLevel: kafkaJs.logLevel.NOTHING });
  const reader = kafka.consumer({ groupId });
  await reader.connect();
  await reader.subscribe({ topic, fromBeginning: true });
  await waitForCalls((countOne) =>
    reader.run({
      eachMessage: async () => {
        countOne();
      },
    }),
  );
}

/** Runs `count` listeners, each with four retry topics, on topics that receive no records. */
async function idle(): Promise<void> {
  const kafka = new Kafka({ bootstrapServers: bootstrap });
  const listeners = new KafkaListeners(kafka);
  for (let index = 0; index < count; index += 1) {
    const name = `${topic}-${index}`;
    await kafka.admin().createTopic({ name, numPartitions: 1 });
    const retryableTopic = { attempts: 5, backoff: { delay: 1_000, multiplier: 2 } };
    listeners.listen(name, { groupId: `${groupId}-${index}`, retryableTopic }, () => {});
  }
  await listeners.start();
  await new Promise((resolve) => setTimeout(resolve, IDLE_BEFORE_MS));
  startUsage = currentUsage();
  await new Promise((resolve) => setTimeout(resolve, IDLE_MS));
}

/**
 * Resolves after `count` calls. Timing starts at the first, to exclude the initial rebalance delay.
 */
function waitForCalls(start: (countOne: () => void) => Promise<unknown>): Promise<void> {
  return new Promise((resolve, reject) => {
    let calls = 0;
    const countOne = (): void => {
      if (calls === 0) startUsage = currentUsage();
      calls += 1;
      if (calls === count) resolve();
    };
    start(countOne).catch(reject);
  });
}
