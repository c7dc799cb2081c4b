// Offsets are decimal strings. A committed offset is that of the next record to read.

export type TopicPartition = { topic: string; partition: number };
export type TopicPartitions = { topic: string; partitions: number[] };
export type TopicPartitionOffset = { topic: string; partition: number; offset: string };
export type TopicPartitionOffsetAndMetadata = { metadata?: string | null } & TopicPartitionOffset;

export interface PartitionOffset {
  partition: number;
  offset: string;
}
export interface TopicOffsets {
  topic: string;
  partitions: PartitionOffset[];
}
export interface Offsets {
  topics: TopicOffsets[];
}
export interface OffsetsByTopicPartition extends Offsets {}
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

export interface ReplicaAssignment {
  partition: number;
  /** Node ids, the preferred leader first. */
  replicas: number[];
}
