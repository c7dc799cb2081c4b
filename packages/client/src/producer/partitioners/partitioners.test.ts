import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { SimulatedRandom } from "@naru/runtime/simulated";
import type { OutgoingRecord } from "../producer-batch.ts";
import { crc32, fnv1a } from "./hashes.ts";
import type { PartitionerTopic } from "./partitioner.ts";
import { partitionerNamed } from "./partitioner-names.ts";

const settings = {
  batchSize: 1_000,
  partitionerIgnoreKeys: false,
  partitionerAdaptivePartitioningEnable: true,
};

function record(key: string | null): OutgoingRecord {
  const call = { delivered: () => {}, failed: () => {} };
  return { timestamp: 0, key, value: null, call, index: 0, partition: -1, isPlaced: false };
}

function topic(options: Partial<PartitionerTopic> = {}): PartitionerTopic {
  const available = options.available ?? [0, 1, 2];
  return {
    name: "t",
    numPartitions: available.length,
    available,
    isAvailable: (partition) => available.includes(partition),
    beginsBatch: () => false,
    queuedCount: () => 0,
    isStalled: () => false,
    ...options,
  };
}

/** Returns the partitions chosen for `count` records, with `batchCount` records per batch. */
function choices(name: string, count: number, batchCount: number): number[] {
  const partitioner = partitionerNamed(name)!(new SimulatedRandom(3), settings);
  const open = new Map<number, number>();
  const where = topic({ beginsBatch: (partition) => (open.get(partition) ?? 0) === 0 });
  return Array.from({ length: count }, () => {
    const partition = partitioner.partition(record(null), where);
    open.set(partition, ((open.get(partition) ?? 0) + 1) % batchCount);
    partitioner.produced?.(100);
    return partition;
  });
}

describe("partitioners", () => {
  test("crc32 and fnv1a match librdkafka's hashes", () => {
    assert.equal(crc32(Buffer.from("kafka")), 0x5bbc_7517);
    assert.equal(crc32(Buffer.from([0xff, 0, 0x80])), 0xac61_6edf);
    assert.equal(fnv1a(Buffer.from("kafka")), 0x0d33_c4e1);
    assert.equal(fnv1a(Buffer.from("")), 0x7ee3_623b);
    assert.equal(fnv1a(Buffer.from("주문-1")), 0x1e68_6ef9);
  });

  test("Java class names are resolved with or without their package", () => {
    const names = [
      "org.apache.kafka.clients.producer.RoundRobinPartitioner",
      "org.apache.kafka.clients.producer.internals.DefaultPartitioner",
      "UniformStickyPartitioner",
      "fnv1aRandom",
    ];
    for (const name of names) assert.notEqual(partitionerNamed(name), undefined, name);
    assert.equal(partitionerNamed("toString"), undefined);
  });

  test("roundRobin moves to the next partition for each record", () => {
    assert.deepEqual(choices("roundRobin", 7, 2), [1, 2, 0, 1, 2, 0, 1]);
  });

  test("roundRobin starts at a random partition", () => {
    const random = new SimulatedRandom(3);
    const first = (): number =>
      partitionerNamed("roundRobin")!(random, settings).partition(record(null), topic());
    assert.deepEqual(new Set(Array.from({ length: 30 }, first)), new Set([0, 1, 2]));
  });

  test("sticky switches to a different partition for each batch", () => {
    const chosen = choices("sticky", 90, 3);
    for (let start = 0; start < 90; start += 3) {
      const batch = chosen.slice(start, start + 3);
      assert.equal(new Set(batch).size, 1);
      assert.notEqual(batch[0], chosen[start - 1]);
    }
  });

  test("default, sticky and murmur2 hash keys as Java does, and uniformSticky ignores keys", () => {
    const random = new SimulatedRandom(1);
    // murmur2 of "21" is -973932308 in Kafka's own test.
    const expected = (-973_932_308 & 0x7fff_ffff) % 3;
    for (const name of ["default", "sticky", "murmur2"]) {
      assert.equal(
        partitionerNamed(name)!(random, settings).partition(record("21"), topic()),
        expected,
      );
    }
    const uniform = partitionerNamed("uniformSticky")!(random, settings);
    const partitions = Array.from({ length: 20 }, () =>
      uniform.partition(record("21"), topic({ beginsBatch: () => true })),
    );
    assert.ok(new Set(partitions).size > 1);
  });

  test("the default partitioner prefers partitions with shorter queues", () => {
    const partitioner = partitionerNamed("default")!(new SimulatedRandom(5), settings);
    const busy = topic({ queuedCount: (partition) => (partition === 0 ? 9 : 0) });
    const counts = [0, 0, 0];
    for (let count = 0; count < 2_100; count += 1) {
      counts[partitioner.partition(record(null), busy)]! += 1;
      partitioner.produced?.(2_000);
    }
    // Weights 1, 10 and 10.
    assert.ok(counts[0]! > 50 && counts[0]! < 160, String(counts));
  });
});
