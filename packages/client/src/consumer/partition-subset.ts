import type { AssignedPartition } from "./assigned-partition.ts";

/**
 * The assigned partitions that meet a condition, from the least recently read. The condition is
 * evaluated only when a partition reports a change, so idle partitions are never visited.
 */
export class PartitionSubset implements Iterable<AssignedPartition> {
  readonly #condition: (partition: AssignedPartition) => boolean;
  #members = new Set<AssignedPartition>();
  #isSorted = true;

  constructor(condition: (partition: AssignedPartition) => boolean) {
    this.#condition = condition;
  }

  get size(): number {
    return this.#members.size;
  }

  reevaluate(partition: AssignedPartition): void {
    if (partition.isGone || !this.#condition(partition)) this.#members.delete(partition);
    else if (!this.#members.has(partition)) {
      this.#isSorted = this.#members.size === 0;
      this.#members.add(partition);
    }
  }

  /** Moves the partition that was just read to the end. */
  markRead(partition: AssignedPartition): void {
    if (this.#members.size > 1 && this.#members.delete(partition)) this.#members.add(partition);
  }

  [Symbol.iterator](): Iterator<AssignedPartition> {
    if (!this.#isSorted) this.#members = new Set(inReadOrder(this.#members));
    this.#isSorted = true;
    return this.#members.values();
  }
}

/** Sorts partitions from the least recently read. */
export function inReadOrder(partitions: Iterable<AssignedPartition>): AssignedPartition[] {
  return [...partitions].toSorted((a, b) => a.readOrder - b.readOrder);
}
