// Simulates transactional listeners under dropped connections, broker power loss and process kills.
import assert from "node:assert/strict";
import type { Kafka } from "@naru/client";
import { KafkaListeners, KafkaTemplate } from "@naru/listener";
import { FaultyWorld } from "@naru/harness/simulation/fault-injection";

const PARTITIONS = 2;
const RECORDS = 100;
const GROUP = "copiers";
/** Covers `handlerTimeoutMs`, the listener's commit allowance and the broker's check interval. */
const TRANSACTION_TIMEOUT_MS_MAX = 10_000;
const numbers = Array.from({ length: RECORDS }, (_, number) => number);

interface CopyOptions {
  /** transaction.version */
  readonly level: 1 | 2;
  readonly batch: boolean;
  /** Set to false to verify that the check detects duplicates. */
  readonly transactional?: boolean;
}

/**
 * Copies numbers in two processes whose handlers fail, hang and send late, then checks the copy.
 */
export async function copyByListeners(
  seed: number,
  copyOptions: CopyOptions,
): Promise<FaultyWorld> {
  const { level } = copyOptions;
  const world = new FaultyWorld({ seed, level, pauseMsMax: 1_000, lifetimeMsMax: 10_000 });
  const { kafka } = world;
  await world.run({
    prepare: async () => {
      for (const name of ["numbers", "copies"]) {
        await kafka.admin().createTopic({ name, numPartitions: PARTITIONS });
      }
      await kafka.producer().send(numbers.map((number) => recordOf("numbers", number)));
    },
    work: () => {
      const run = (client: Kafka): Promise<boolean> => runCopier(client, world, copyOptions);
      return Promise.all([world.runWithRestarts(run), world.runWithRestarts(run)]);
    },
    check: () => checkCopies(kafka),
  });
  return world;
}

function recordOf(
  topic: string,
  number: number,
): { readonly topic: string; readonly partition: number; readonly value: string } {
  return { topic, partition: number % PARTITIONS, value: String(number) };
}

async function runCopier(
  kafka: Kafka,
  world: FaultyWorld,
  copyOptions: CopyOptions,
): Promise<boolean> {
  const listeners = new KafkaListeners(kafka);
  const template = new KafkaTemplate(kafka);
  const { random } = world;
  const options = {
    groupId: GROUP,
    transactional: copyOptions.transactional ?? true,
    concurrency: 2,
    handlerTimeoutMs: 1_000,
    consumer: {
      autoOffsetReset: "earliest",
      sessionTimeoutMs: 2_000,
      heartbeatIntervalMs: 500,
      maxPollRecords: 5,
    },
  } as const;
  const send = async (message: string, input: { signal: AbortSignal }): Promise<void> => {
    const sender = options.transactional ? template.inTransactionOf(input) : template;
    // The handler exceeds its timeout, and sends after its transaction has ended.
    if (random.next() < 0.01) await kafka.runtime.clock.after(1_000 + random.integer(1_000));
    const sent = sender.send(recordOf("copies", Number(message)));
    if (random.next() < 0.1) throw new Error("on purpose");
    if (random.next() < 0.5) await sent;
  };
  if (copyOptions.batch) {
    listeners.listen("numbers", { ...options, batch: true }, async (messages, batch) => {
      for (const message of messages) await send(message, batch);
    });
  } else listeners.listen("numbers", options, send);
  await listeners.start();
  while (!(await isDone(world.kafka))) await kafka.runtime.clock.after(500);
  await listeners.close();
  return true;
}

async function isDone(kafka: Kafka): Promise<boolean> {
  const offsets = await kafka.admin().listConsumerGroupOffsets(GROUP);
  return offsets.reduce((sum, { offset }) => sum + offset, 0) >= RECORDS;
}

/** Checks that each number appears exactly once, in order within its partition. */
async function checkCopies(kafka: Kafka): Promise<void> {
  // An open transaction of a killed process hides all later records until it times out.
  await kafka.runtime.clock.after(TRANSACTION_TIMEOUT_MS_MAX);
  await using consumer = kafka.consumer({
    topics: ["copies"],
    autoOffsetReset: "earliest",
    isolationLevel: "read_committed",
  });
  const seen = Array.from({ length: PARTITIONS }, (): number[] => []);
  for await (const { partition, value } of consumer.records({ until: "end" })) {
    seen[partition]!.push(Number(value));
  }
  for (const [partition, found] of seen.entries()) {
    assert.deepEqual(
      found,
      numbers.filter((number) => number % PARTITIONS === partition),
      `copies-${partition} has ${found.join(" ")}, expected each number once and in order`,
    );
  }
}
