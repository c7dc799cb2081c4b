import { groupBy } from "@naru/runtime";
import type { TopicPartition } from "../../consumer/topic-partition.ts";

/** Partitions as requests have them: a list for each topic. */
export function byTopic<Asked extends TopicPartition, Entry>(
  asked: readonly Asked[],
  entryOf: (each: Asked) => Entry,
): { name: string; partitions: Entry[] }[] {
  const topics = groupBy(asked, ({ topic }) => topic);
  return Array.from(topics, ([name, each]) => ({ name, partitions: each.map(entryOf) }));
}

/** `orders-3` */
export function nameOfPartition({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}

/** Looks partitions up in a response that has them by topic. */
export function partitionsIn<Found extends { readonly partitionIndex: number }>(
  topics: readonly { readonly name: string; readonly partitions: readonly Found[] }[],
): (where: TopicPartition) => Found | undefined {
  const found = new Map<string, Found>();
  for (const { name, partitions } of topics) {
    for (const each of partitions) {
      found.set(nameOfPartition({ topic: name, partition: each.partitionIndex }), each);
    }
  }
  return (where) => found.get(nameOfPartition(where));
}

/** Orders partitions by topic name, then by number. */
export function comparePartitions(a: TopicPartition, b: TopicPartition): number {
  if (a.topic === b.topic) return a.partition - b.partition;
  return a.topic < b.topic ? -1 : 1;
}
