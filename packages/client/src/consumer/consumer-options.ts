import type { Topic } from "../serdes/topic.ts";
import type { ConsumerKeys } from "./consumer-settings.ts";
import type { TopicPartition } from "./topic-partition.ts";
import type { Subscription } from "./group/group-member.ts";

/** What a consumer reads: topics, a pattern matched here, or one that the broker matches. */
export type Topics<T extends string | Topic> =
  | readonly T[]
  | RegExp
  /** In the syntax of RE2; with `groupProtocol: "consumer"` alone. */
  | { readonly pattern: string };

type RebalanceCallback = (partitions: readonly TopicPartition[]) => void | Promise<void>;

/** Kafka's keys in camel case, and what is read. */
export interface ConsumerOptions<T extends string | Topic = string> extends ConsumerKeys {
  readonly topics?: Topics<T> | undefined;
  /**
   * Awaited before records of these partitions are handed out. There are none where the group has
   * more members than partitions.
   */
  readonly onPartitionsAssigned?: RebalanceCallback | undefined;
  /** Awaited before these go to other members. Nothing of them is in hand any more. */
  readonly onPartitionsRevoked?: RebalanceCallback | undefined;
  /** These went to other members already: their offsets cannot be committed. */
  readonly onPartitionsLost?: RebalanceCallback | undefined;
}

/** The subscription that a choice of topics comes to. */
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

/** The serdes of a choice of topics, by name. */
export function serdesOf(topics: Topics<string | Topic>): ReadonlyMap<string, Topic> {
  const given = Array.isArray(topics) ? (topics as readonly (string | Topic)[]) : [];
  return new Map(given.flatMap((each) => (typeof each === "string" ? [] : [[each.name, each]])));
}
