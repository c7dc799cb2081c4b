import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import * as path from "node:path";
import { partitioners, type PartitionerName } from "@naru/client";
import { nodeRuntime } from "@naru/runtime/node";
import { javaArgs } from "@naru/harness/apache-kafka/installation";
import { apacheKafka } from "@naru/harness/prerequisites";
import { output } from "@naru/harness/processes";
import { randomKeys } from "./random-keys.ts";
import { partitionsFile } from "../../runner/java-programs.ts";
import { confluentKafka, pythonCommand } from "../../runner/toolchains.ts";
import type { Suite } from "../../runner/suite.ts";

const KEY_COUNT = 1_000_000;
const PARTITION_COUNTS = [3, 6, 7, 12, 64] as const;
const LIBRDKAFKA_KEY_COUNT = 20_000;
/** Partition count of the topics that librdkafka's mock cluster creates. */
const LIBRDKAFKA_PARTITION_COUNT = 4;
const LIMIT_MS = 120_000;

const librdkafkaPartitioners: readonly (readonly [PartitionerName, string])[] = [
  ["consistent", "consistent"],
  ["murmur2", "murmur2"],
  ["fnv1a", "fnv1a"],
  ["fnv1aRandom", "fnv1a_random"],
];

/**
 * Checks that keys map to the same partitions as in other clients, which per-key ordering needs.
 */
export const clientPartitioners: Suite = {
  name: "client-partitioners",
  about: "a million keys are partitioned as by the Java producer, and others as by librdkafka",
  targets: ["naru"],
  needs: [apacheKafka, confluentKafka],
  limitMs: 2 * LIMIT_MS,
  checkLimitMs: LIMIT_MS,
  async run({ check }) {
    await check(
      `${KEY_COUNT} keys map as in Java, with ${PARTITION_COUNTS.join(", ")} partitions`,
      () => compareWithJava(),
    );
    for (const [name, librdkafkaName] of librdkafkaPartitioners) {
      await check(`${name} partitions keys like librdkafka's ${librdkafkaName}`, () =>
        compareWithLibrdkafka(name, librdkafkaName),
      );
    }
  },
};

async function compareWithJava(): Promise<void> {
  const args = [partitionsFile, String(KEY_COUNT), ...PARTITION_COUNTS.map(String)];
  const stdout = await output("java", javaArgs(args), { limitMs: LIMIT_MS });
  const keys = randomKeys(KEY_COUNT);
  const actual = PARTITION_COUNTS.map((count) =>
    createHash("sha256")
      .update(Uint8Array.from(partitionsFor("default", keys, count)))
      .digest("hex"),
  );
  assert.deepEqual(actual, stdout.trimEnd().split("\n"));
}

async function compareWithLibrdkafka(name: PartitionerName, librdkafkaName: string): Promise<void> {
  // Exclude empty keys. `consistent` treats them as null keys and sends them to partition 0.
  const keys = randomKeys(LIBRDKAFKA_KEY_COUNT).filter((key) => key.length > 0);
  const input = keys.map((key) => `${Buffer.from(key).toString("hex")}\n`).join("");
  const file = path.join(import.meta.dirname, "../../../programs/group-members/partitions.py");
  const stdout = await output(pythonCommand, [file, librdkafkaName], { input, limitMs: LIMIT_MS });
  const actual = partitionsFor(name, keys, LIBRDKAFKA_PARTITION_COUNT);
  assert.deepEqual(actual, stdout.trimEnd().split("\n").map(Number));
}

/** Returns the partition that the named Naru partitioner selects for each key. */
function partitionsFor(
  name: PartitionerName,
  keys: readonly Uint8Array[],
  count: number,
): number[] {
  const settings = {
    batchSize: 16_384,
    partitionerIgnoreKeys: false,
    partitionerAdaptivePartitioningEnable: true,
  };
  const partitioner = partitioners[name](nodeRuntime().random, settings);
  const available = Array.from({ length: count }, (_, index) => index);
  const topic = {
    name: "t",
    numPartitions: count,
    available,
    isAvailable: () => true,
    beginsBatch: () => false,
    queuedCount: () => 0,
    isStalled: () => false,
  };
  const call = { delivered: () => {}, failed: () => {} };
  const rest = { timestamp: 0, value: null, call, index: 0, partition: -1, isPlaced: false };
  return keys.map((key) => partitioner.partition({ ...rest, key }, topic));
}
