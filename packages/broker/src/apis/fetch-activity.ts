import type { FetchTimes } from "../partition/in-sync-replicas.ts";
import type { PartitionWaiter } from "../partition/partition.ts";
import type { IdleFetches } from "../partition/topic-counters.ts";
import type { FetchedPartition, ReadPartition } from "./fetched-partition.ts";

/** A request of the session that waits for records. */
export interface DelayedFetch {
  /** Starts to wait on a partition that was idle since the given read. */
  watch(read: ReadPartition): void;
}

interface IdlePartition extends PartitionWaiter, IdleFetches {
  readonly lastRead: ReadPartition;
}

/**
 * Tracks which partitions of a fetch session must be read, so that the others cost nothing.
 *
 * A partition becomes idle when the client has all of its records and offsets. It becomes active
 * when it notifies its waiters, when a request lists it, or when the conditions of the read change.
 * A partition with an error, or with records that did not fit, stays active.
 */
export class FetchActivity {
  delayedFetch: DelayedFetch | undefined;
  /** The number of responses, from which the topic metrics count the idle partitions. */
  fetchCount = 0;
  readonly #active = new Set<FetchedPartition>();
  readonly #idle = new Map<FetchedPartition, IdlePartition>();
  /** Shared with the idle partitions of a follower, which count as fetched at these times. */
  readonly #times = { fetchedMs: 0, receivedMs: 0 };
  #conditions: readonly unknown[] = [];
  #isClosed = false;

  get activeCount(): number {
    return this.#active.size;
  }

  /**
   * Returns the active partitions in read order. `conditions` are the values outside the partitions
   * that decide the result, such as the ACLs. If one has changed, all partitions are read.
   */
  startRead(conditions: readonly unknown[], times: FetchTimes): FetchedPartition[] {
    if (conditions.some((value, index) => value !== this.#conditions[index])) this.activateAll();
    this.#conditions = conditions;

    this.#times.fetchedMs = times.fetchedMs;
    this.#times.receivedMs = Math.max(this.#times.receivedMs, times.receivedMs);

    return [...this.#active].toSorted((a, b) => a.readOrder - b.readOrder);
  }

  /** Stops reading a partition until it changes. Call it in the same tick as the read. */
  markIdle(lastRead: ReadPartition): void {
    const { requested, partition, followerId } = lastRead;
    if (this.#isClosed) return;
    if (followerId !== undefined && !partition.inSync.startIdling(followerId, this.#times)) return;

    const idle: IdlePartition = {
      lastRead,
      session: this,
      sinceFetchCount: this.fetchCount,
      onPartitionChange: () => this.activate(requested),
    };
    partition.addWaiter(idle);
    partition.counters?.startIdling(idle);
    this.#idle.set(requested, idle);
    this.#active.delete(requested);
  }

  activate(requested: FetchedPartition): void {
    this.#active.add(requested);
    const idle = this.#idle.get(requested);
    if (idle === undefined) return;

    const { partition, followerId } = idle.lastRead;
    this.#idle.delete(requested);
    partition.removeWaiter(idle);
    partition.counters?.stopIdling(idle);
    if (followerId !== undefined) partition.inSync.stopIdling(followerId);
    this.delayedFetch?.watch(idle.lastRead);
  }

  activateAll(): void {
    for (const requested of this.#idle.keys()) this.activate(requested);
  }

  remove(requested: FetchedPartition): void {
    this.activate(requested);
    this.#active.delete(requested);
  }

  /** Removes the session from the waiters of all partitions. */
  close(): void {
    this.#isClosed = true;
    this.activateAll();
  }
}
