import { ZERO_UUID } from "@naru/protocol";

/** A topic name or id. A topic that is recreated with the same name has a new id. */
export type TopicRef = string | { readonly topicId: string };

/** Formats a topic for an error message, as in `topic orders`. */
export function nameOfTopic(topic: TopicRef): string {
  return typeof topic === "string" ? `topic ${topic}` : `topic id ${topic.topicId}`;
}

/** Returns whether any topic is identified by id, which older brokers do not support. */
export function hasTopicId(topics: readonly TopicRef[]): boolean {
  return topics.some((topic) => typeof topic !== "string");
}

/**
 * Returns whether two ids of a topic name prove that the topic was recreated. Brokers before Kafka
 * 2.8 report no id, so an id appears and disappears during an upgrade.
 */
export function isRecreated(ids: { readonly before: string; readonly now: string }): boolean {
  return ids.before !== ids.now && ids.before !== ZERO_UUID && ids.now !== ZERO_UUID;
}
