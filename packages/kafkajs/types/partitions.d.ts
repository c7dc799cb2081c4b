// Offsets are decimal strings. A committed offset is that of the next record to read.

/** A partition of a topic. */
export type TopicPartition = { topic: string; partition: number };
/** Several partitions of one topic. */
export type TopicPartitions = { topic: string; partitions: number[] };
/** An offset in a partition of a topic. */
export type TopicPartitionOffset = { topic: string; partition: number; offset: string };
/** An offset to commit, with optional metadata. */
export type TopicPartitionOffsetAndMetadata = { metadata?: string | null } & TopicPartitionOffset;

/** An offset in a partition, as a decimal string. */
export interface PartitionOffset {
  partition: number;
  offset: string;
}
/** Offsets in the partitions of one topic. */
export interface TopicOffsets {
  topic: string;
  partitions: PartitionOffset[];
}
/** Offsets in several topics. */
export interface Offsets {
  topics: TopicOffsets[];
}
/** An alias of `Offsets`. */
export interface OffsetsByTopicPartition extends Offsets {}
/** A partition and the offset to set for it. */
export type SeekEntry = PartitionOffset;

/** A partition, and the node ids of its brokers. */
export type PartitionMetadata = {
  partitionId: number;
  /** The leader's node id, or -1 if there is no leader. */
  leader: number;
  replicas: number[];
  /** The in-sync replicas. */
  isr: number[];
  offlineReplicas?: number[];
  partitionErrorCode: number;
};

/** The replicas of one partition. */
export interface ReplicaAssignment {
  partition: number;
  /** Node ids, the preferred leader first. */
  replicas: number[];
}
