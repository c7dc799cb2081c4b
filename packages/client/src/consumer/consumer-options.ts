import type { Topic } from "../serdes/topic.ts";
import type { ConsumerKeys } from "./consumer-settings.ts";
import type { TopicPartition } from "./topic-partition.ts";
import type { Subscription } from "./group/group-member.ts";

/** A subscription: a list of topics, a client-side RegExp, or a broker-side pattern. */
export type Topics<T extends string | Topic> =
  | readonly T[]
  | RegExp
  /** A pattern in RE2 syntax. Requires `groupProtocol: "consumer"`. */
  | { readonly pattern: string };

type RebalanceCallback = (partitions: readonly TopicPartition[]) => void | Promise<void>;

/** Kafka's consumer configuration keys in camel case, plus the topics to consume. */
export interface ConsumerOptions<T extends string | Topic = string> extends ConsumerKeys {
  /**
   * Topics to subscribe to: a list or a RegExp. A group with `groupProtocol: "consumer"` can also
   * use a `{ pattern }` that the broker matches.
   */
  readonly topics?: Topics<T> | undefined;
  /**
   * Awaited before records of the assigned partitions are delivered. The list is empty if the group
   * has more members than partitions.
   */
  readonly onPartitionsAssigned?: RebalanceCallback | undefined;
  /**
   * Awaited before the partitions are reassigned. None of their records is still being processed.
   */
  readonly onPartitionsRevoked?: RebalanceCallback | undefined;
  /** Called when partitions were reassigned or recreated, so their offsets cannot be committed. */
  readonly onPartitionsLost?: RebalanceCallback | undefined;
}

/** Converts the `topics` option to a subscription. */
export function subscriptionOf(topics: Topics<string | Topic>): Subscription {
  if (typeof topics !== "object" || "name" in topics) {
    throw new TypeError(
      'topics is a single topic, expected a list such as ["orders"], or a RegExp.',
    );
  }
  if (topics instanceof RegExp) return { kind: "regexp", pattern: topics };
  if ("pattern" in topics) return { kind: "pattern", pattern: topics.pattern };
  const names = topics.map((topic) => (typeof topic === "string" ? topic : topic.name));
  return { kind: "topics", topics: [...new Set(names)] };
}

/** Returns the topics that have serdes, keyed by name. */
export function serdesOf(topics: Topics<string | Topic>): ReadonlyMap<string, Topic> {
  const topicList = Array.isArray(topics) ? (topics as readonly (string | Topic)[]) : [];
  return new Map(
    topicList.flatMap((each) => (typeof each === "string" ? [] : [[each.name, each]])),
  );
}
