// Simulates a transactional client under dropped connections, broker power loss and process kills.
import assert from "node:assert/strict";
import { Kafka, type Producer, type TransactionError } from "@naru/client";
import type { Random } from "@naru/runtime";
import { FaultyWorld } from "@naru/harness/simulation/fault-injection";

const PARTITIONS = 2;
const RECORDS = 100;
const numbers = Array.from({ length: RECORDS }, (_, number) => number);
const group = { groupId: "g", memberId: "", generationId: -1, groupInstanceId: null };

/**
 * When disconnected, "a" loses its partitions after 2 s. "b" usually loses only its transaction.
 */
const copiers = [
  { transactionalId: "a", sessionTimeoutMs: 2_000 },
  { transactionalId: "b", sessionTimeoutMs: 8_000 },
] as const;

/** Writes numbers in transactions under faults, and checks that each appears exactly once. */
export async function writeUnderFaults(seed: number, txnVersion: 1 | 2): Promise<FaultyWorld> {
  const world = new FaultyWorld({ seed, level: txnVersion, pauseMsMax: 250, lifetimeMsMax: 5_000 });
  const { kafka } = world;
  await world.run({
    prepare: () => kafka.admin().createTopic({ name: "numbers", numPartitions: PARTITIONS }),
    work: () => world.runWithRestarts((client) => write(client, world.random)),
    check: () => checkNumbers(kafka, "numbers"),
  });
  return world;
}

/** Copies numbers with a group of two members, using one transaction per consumed batch. */
export async function copyUnderFaults(seed: number, txnVersion: 1 | 2): Promise<FaultyWorld> {
  const world = new FaultyWorld({
    seed,
    level: txnVersion,
    pauseMsMax: 1_000,
    lifetimeMsMax: 40_000,
  });
  const { kafka } = world;
  await world.run({
    prepare: async () => {
      for (const name of ["numbers", "copies"]) {
        await kafka.admin().createTopic({ name, numPartitions: PARTITIONS });
      }
      await kafka.producer().send(numbers.map((number) => recordOf("numbers", number)));
    },
    work: () =>
      Promise.all(copiers.map((each) => world.runWithRestarts((client) => copy(client, each)))),
    check: () => checkNumbers(kafka, "copies"),
  });
  return world;
}

function recordOf(
  topic: string,
  number: number,
): {
  readonly topic: string;
  readonly partition: number;
  readonly value: string;
} {
  return { topic, partition: number % PARTITIONS, value: String(number) };
}

/** Copies one member's partitions. Returns false if the process must be restarted. */
async function copy(
  kafka: Kafka,
  { transactionalId, sessionTimeoutMs }: (typeof copiers)[number],
): Promise<boolean> {
  const producer = kafka.producer({
    transactionalId,
    transactionTimeoutMs: 1_000,
    requestTimeoutMs: 2_000,
  });
  const consumer = kafka.consumer({
    groupId: "copiers",
    topics: ["numbers"],
    autoOffsetReset: "earliest",
    enableAutoCommit: false,
    sessionTimeoutMs,
    heartbeatIntervalMs: 500,
    maxPollRecords: 1,
  });
  try {
    for await (const batch of consumer.batches({ until: "end" })) {
      await producer.transaction(batch, (tx) =>
        tx.send(batch.records.map(({ value }) => recordOf("copies", Number(value)))),
      );
    }
    // Leave the group, so that the other member takes over without waiting for a session timeout.
    await consumer.close();
    return true;
  } catch (error) {
    if ((error as TransactionError).fatal) return false;
    throw error;
  }
}

/** Resumes at the committed offset. Returns false if a new producer is required. */
async function write(kafka: Kafka, random: Random): Promise<boolean> {
  const producer = kafka.producer({ transactionalId: "t", requestTimeoutMs: 2_000 });
  // An empty transaction initializes the producer, which ends any earlier open transaction.
  await producer.transaction(() => {});
  const [committed] = await kafka.admin().listConsumerGroupOffsets(group.groupId);
  let next = committed?.offset ?? 0;
  while (next < RECORDS) {
    const count = Math.min(1 + random.integer(8), RECORDS - next);
    const outcome = await writeTransaction(producer, {
      next,
      count,
      isAborted: random.next() < 0.2,
    });
    if (outcome === "unknown") return false;
    if (outcome === "committed") next += count;
  }
  return true;
}

async function writeTransaction(
  producer: Producer,
  { next, count, isAborted }: { next: number; count: number; isAborted: boolean },
): Promise<"committed" | "aborted" | "unknown"> {
  try {
    await producer.transaction(async (tx) => {
      for (let value = next; value < next + count; value += 1) {
        void tx.send(recordOf("numbers", value));
      }
      const offset = next + count;
      await tx.sendOffsets([{ topic: "numbers", partition: 0, offset }], group);
      if (isAborted) throw new RangeError("on purpose");
    });
    return "committed";
  } catch (error) {
    const { abortable } = error as TransactionError;
    return abortable || error instanceof RangeError ? "aborted" : "unknown";
  }
}

/** Asserts that each number appears exactly once, in order within its partition. */
async function checkNumbers(kafka: Kafka, topic: string): Promise<void> {
  await using consumer = kafka.consumer({
    topics: [topic],
    autoOffsetReset: "earliest",
    isolationLevel: "read_committed",
  });
  const seen = Array.from({ length: PARTITIONS }, (): number[] => []);
  for await (const { partition, value } of consumer.records({ until: "end" })) {
    seen[partition]!.push(Number(value));
  }
  for (const [partition, found] of seen.entries()) {
    const expected = numbers.filter((number) => number % PARTITIONS === partition);
    assert.deepEqual(found, expected);
  }
}
