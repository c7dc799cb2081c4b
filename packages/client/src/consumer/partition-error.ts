import type { TopicPartition } from "./topic-partition.ts";

/** An error that affects one partition. Pause the partition or seek past the error to continue. */
export interface PartitionError extends Error, TopicPartition {
  readonly topicPartition: TopicPartition;
}

/** Adds the topic and partition to an error. */
export function ofPartition(error: Error, { topic, partition }: TopicPartition): PartitionError {
  return Object.assign(error, { topic, partition, topicPartition: { topic, partition } });
}
