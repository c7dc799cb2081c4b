import type { OffsetCommitKeyDraft } from "@naru/protocol/messages/offset-commit-record";
import { committedOffset, type CommittedOffset, type OffsetValue } from "./committed-offset.ts";
import { PendingOffsets } from "./pending-offsets.ts";

type ByPartition = Map<number, CommittedOffset>;
const noTopics: ReadonlyMap<string, ByPartition> = new Map();

/**
 * Stores committed offsets by group, topic and partition, and the pending offsets of open
 * transactions. It changes only by replay.
 */
export class OffsetStore {
  readonly #byGroup = new Map<string, Map<string, ByPartition>>();
  readonly #groupsByTopic = new Map<string, Set<string>>();
  readonly #pending = new PendingOffsets();
  #order = 0;

  find(groupId: string, topic: string, partition: number): CommittedOffset | undefined {
    return this.#byGroup.get(groupId)?.get(topic)?.get(partition);
  }

  topicsOf(groupId: string): ReadonlyMap<string, ReadonlyMap<number, CommittedOffset>> {
    return this.#byGroup.get(groupId) ?? noTopics;
  }

  /** Returns whether an open transaction has a pending offset for this partition. */
  isPending(group: string, topic: string, partition: number): boolean {
    return this.#pending.has({ group, topic, partition });
  }

  hasPending(groupId: string): boolean {
    return this.#pending.hasGroup(groupId);
  }

  /** Returns the groups with offsets for these topics, plus all groups with pending offsets. */
  groupsOf(topics: Iterable<string>): Set<string> {
    const groups = new Set(this.#pending.groupIds());
    for (const topic of topics) {
      for (const group of this.#groupsByTopic.get(topic) ?? []) groups.add(group);
    }
    return groups;
  }

  /** Returns the partitions for which the group has a committed or pending offset. */
  keysOf(group: string): OffsetCommitKeyDraft[] {
    const keys: OffsetCommitKeyDraft[] = [];
    for (const [topic, partitions] of this.topicsOf(group)) {
      for (const partition of partitions.keys()) keys.push({ group, topic, partition });
    }
    for (const key of this.#pending.keysOf(group)) {
      if (this.find(group, key.topic, key.partition) === undefined) keys.push(key);
    }
    return keys;
  }

  replay(key: OffsetCommitKeyDraft, value: OffsetValue | null): void {
    if (value === null) {
      this.#remove(key);
      this.#pending.remove(key);
    } else {
      this.#put(key, this.#offsetOf(value));
    }
  }

  replayPending(producerId: number, key: OffsetCommitKeyDraft, value: OffsetValue): void {
    this.#pending.add(producerId, { key, offset: this.#offsetOf(value) });
  }

  /**
   * Commits or drops the offsets of a transaction. Returns the groups whose offsets have changed.
   */
  endTransaction(producerId: number, outcome: "COMMIT" | "ABORT"): string[] {
    const pendingOffsets = this.#pending.take(producerId);
    if (outcome === "ABORT") return [];
    for (const { key, offset } of pendingOffsets) {
      const current = this.find(key.group, key.topic, key.partition);
      // A later commit from outside the transaction takes precedence.
      if (current === undefined || current.order < offset.order) this.#put(key, offset);
    }
    return pendingOffsets.map(({ key }) => key.group);
  }

  #offsetOf(value: OffsetValue): CommittedOffset {
    this.#order += 1;
    return committedOffset(value, this.#order);
  }

  #put({ group, topic, partition }: OffsetCommitKeyDraft, offset: CommittedOffset): void {
    let topics = this.#byGroup.get(group);
    if (topics === undefined) this.#byGroup.set(group, (topics = new Map()));
    let partitions = topics.get(topic);
    if (partitions === undefined) {
      topics.set(topic, (partitions = new Map()));
      const groups = this.#groupsByTopic.get(topic) ?? new Set();
      this.#groupsByTopic.set(topic, groups.add(group));
    }
    partitions.set(partition, offset);
  }

  #remove({ group, topic, partition }: OffsetCommitKeyDraft): void {
    const topics = this.#byGroup.get(group);
    const partitions = topics?.get(topic);
    partitions?.delete(partition);
    if (partitions?.size !== 0) return;
    const groups = this.#groupsByTopic.get(topic)!;
    groups.delete(group);
    if (groups.size === 0) this.#groupsByTopic.delete(topic);
    topics?.delete(topic);
    if (topics?.size === 0) this.#byGroup.delete(group);
  }
}
