import { ZERO_UUID } from "@naru/protocol";
import type { Metadata } from "../cluster/metadata.ts";
import type { AssignedPartition } from "./assigned-partition.ts";

/** Returns a topic's cached id. Topics have no id until the whole cluster runs Kafka 2.8. */
export function topicIdOf(metadata: Metadata, topic: string): string | undefined {
  const topicId = metadata.topic(topic)?.topicId;
  return topicId === ZERO_UUID ? undefined : topicId;
}

/** Returns whether the topic that was read is deleted, even if it has been recreated since. */
export function isTopicDeleted(
  metadata: Metadata,
  { topic, topicId }: { readonly topic: string; readonly topicId: string | undefined },
): boolean {
  if (metadata.errorOf(topic) === "UNKNOWN_TOPIC_OR_PARTITION") return true;
  return topicId !== undefined && (topicIdOf(metadata, topic) ?? topicId) !== topicId;
}

/** Returns whether a partition was never fetched, and its topic has too few partitions for it. */
export function isPartitionMissing(metadata: Metadata, assigned: AssignedPartition): boolean {
  const partitionCount = metadata.topic(assigned.topic)?.partitions.length ?? Infinity;
  return assigned.highWatermark === -1 && assigned.partition >= partitionCount;
}

/** Returns false if a commit would fail, or would apply to a new topic of the same name. */
export function isCommittable(metadata: Metadata, assigned: AssignedPartition): boolean {
  if (assigned.isRecreated) return false;
  return !isTopicDeleted(metadata, assigned) && !isPartitionMissing(metadata, assigned);
}
