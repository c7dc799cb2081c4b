import type { TopicPartition } from "../topic-partition.ts";

/** A partition with the topic id that the consumer protocol uses. */
export interface IdentifiedPartition extends TopicPartition {
  /** Changes when the topic is deleted and recreated. */
  readonly topicId?: string;
}

/** A set of partitions. */
export class OwnedPartitions<Partition extends IdentifiedPartition = TopicPartition> {
  readonly #partitions = new Map<string, Partition>();

  get size(): number {
    return this.#partitions.size;
  }

  get all(): readonly Partition[] {
    return [...this.#partitions.values()];
  }

  has(partition: Partition): boolean {
    return this.#partitions.has(nameOf(partition));
  }

  add(partitions: readonly Partition[]): void {
    for (const each of partitions) this.#partitions.set(nameOf(each), each);
  }

  remove(partitions: readonly Partition[]): void {
    for (const each of partitions) this.#partitions.delete(nameOf(each));
  }

  /** Returns the partitions that are not in `others`. */
  without(others: readonly Partition[]): Partition[] {
    const names = new Set(others.map(nameOf));
    return this.all.filter((each) => !names.has(nameOf(each)));
  }
}

function nameOf({ topic, topicId, partition }: IdentifiedPartition): string {
  return `${topicId ?? topic}-${partition}`;
}
