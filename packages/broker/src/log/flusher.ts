import type { FileLimits } from "./file-limits.ts";
import type { Segment } from "./segment.ts";
import { SyncQueueHandle, type SyncQueue } from "./sync-queue.ts";

/** The parts of a log that its flusher uses. */
export interface FlushableLog {
  readonly writtenEndOffset: number;
  readonly activeSegment: Segment;
  readonly fileLimits: FileLimits;
  readonly syncQueue: SyncQueue;
  readonly isCreationDurable: boolean;
  syncCreation(): Promise<void>;
  syncDirectory(): Promise<void>;
  /** Writes the leader epochs, which must be durable before the recovery point moves. */
  writeEpochs(): Promise<void>;
  readonly epochsAreWritten: boolean;
  /** Called after a sync that included a rolled segment. */
  onSegmentSynced(): void;
  fail(error: unknown): void;
}

/** A snapshot of a segment's size. */
interface SegmentEnd {
  readonly segment: Segment;
  readonly sizeBytes: number;
}

interface Waiter {
  readonly offset: number;
  readonly callback: (syncedEndOffset: number) => void;
  readonly onError: ((error: unknown) => void) | undefined;
}

/**
 * Syncs the segments of one log. At most one sync is in flight, and the next one covers everything
 * written in the meantime. Segments are synced in order, so that the durable part has no gap.
 *
 * Invariant: recoveryPoint <= syncedEndOffset <= writtenEndOffset.
 *
 * After a failed sync, it is unknown which bytes are durable. The sync is not retried, its waiters
 * fail, and the broker shuts down.
 */
export class Flusher {
  readonly #log: FlushableLog;
  readonly #queueHandle: SyncQueueHandle;
  #syncedEndOffset: number;
  #recoveryPoint: number;
  /** Rolled segments that have not been synced yet. */
  #rolledSegments: Segment[] = [];
  /**
   * The active segment's size at the start of the last completed sync, and of the in-flight one.
   */
  #syncedSegment: SegmentEnd | undefined;
  #inFlightSegment: SegmentEnd | undefined;
  #waiters: Waiter[] = [];
  /** The end offset that the in-flight sync covers, or -1 if no sync is in flight. */
  #inFlightEndOffset = -1;
  #failure: unknown;
  #isStopped = false;
  /** The time at which `stalledMs` first observed the in-flight sync. */
  #firstObservedMs: number | undefined;

  constructor(log: FlushableLog, start: { syncedEndOffset: number; recoveryPoint: number }) {
    this.#log = log;
    this.#queueHandle = new SyncQueueHandle(log.syncQueue);
    this.#syncedEndOffset = start.syncedEndOffset;
    this.#recoveryPoint = start.recoveryPoint;
  }

  get syncedEndOffset(): number {
    return this.#syncedEndOffset;
  }

  get recoveryPoint(): number {
    return this.#recoveryPoint;
  }

  /**
   * The synced size of the active segment. Undefined before the first sync and after a truncation.
   */
  get syncedSegment(): SegmentEnd | undefined {
    return this.#syncedSegment;
  }

  get hasFailed(): boolean {
    return this.#failure !== undefined;
  }

  get isIdle(): boolean {
    return this.#inFlightEndOffset === -1;
  }

  /** Whether a rolled segment is waiting to be synced. */
  get hasRolledSegments(): boolean {
    return this.#rolledSegments.length > 0;
  }

  /** Returns how long the current sync has been in flight. Call it periodically. */
  stalledMs(nowMs: number): number {
    if (this.isIdle) return 0;
    this.#firstObservedMs ??= nowMs;
    return nowMs - this.#firstObservedMs;
  }

  /** Queues a rolled segment for the next sync. */
  addRolledSegment(segment: Segment): void {
    this.#rolledSegments.push(segment);
  }

