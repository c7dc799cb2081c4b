import type { TopicPartition } from "./topic-partition.ts";

/** An error of one partition alone: once that is paused, or was sought past it, others go on. */
export interface PartitionError extends Error, TopicPartition {
  readonly topicPartition: TopicPartition;
}

/** Says on an error which partition it is about. */
export function ofPartition(error: Error, { topic, partition }: TopicPartition): PartitionError {
  return Object.assign(error, { topic, partition, topicPartition: { topic, partition } });
}
