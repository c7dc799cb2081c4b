import type { FetchedFrom } from "@naru/connection";
import type { Partition, PartitionWaiter } from "../partition/partition.ts";

/** A fetcher's state for one partition. */
export interface FollowedPartition extends PartitionWaiter {
  readonly partition: Partition;
  retryAtMs: number;
  backoffMs: number;
  /** Records behind the leader's high watermark, as of the last fetch. */
  lag: number;
  /** The last error that was logged for the partition. Cleared by a successful append. */
  problem?: string | undefined;
  /** When the leader first returned an error that indicates mismatched metadata. */
  waitingSinceMs?: number | undefined;
  /** Whether the partition has not yet been in a Fetch request in this leader epoch. */
  isNew: boolean;
  /** The latest append or truncation, which may still be in progress. */
  pendingWrite: Promise<unknown> | undefined;
  isRemoved: boolean;
}

/**
 * The partitions of one replica fetcher. Only the active ones are visited to build a request.
 *
 * An in-sync replica becomes idle once the fetch session has its position. It becomes active when a
 * response lists it, or when it notifies its waiters. A replica outside the ISR stays active,
 * because the throttle may change its fetch size.
 */
export class FollowedPartitions {
  readonly #all = new Map<string, FollowedPartition>();
  readonly #active = new Set<FollowedPartition>();
  /** The partitions that were removed since the last request. */
  readonly #removed = new Map<string, FetchedFrom>();

  get size(): number {
    return this.#all.size;
  }

  get hasIdle(): boolean {
    return this.#active.size < this.#all.size;
  }

  get all(): Iterable<FollowedPartition> {
    return this.#all.values();
  }

  get active(): Iterable<FollowedPartition> {
    return this.#active;
  }

  get(topicId: string, index: number): FollowedPartition | undefined {
    return this.#all.get(keyOf(topicId, index));
  }

  add(partition: Partition): void {
    const followed: FollowedPartition = {
      partition,
      retryAtMs: 0,
      backoffMs: 0,
      lag: 0,
      isNew: true,
      pendingWrite: undefined,
      isRemoved: false,
      onPartitionChange: () => this.activate(followed),
    };
    this.#all.set(keyOf(partition.topicId, partition.index), followed);
    this.activate(followed);
    partition.addWaiter(followed);
  }

  remove(followed: FollowedPartition): void {
    const { partition } = followed;
    const key = keyOf(partition.topicId, partition.index);
    followed.isRemoved = true;
    partition.removeWaiter(followed);
    this.#all.delete(key);
    this.#active.delete(followed);
    this.#removed.set(key, fetchEntryOf(partition, 0));
  }

  activate(followed: FollowedPartition): void {
    this.#active.add(followed);
  }

  /** Returns the changes to the session for a request of the idle and the `ready` partitions. */
  takeChanges(
    ready: readonly FollowedPartition[],
    maxBytesOf: (partition: Partition) => number,
  ): { put: FetchedFrom[]; removed: FetchedFrom[] } {
    const put = ready.map(({ partition }) => fetchEntryOf(partition, maxBytesOf(partition)));
    for (const followed of ready) {
      followed.isNew = false;
      if (followed.partition.isFollowerInSync) this.#active.delete(followed);
    }

    // This removes the partitions that are backing off. A partition in both lists stays.
    const removed = [...this.#removed.values()];
    for (const { partition } of this.#active) removed.push(fetchEntryOf(partition, 0));
    this.#removed.clear();
    return { put, removed };
  }
}

function keyOf(topicId: string, index: number): string {
  return `${topicId} ${index}`;
}

function fetchEntryOf(partition: Partition, partitionMaxBytes: number): FetchedFrom {
  const { topic, topicId, index, log, leaderEpoch } = partition;
  return {
    topic,
    topicId,
    draft: {
      partition: index,
      currentLeaderEpoch: leaderEpoch,
      fetchOffset: log.logEndOffset,
      lastFetchedEpoch: log.latestEpoch,
      logStartOffset: log.logStartOffset,
      partitionMaxBytes,
    },
  };
}
