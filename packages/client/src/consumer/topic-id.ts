import { ZERO_UUID } from "@naru/protocol";
import type { Metadata } from "../cluster/metadata.ts";

/** Returns a topic's cached id. Topics have no id until the whole cluster runs Kafka 2.8. */
export function topicIdOf(metadata: Metadata, topic: string): string | undefined {
  const topicId = metadata.topic(topic)?.topicId;
  return topicId === ZERO_UUID ? undefined : topicId;
}
