import type { Topic } from "@naru/client";
import type { ListenerTopics } from "../listener-options.ts";

/** The topics that a listener reads: names, or a pattern. */
export interface Subscription {
  readonly names: readonly string[];
  readonly pattern: RegExp | undefined;
  /** The topics that were given with serdes, by name. */
  readonly serdes: ReadonlyMap<string, Topic>;
}

export function subscriptionOf(topics: ListenerTopics<string | Topic>): Subscription {
  if (topics instanceof RegExp) return { names: [], pattern: topics, serdes: new Map() };
  const topicList = [topics].flat() as readonly (string | Topic)[];
  const typed = topicList.filter((each) => typeof each === "object");
  return {
    names: [...new Set(topicList.map((each) => (typeof each === "object" ? each.name : each)))],
    pattern: undefined,
    serdes: new Map(typed.map((each) => [each.name, each])),
  };
}

/** Returns whether the subscription can match any topic. */
export function isValidSubscription({ names, pattern }: Subscription): boolean {
  if (pattern !== undefined) return true;
  return names.length > 0 && names.every((name) => typeof name === "string" && name !== "");
}

/** Returns a topic or pattern that both subscriptions read, or undefined if none is known. */
export function sharedTopic(subscription: Subscription, other: Subscription): string | undefined {
  const isSubscribed = (name: string, candidate: Subscription): boolean =>
    candidate.names.includes(name) ||
    (candidate.pattern !== undefined && name.search(candidate.pattern) >= 0);
  const name =
    subscription.names.find((each) => isSubscribed(each, other)) ??
    other.names.find((each) => isSubscribed(each, subscription));
  if (name !== undefined || subscription.pattern === undefined) return name;
  return String(subscription.pattern) === String(other.pattern)
    ? String(subscription.pattern)
    : undefined;
}

/** Formats a subscription for a message. */
export function subscriptionText({ names, pattern }: Subscription): string {
  return pattern === undefined ? names.join(",") : String(pattern);
}
