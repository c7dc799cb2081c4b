import type { OwnedPartitions } from "./owned-partitions.ts";

/**
 * The partitions that members hold now, each with the epoch of its member. A member holds a
 * partition until it has confirmed the revocation; until then no other member may get it.
 */
export class PartitionEpochs {
  readonly #epochs = new Map<string, Map<number, number>>();

  isHeld(topicId: string, partition: number): boolean {
    return this.#epochs.get(topicId)?.has(partition) === true;
  }

  add(owned: OwnedPartitions, memberEpoch: number): void {
    for (const [topicId, partitions] of owned) {
      let epochs = this.#epochs.get(topicId);
      if (epochs === undefined) this.#epochs.set(topicId, (epochs = new Map()));
      for (const partition of partitions.keys()) {
        const before = epochs.get(partition);
        if (before === undefined || before < memberEpoch) epochs.set(partition, memberEpoch);
      }
    }
  }

  /**
   * Releases a member's partitions, except those that another member now holds at another epoch.
   */
  remove(owned: OwnedPartitions, memberEpoch: number): void {
    for (const [topicId, partitions] of owned) {
      const epochs = this.#epochs.get(topicId);
      if (epochs === undefined) continue;
      for (const partition of partitions.keys()) {
        if (epochs.get(partition) === memberEpoch) epochs.delete(partition);
      }
      if (epochs.size === 0) this.#epochs.delete(topicId);
    }
  }
}
