import { partitionSet, type PartitionSet, type TopicPartition } from "./partition-set.ts";

/** The partitions of a prepared transaction that have not written its marker yet. */
export class PendingMarkers {
  readonly #waiting = new Map<string, TopicPartition & { isInFlight: boolean }>();

  constructor(partitions: Iterable<TopicPartition>) {
    for (const { topic, partition } of partitions) {
      this.#waiting.set(key({ topic, partition }), { topic, partition, isInFlight: true });
    }
  }

  get size(): number {
    return this.#waiting.size;
  }

  markWritten(partition: TopicPartition): void {
    this.#waiting.delete(key(partition));
  }

  markFailed(partition: TopicPartition): void {
    const waiting = this.#waiting.get(key(partition));
    if (waiting !== undefined) waiting.isInFlight = false;
  }

  /** Returns the partitions whose marker failed, and marks them as in flight again. */
  takeFailed(): TopicPartition[] {
    const failedMarkers = [...this.#waiting.values()].filter(({ isInFlight }) => !isInFlight);
    for (const waiting of failedMarkers) waiting.isInFlight = true;
    return failedMarkers.map(({ topic, partition }) => ({ topic, partition }));
  }

  partitions(): PartitionSet {
    return partitionSet(this.#waiting.values());
  }
}

/** The key is unique because a topic's name cannot contain a colon. */
function key({ topic, partition }: TopicPartition): string {
  return `${topic}:${partition}`;
}
