/** A topic name or id. A topic that is recreated with the same name has a new id. */
export type TopicRef = string | { readonly topicId: string };

/** `topic orders`, as sentences begin. */
export function wordsOf(topic: TopicRef): string {
  return typeof topic === "string" ? `topic ${topic}` : `topic id ${topic.topicId}`;
}
