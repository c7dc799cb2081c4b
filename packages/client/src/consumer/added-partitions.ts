import type { Metadata } from "../cluster/metadata.ts";
import type { AssignedPartition } from "./assigned-partition.ts";

/** Detects the partitions that were added to a topic after the consumer's first assignment. */
export class AddedPartitions {
  /** Each topic's initial partition count, and the later partitions that have been assigned. */
  readonly #topics = new Map<string, { readonly count: number; readonly seen: Set<number> }>();

  /** Sets `isAddedToTopic` on each added partition that is assigned for the first time. */
  mark(partitions: readonly AssignedPartition[], metadata: Metadata): void {
    for (const assigned of partitions) {
      const known = this.#topics.get(assigned.topic);
      if (known === undefined || assigned.partition < known.count) continue;
      assigned.isAddedToTopic = !known.seen.has(assigned.partition);
      known.seen.add(assigned.partition);
    }

    // Include unassigned topics, because an idle member is the likeliest owner of a new partition.
    for (const [name, topic] of metadata.topics) {
      if (!this.#topics.has(name))
        this.#topics.set(name, { count: topic.partitions.length, seen: new Set() });
    }
  }

  /** Forgets all other topics. */
  retain(isKept: (topic: string) => boolean): void {
    for (const topic of this.#topics.keys()) if (!isKept(topic)) this.#topics.delete(topic);
  }
}
