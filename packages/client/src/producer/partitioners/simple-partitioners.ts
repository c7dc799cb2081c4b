import type { Random } from "@naru/runtime";
import { toError } from "@naru/runtime";
import { randomPartition, type Partitioner, type PartitionerTopic } from "./partitioner.ts";

/** Cycles through the available partitions, one record each. Keys are ignored. */
export class RoundRobinPartitioner implements Partitioner {
  readonly #random: Random;
  #count: number | undefined;

  constructor(random: Random) {
    this.#random = random;
  }

  partition(_: unknown, { available }: PartitionerTopic): number {
    // Short-lived producers would otherwise all write to the first partition.
    this.#count ??= this.#random.integer(available.length);

    const partition = available[this.#count % available.length] ?? 0;
    this.#count += 1;
    return partition;
  }
}

/** Chooses a random partition for each record, and draws once more if it has no leader. */
export class RandomPartitioner implements Partitioner {
  readonly #random: Random;

  constructor(random: Random) {
    this.#random = random;
  }

  partition(_: unknown, topic: PartitionerTopic): number {
    const { numPartitions } = topic;
    const first = this.#random.integer(numPartitions);
    return topic.isAvailable(first) ? first : this.#random.integer(numPartitions);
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

/** Calls a user's partitioner function. An exception or an invalid result fails the record. */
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

/**
 * Partitions by a hash of the key, as librdkafka does. A record without a key goes to a random
 * partition, or is hashed as an empty key.
 */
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
    const { random, isEmptyKeyNull } = this.#options;
    const hasNoKey = key === null || (isEmptyKeyNull && key.length === 0);
    if (hasNoKey && random !== undefined) return randomPartition(random, available);
    const bytes = typeof key === "string" ? Buffer.from(key) : (key ?? new Uint8Array(0));
    return this.#hash(bytes) % numPartitions;
  }
}

interface HashOptions {
  /**
   * If set, records without a key go to a random partition. Otherwise they hash as an empty key.
   */
  readonly random: Random | undefined;
  /** Whether an empty key is treated as no key. */
  readonly isEmptyKeyNull: boolean;
}
