import type { Topic } from "@naru/client";
import type { ListenerTopics } from "../listener-options.ts";

/** What a listener reads: topics by name, or a pattern. */
export interface TopicChoice {
  readonly names: readonly string[];
  readonly pattern: RegExp | undefined;
  /** The topics that were given with serdes, by name. */
  readonly serdes: ReadonlyMap<string, Topic>;
}

export function topicChoice(topics: ListenerTopics<string | Topic>): TopicChoice {
  if (topics instanceof RegExp) return { names: [], pattern: topics, serdes: new Map() };
  const given = [topics].flat() as readonly (string | Topic)[];
  const typed = given.filter((each) => typeof each === "object");
  return {
    names: [...new Set(given.map((each) => (typeof each === "object" ? each.name : each)))],
    pattern: undefined,
    serdes: new Map(typed.map((each) => [each.name, each])),
  };
}

/** Whether the choice can be of topics at all. */
export function isChoice({ names, pattern }: TopicChoice): boolean {
  if (pattern !== undefined) return true;
  return names.length > 0 && names.every((name) => typeof name === "string" && name !== "");
}

/** A topic, or pattern, that both read; undefined when none is known. */
export function sharedTopic(one: TopicChoice, other: TopicChoice): string | undefined {
  const isRead = (name: string, by: TopicChoice): boolean =>
    by.names.includes(name) || (by.pattern !== undefined && name.search(by.pattern) >= 0);
  const name =
    one.names.find((each) => isRead(each, other)) ?? other.names.find((each) => isRead(each, one));
  if (name !== undefined || one.pattern === undefined) return name;
  return String(one.pattern) === String(other.pattern) ? String(one.pattern) : undefined;
}

/** As a message names it. */
export function nameOfChoice({ names, pattern }: TopicChoice): string {
  return pattern === undefined ? names.join(",") : String(pattern);
}
