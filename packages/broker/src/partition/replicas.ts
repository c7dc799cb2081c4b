import type { Partition } from "./partition.ts";

/** The replicas that this broker holds, found by topic name or by topic id. */
export class Replicas {
  readonly #byName = new Map<string, Map<number, Partition>>();
  readonly #byId = new Map<string, Map<number, Partition>>();

  byName(topic: string, index: number): Partition | undefined {
    return this.#byName.get(topic)?.get(index);
  }

  byId(topicId: string, index: number): Partition | undefined {
    return this.#byId.get(topicId)?.get(index);
  }

  /** Returns a topic's name, or undefined if this broker has no replica of the topic. */
  topicNameOf(topicId: string): string | undefined {
    return this.#byId.get(topicId)?.values().next().value?.topic;
  }

  ofTopic(topic: string): Iterable<Partition> {
    return this.#byName.get(topic)?.values() ?? [];
  }

  *all(): Iterable<Partition> {
    for (const partitions of this.#byName.values()) yield* partitions.values();
  }

  /** Returns `<topic>-<partition>` of each replica that is not in its ISR. */
  outOfSyncNames(nodeId: number): string[] {
    const behind = [...this.all()].filter(({ isr }) => !isr.includes(nodeId));
    return behind.map(({ topic, index }) => `${topic}-${index}`);
  }

  /** Fails all pending appends and fetches. Called when the broker stops serving requests. */
  retireAll(): void {
    for (const partition of this.all()) partition.retire();
  }

  add(partition: Partition): void {
    put(this.#byName, partition.topic, partition);
    put(this.#byId, partition.topicId, partition);
  }

  remove(partition: Partition): void {
    drop(this.#byName, partition.topic, partition.index);
    drop(this.#byId, partition.topicId, partition.index);
  }
}

type Index = Map<string, Map<number, Partition>>;

function put(index: Index, key: string, partition: Partition): void {
  const partitions = index.get(key) ?? new Map<number, Partition>();
  partitions.set(partition.index, partition);
  index.set(key, partitions);
}

function drop(index: Index, key: string, partitionIndex: number): void {
  const partitions = index.get(key);
  partitions?.delete(partitionIndex);
  if (partitions?.size === 0) index.delete(key);
}
