import type { Random } from "@naru/runtime";
import { toError } from "@naru/runtime";
import { anyOf, type Partitioner, type PartitionerTopic } from "./partitioner.ts";

/** One partition after the other, whatever the keys: each record counts once. */
export class RoundRobinPartitioner implements Partitioner {
  #count = 0;

  partition(_: unknown, { available }: PartitionerTopic): number {
    const partition = available[this.#count % available.length] ?? 0;
    this.#count += 1;
    return partition;
  }
}

/** Any partition for each record; a second draw when the first one has no leader. */
export class RandomPartitioner implements Partitioner {
  readonly #random: Random;

  constructor(random: Random) {
    this.#random = random;
  }

  partition(_: unknown, { numPartitions, available }: PartitionerTopic): number {
    const first = this.#random.integer(numPartitions);
    return available.includes(first) ? first : this.#random.integer(numPartitions);
  }
}

/** The record information passed to a custom partitioner. */
export interface PartitionedRecord {
  readonly topic: string;
  readonly key: Uint8Array | string | null;
  readonly value: Uint8Array | string | null;
  readonly numPartitions: number;
  /** Partitions that have a leader, or all partitions if none has one. */
  readonly available: readonly number[];
}

/** A custom partitioner. Called once per record. */
export type PartitionerFunction = (record: PartitionedRecord) => number;

/** The user's own partitioner; what it throws fails the record. */
export class CustomPartitioner implements Partitioner {
  readonly #choose: PartitionerFunction;

  constructor(choose: PartitionerFunction) {
    this.#choose = choose;
  }

  partition(
    { key, value }: Pick<PartitionedRecord, "key" | "value">,
    { name, numPartitions, available }: PartitionerTopic,
  ): number {
    const partition = this.#choose({ topic: name, key, value, numPartitions, available });
    if (Number.isInteger(partition) && partition >= 0 && partition < numPartitions) {
      return partition;
    }
    throw toError(
      new RangeError(
        `topic ${name}: the partitioner returned ${partition}, expected 0 to ${numPartitions - 1}.`,
      ),
    );
  }
}

/** By a hash of the key, as librdkafka does; records without one go anywhere, or as "". */
export class HashPartitioner implements Partitioner {
  readonly #hash: (key: Uint8Array) => number;
  readonly #options: HashOptions;

  constructor(hash: (key: Uint8Array) => number, options: HashOptions) {
    this.#hash = hash;
    this.#options = options;
  }

  partition(
    { key }: Pick<PartitionedRecord, "key">,
    { numPartitions, available }: PartitionerTopic,
  ): number {
    const { random, isEmptyNone } = this.#options;
    const isNone = key === null || (isEmptyNone && key.length === 0);
    if (isNone && random !== undefined) return anyOf(random, available);
    const bytes = typeof key === "string" ? Buffer.from(key) : (key ?? new Uint8Array(0));
    return this.#hash(bytes) % numPartitions;
  }
}

interface HashOptions {
  /** Where records without a key go; without it they are hashed as an empty key. */
  readonly random: Random | undefined;
  /** Whether an empty key counts as none. */
  readonly isEmptyNone: boolean;
}
