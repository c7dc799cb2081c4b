import { ZERO_UUID } from "@naru/protocol";
import type { Metadata } from "../cluster/metadata.ts";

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
