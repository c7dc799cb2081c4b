import type { OffsetCommitKeyDraft } from "@naru/protocol/messages/offset-commit-record";
import type { CommittedOffset } from "./committed-offset.ts";

export interface PendingOffset {
  readonly key: OffsetCommitKeyDraft;
  readonly offset: CommittedOffset;
}

/** The pending offsets of one partition, by producer id. */
type OffsetsByProducer = Map<number, PendingOffset>;

/** The offsets committed by transactions that are still open. */
export class PendingOffsets {
  /** Keyed by group id, then by `<partition>-<topic>`. Empty maps are removed. */
  readonly #byGroup = new Map<string, Map<string, OffsetsByProducer>>();
  /** The groups for which a producer's transaction has committed offsets, by producer id. */
  readonly #groups = new Map<number, Set<string>>();

  has({ group, topic, partition }: OffsetCommitKeyDraft): boolean {
    return this.#byGroup.get(group)?.has(`${partition}-${topic}`) === true;
  }

  groupIds(): Iterable<string> {
    return this.#byGroup.keys();
  }

  hasGroup(groupId: string): boolean {
    return this.#byGroup.has(groupId);
  }

  /** Yields one key for each partition of the group that has a pending offset. */
  *keysOf(groupId: string): Iterable<OffsetCommitKeyDraft> {
    for (const byProducer of this.#byGroup.get(groupId)?.values() ?? []) {
      for (const { key } of byProducer.values()) {
        yield key;
        break;
      }
    }
  }

  /** Adds a pending offset, replacing any that the same transaction has for the partition. */
  add(producerId: number, pending: PendingOffset): void {
    const { group, topic, partition } = pending.key;
    let partitions = this.#byGroup.get(group);
    if (partitions === undefined)
      this.#byGroup.set(group, (partitions = new Map<string, OffsetsByProducer>()));
    const name = `${partition}-${topic}`;
    const byProducer = partitions.get(name) ?? new Map<number, PendingOffset>();
    partitions.set(name, byProducer.set(producerId, pending));
    const groups = this.#groups.get(producerId) ?? new Set<string>();
    this.#groups.set(producerId, groups.add(group));
  }

  /** Drops the offsets of a partition in all open transactions. */
  remove({ group, topic, partition }: OffsetCommitKeyDraft): void {
    const partitions = this.#byGroup.get(group);
    partitions?.delete(`${partition}-${topic}`);
    if (partitions?.size === 0) this.#byGroup.delete(group);
  }

  /** Removes and returns the offsets of a producer's transaction. */
  take(producerId: number): PendingOffset[] {
    const taken: PendingOffset[] = [];
    for (const group of this.#groups.get(producerId) ?? []) {
      for (const byProducer of this.#byGroup.get(group)?.values() ?? []) {
        const pending = byProducer.get(producerId);
        if (pending === undefined) continue;
        taken.push(pending);
        byProducer.delete(producerId);
        if (byProducer.size === 0) this.remove(pending.key);
      }
    }
    this.#groups.delete(producerId);
    return taken;
  }
}
