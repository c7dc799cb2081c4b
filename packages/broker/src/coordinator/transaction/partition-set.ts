/** A partition, identified by topic name and index. */
export interface TopicPartition {
  readonly topic: string;
  readonly partition: number;
}

/** The partitions of a transaction by topic, in insertion order. */
export type PartitionSet = ReadonlyMap<string, readonly number[]>;

export const noPartitions: PartitionSet = new Map();

export function partitionSet(partitions: Iterable<TopicPartition>): PartitionSet {
  return withPartitions(noPartitions, partitions);
}

export function hasPartition(set: PartitionSet, { topic, partition }: TopicPartition): boolean {
  return set.get(topic)?.includes(partition) === true;
}

/** Returns a new set and leaves the old one unchanged. */
export function withPartitions(set: PartitionSet, added: Iterable<TopicPartition>): PartitionSet {
  const union = new Map(set);
  for (const { topic, partition } of added) {
    const existing = union.get(topic) ?? [];
    if (!existing.includes(partition)) union.set(topic, [...existing, partition]);
  }
  return union;
}

export function* partitionsOf(set: PartitionSet): Iterable<TopicPartition> {
  for (const [topic, partitions] of set) {
    for (const partition of partitions) yield { topic, partition };
  }
}
