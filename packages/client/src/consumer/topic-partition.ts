/** One partition of a topic. */
export interface TopicPartition {
  readonly topic: string;
  readonly partition: number;
}

/** Returns a function that finds an item by its topic and partition in constant time. */
export function indexByPartition<Item extends TopicPartition>(
  items: Iterable<Item>,
): (topicPartition: TopicPartition) => Item | undefined {
  const index = new Map(Array.from(items, (item) => [`${item.topic}-${item.partition}`, item]));
  return ({ topic, partition }) => index.get(`${topic}-${partition}`);
}

/** Returns a plain object with only the topic and the partition. */
export function topicPartitionOf({ topic, partition }: TopicPartition): TopicPartition {
  return { topic, partition };
}
