import type { Random } from "@naru/runtime";
import type { OutgoingRecord } from "../producer-batch.ts";

/** The topic state that is available to a partitioner. */
export interface PartitionerTopic {
  readonly name: string;
  /** The count includes partitions without a leader, so that a key always maps to the same one. */
  readonly numPartitions: number;
  /** Partitions with a leader, in metadata order. If none has a leader, all partitions. */
  readonly available: readonly number[];
  /** Returns whether `available` includes the partition, in constant time. */
  isAvailable(partition: number): boolean;
  /** Returns whether this record would start a new batch in the partition. */
  beginsBatch(partition: number, record: OutgoingRecord): boolean;
  /** Returns the partition's number of queued batches, or undefined if it has never been used. */
  queuedCount(partition: number): number | undefined;
  /** Returns whether the leader has accepted no batch for `partitioner.availability.timeout.ms`. */
  isStalled(partition: number): boolean;
}

/** Chooses the partitions for one topic's records. `partition` is called once per record. */
export interface Partitioner {
  partition(record: OutgoingRecord, topic: PartitionerTopic): number;
  /** Reports the bytes appended for a record whose partition this partitioner chose. */
  produced?(bytes: number): void;
}

/** The settings that only the default partitioner uses. */
export interface PartitionerSettings {
  readonly batchSize: number;
  readonly partitionerIgnoreKeys: boolean;
  readonly partitionerAdaptivePartitioningEnable: boolean;
}

export type PartitionerFactory = (random: Random, settings: PartitionerSettings) => Partitioner;

/** Returns a random partition from the list. */
export function randomPartition(random: Random, partitions: readonly number[]): number {
  return partitions[random.integer(partitions.length)] ?? 0;
}
