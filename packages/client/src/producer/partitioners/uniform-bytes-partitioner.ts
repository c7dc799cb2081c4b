import type { Random } from "@naru/runtime";
import { keyHash } from "../key-hash.ts";
import type { OutgoingRecord } from "../producer-batch.ts";
import {
  randomPartition,
  type Partitioner,
  type PartitionerSettings,
  type PartitionerTopic,
} from "./partitioner.ts";

/**
 * Kafka's default partitioner (KIP-794). Keys are hashed with murmur2. Records without a key stick
 * to one partition until it has received `batch.size` bytes and its batch is full, or at most twice
 * `batch.size`. The next partition is random, weighted toward shorter queues.
 */
export class UniformBytesPartitioner implements Partitioner {
  readonly #random: Random;
  readonly #settings: PartitionerSettings;
  readonly #stickyBytes: number;
  #partition = -1;
  #producedBytes = 0;

  constructor(random: Random, settings: PartitionerSettings) {
    this.#random = random;
    this.#settings = settings;
    this.#stickyBytes = Math.max(1, settings.batchSize);
  }

  partition(record: OutgoingRecord, topic: PartitionerTopic): number {
    if (record.key !== null && !this.#settings.partitionerIgnoreKeys) {
      return keyHash(record.key) % topic.numPartitions;
    }
    if (this.#shouldSwitch(record, topic)) {
      this.#partition = this.#next(topic);
      this.#producedBytes = 0;
    }
    return this.#partition;
  }

  produced(bytes: number): void {
    this.#producedBytes += bytes;
  }

  #shouldSwitch(record: OutgoingRecord, topic: PartitionerTopic): boolean {
    if (!topic.isAvailable(this.#partition)) return true;
    if (this.#producedBytes >= 2 * this.#stickyBytes) return true;
    return this.#producedBytes >= this.#stickyBytes && topic.beginsBatch(this.#partition, record);
  }

  #next(topic: PartitionerTopic): number {
    const responsive = topic.available.filter((partition) => !topic.isStalled(partition));
    const candidates = responsive.length > 0 ? responsive : topic.available;
    const queued = candidates.map((partition) => topic.queuedCount(partition));
    const isKnown = queued.every((count) => count !== undefined);
    if (!this.#settings.partitionerAdaptivePartitioningEnable || !isKnown) {
      return randomPartition(this.#random, candidates);
    }
    const maxQueued = Math.max(...queued);
    const weights = queued.map((count) => maxQueued + 1 - count);
    let draw = this.#random.integer(weights.reduce((sum, weight) => sum + weight, 0));
    const index = weights.findIndex((weight) => (draw -= weight) < 0);
    return candidates[index] ?? 0;
  }
}