  /** Records that the log was truncated to `offset`. */
  onTruncated(offset: number): void {
    this.#syncedEndOffset = Math.min(this.#syncedEndOffset, offset);
    this.#recoveryPoint = Math.min(this.#recoveryPoint, offset);
    if (this.#inFlightEndOffset > offset) this.#inFlightEndOffset = offset;
    this.#syncedSegment = this.#inFlightSegment = undefined;

    this.#waiters = this.#waiters.map((waiter) => ({
      ...waiter,
      offset: Math.min(waiter.offset, offset),
    }));
  }

  /** Records that the log was emptied and now starts at `offset`. */
  resetTo(offset: number): void {
    this.onTruncated(offset);
    this.#syncedEndOffset = offset;
    this.#recoveryPoint = offset;
    this.#rolledSegments = [];
  }

  /** Calls `callback` once all data written so far is durable, or `onError` if the sync fails. */
  requestSync(
    callback: (syncedEndOffset: number) => void,
    onError?: (error: unknown) => void,
  ): void {
    if (this.#failure !== undefined) {
      onError?.(this.#failure);
      return;
    }

    this.#waiters.push({ offset: this.#log.writtenEndOffset, callback, onError });
    if (this.isIdle) void this.#run();
  }

  /** Like `requestSync`, but returns a promise of the synced end offset. */
  sync(): Promise<number> {
    return new Promise((resolve, reject) => this.requestSync(resolve, reject));
  }

  /** Called when the log closes. Fails all waiters, and ignores errors from an in-flight sync. */
  stop(reason: unknown): void {
    this.#isStopped = true;
    this.#failure ??= reason;
    for (const { onError } of this.#waiters.splice(0)) this.#runCallback(() => onError?.(reason));
  }

  async #run(): Promise<void> {
    do {
      const requestedOffset = (this.#inFlightEndOffset = this.#log.writtenEndOffset);
      const permit = this.#queueHandle.acquire({ isWholeSegment: this.hasRolledSegments });
      if (permit !== undefined) await permit;

      this.#inFlightEndOffset = this.#log.writtenEndOffset;
      try {
        const active = this.#log.activeSegment;
        this.#inFlightSegment = { segment: active, sizeBytes: active.sizeBytes };
        const hasRolled = this.hasRolledSegments;
        if (hasRolled) await this.#syncAfterRoll();
        await active.sync({ indexes: false });
        if (!this.#log.isCreationDurable) await this.#log.syncCreation();

        this.#syncedSegment = this.#inFlightSegment;
        this.#syncedEndOffset = Math.max(this.#syncedEndOffset, this.#inFlightEndOffset);

        if (!this.#log.epochsAreWritten) await this.#log.writeEpochs();
        if (this.#log.epochsAreWritten) this.#recoveryPoint = this.#inFlightEndOffset;
        if (hasRolled && !this.#isStopped) this.#log.onSegmentSynced();
      } catch (error) {
        this.#fail(error);
        return;
      } finally {
        this.#queueHandle.release({ wasWrittenTo: this.#log.writtenEndOffset > requestedOffset });
      }

      this.#firstObservedMs = undefined;
      this.#notifyWaiters();
    } while (this.#waiters.length > 0);

    this.#inFlightEndOffset = -1;
  }

  #fail(error: unknown): void {
    if (this.#isStopped) return;

    this.#failure = error;
    this.#log.fail(error);
    for (const { onError } of this.#waiters) this.#runCallback(() => onError?.(error));
  }

  async #syncAfterRoll(): Promise<void> {
    for (const segment of this.#rolledSegments.splice(0)) {
      await this.#log.fileLimits.rollSyncs.run(() => segment.sync({ indexes: true }));
    }
    await this.#log.syncDirectory();
  }

  #notifyWaiters(): void {
    // Waiters are sorted by offset.
    const firstLater = this.#waiters.findIndex(({ offset }) => offset > this.#syncedEndOffset);
    const ready = this.#waiters.splice(0, firstLater === -1 ? this.#waiters.length : firstLater);
    for (const { callback } of ready) this.#runCallback(() => callback(this.#syncedEndOffset));
  }

  /**
   * An exception from a callback is a bug. It fails the log, but the remaining callbacks still run.
   */
  #runCallback(callback: () => void): void {
    try {
      callback();
    } catch (error) {
      this.#log.fail(error);
    }
  }
}
