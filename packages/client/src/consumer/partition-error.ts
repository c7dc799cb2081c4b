import { ProtocolError } from "@naru/protocol";
import type { Metadata } from "../cluster/metadata.ts";
import type { TopicPartition } from "./topic-partition.ts";

/** An error that affects one partition. Pause the partition or seek past the error to continue. */
export interface PartitionError extends Error, TopicPartition {
  readonly topicPartition: TopicPartition;
}

/** Returns the error for a partition whose leader is not in the metadata. */
export function noLeaderError(
  metadata: Metadata,
  { topic, partition }: TopicPartition,
): ProtocolError {
  const error = metadata.errorOf(topic) ?? "LEADER_NOT_AVAILABLE";
  return new ProtocolError(error, `${topic}-${partition}: no leader is known, ${error}.`, {
    topic,
    partition,
  });
}

/** Adds the topic and partition to an error. */
export function withPartition(error: Error, { topic, partition }: TopicPartition): PartitionError {
  return Object.assign(error, { topic, partition, topicPartition: { topic, partition } });
}
