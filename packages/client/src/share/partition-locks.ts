import { ClosedError, ProtocolError } from "@naru/protocol";
import type { TopicPartition } from "../consumer/topic-partition.ts";
import type { AcknowledgedRange } from "./acknowledgements.ts";
import type { AcquisitionLock } from "./acquisition-lock.ts";
import type { ShareMonitor } from "./share-monitor.ts";

/** A partition that the coordinator assigned to this member. */
export interface SharePartition extends TopicPartition {
  readonly topicId: string;
}

/** The part of a request for one partition. It succeeds or fails as a whole. */
export interface PartitionRequest {
  readonly partition: PartitionLocks;
  readonly locks: readonly AcquisitionLock[];
  readonly ranges: readonly AcknowledgedRange[];
}

/**
 * The locks that one share session holds in one partition. The group's
 * `share.partition.max.record.locks` limits their number. No I/O.
 */
export class PartitionLocks {
  readonly topicPartition: SharePartition;
  /** Whether records are to be fetched from this broker. Locks outlive an assignment. */
  isAssigned = true;
  /** Whether the broker's copy of the session has this partition. */
  isInSession = false;
  readonly #monitor: ShareMonitor;
  readonly #locks = new Map<number, AcquisitionLock>();
  #skipped: readonly AcknowledgedRange[] = [];
  #retryAtMs = 0;

  constructor(sharePartition: SharePartition, monitor: ShareMonitor) {
    this.topicPartition = sharePartition;
    this.#monitor = monitor;
  }

  get all(): AcquisitionLock[] {
    return [...this.#locks.values()];
  }

  get isEmpty(): boolean {
    return this.#locks.size === 0 && this.#skipped.length === 0;
  }

  /** Adds a lock. If the offset is already locked, the earlier lock has expired at the broker. */
  add(lock: AcquisitionLock): void {
    const earlier = this.#locks.get(lock.offset);
    if (earlier !== undefined) this.#onExpired([earlier]);
    this.#locks.set(lock.offset, lock);
  }

  /** Queues the acknowledgements of acquired offsets that the application will not acknowledge. */
  skip(ranges: readonly AcknowledgedRange[]): void {
    this.#skipped = [...this.#skipped, ...ranges];
  }

  /** Drops expired locks, because one of them would fail every acknowledgement sent with it. */
  expire(nowMs: number): void {
    const expired = this.all.filter(
      ({ state, term }) => state !== "sent" && term.expiresAtMs <= nowMs,
    );
    if (expired.length > 0) this.#onExpired(expired);
  }

  /** Returns the queued acknowledgements, and marks them as sent. */
  takeAcknowledgements(nowMs: number): PartitionRequest {
    if (nowMs < this.#retryAtMs) return { partition: this, locks: [], ranges: [] };
    const locks = this.all.filter(({ state }) => state === "queued");
    for (const lock of locks) lock.state = "sent";
    const ranges = [...this.#skipped, ...locks.map((lock) => rangeOf(lock, lock.type!))];
    this.#skipped = [];
    return { partition: this, locks, ranges };
  }

  /** Queues sent acknowledgements again, for a retry after a backoff. */
  requeue(locks: readonly AcquisitionLock[], retryAtMs: number): void {
    for (const lock of locks) lock.state = "queued";
    this.#retryAtMs = retryAtMs;
  }

  /**
   * Releases the unacknowledged records when the consumer closes. The end of the session would not
   * release the records of a partition that has left the session.
   */
  releaseAll(): void {
    const locks = this.all.filter(({ state }) => state === "acquired");
    if (locks.length === 0) return;
    const error = new ClosedError("the share consumer was closed and has released the record.");
    this.skip(locks.map((lock) => rangeOf(lock, "release")));
    for (const lock of locks) {
      this.#locks.delete(lock.offset);
      lock.lose(error);
    }
  }

  dueRenewals(nowMs: number, maxLockRenewalMs: number): PartitionRequest {
    const locks = this.all.filter(
      ({ state, term, sinceMs }) =>
        state === "acquired" && term.renewAtMs <= nowMs && nowMs < sinceMs + maxLockRenewalMs,
    );
    return { partition: this, locks, ranges: locks.map((lock) => rangeOf(lock, "renew")) };
  }

  /** Removes locks, as confirmed or, with an error, as lost. */
  settle(locks: readonly AcquisitionLock[], error?: Error): void {
    for (const lock of locks) {
      this.#locks.delete(lock.offset);
      if (error === undefined) lock.confirm();
      else lock.lose(error);
    }
    this.#monitor.settled(this.topicPartition, locks, error);
  }

  /** Loses all locks, except those with an acknowledgement in flight, which may still succeed. */
  loseAll(error: Error): void {
    this.#skipped = [];
    this.settle(
      this.all.filter(({ state }) => state !== "sent"),
      error,
    );
  }

  onSessionEnded(error: Error): void {
    this.isInSession = false;
    this.#skipped = [];
    this.settle(this.all, error);
  }

  #onExpired(locks: readonly AcquisitionLock[]): void {
    const { topic, partition } = this.topicPartition;
    const message =
      `${topic}-${partition}: the record lock expired before an acknowledgement was confirmed. ` +
      "Increase maxLockRenewalMs or the group's share.record.lock.duration.ms, and do not block the event loop.";
    this.settle(locks, new ProtocolError("INVALID_RECORD_STATE", message, { topic, partition }));
  }
}

function rangeOf({ offset }: AcquisitionLock, type: AcknowledgedRange["type"]): AcknowledgedRange {
  return { firstOffset: offset, lastOffset: offset, type };
}
