import { ClosedError } from "@naru/protocol";
import { assert, isDiskError } from "@naru/runtime";
import type { Timer } from "@naru/runtime";

import { abortedTransactions } from "./aborted-transactions.ts";
import type { AppendError, AppendResult, ValidAppend } from "./append-result.ts";
import { validateOffLoop } from "./append-validation.ts";
import { cleanLog, type CleanOptions, type PassResult } from "./cleaner/clean-log.ts";
import { cleanableOf, type CleanableLog } from "./cleaner/cleanable.ts";
import { loadEarlierBatches } from "./earlier-batches.ts";
import { prepareCleanShutdown } from "./prepare-clean-shutdown.ts";
import type { EpochEndOffset } from "./leader-epoch-cache.ts";
import type { LogConfig } from "./log-config.ts";
import type { LogCore } from "./log-core.ts";
import type { LogOptions } from "./log-options.ts";
import { LogLayout } from "./log-layout.ts";
import { readLog, type ReadOptions, type ReadResult } from "./log-reader.ts";
import { LogTrimmer } from "./log-trimmer.ts";
import { LogWriter, type AppendOptions, type FollowerAppendOptions } from "./log-writer.ts";
import { openCore } from "./open-core.ts";
import { producerView, type ProducerView } from "./producer-view.ts";
import type { RecoveryReport } from "./recovery-report.ts";
import { restoreRemovedSegments } from "./removed-files.ts";
import { prepareRetention, applyRetention } from "./retention.ts";
import { claimOverdueRoll, claimUrgentRoll } from "./roll.ts";
import { markDirectoryDeleted } from "./segment-removal.ts";
import {
  findByTimestamp,
  findLargestTimestamp,
  type TimestampedOffset,
} from "./timestamp-lookup.ts";
import { restartLog, truncateLog, type SaveSegment } from "./truncation.ts";
import { TransactionChecks } from "./transaction-checks.ts";

export type { AppendError, AppendResult, ValidAppend } from "./append-result.ts";
export { CorruptLogError } from "./corrupt-log-error.ts";
export { FileLimits } from "./file-limits.ts";
export { HotTail } from "./hot-tail.ts";
export type { EpochEndOffset } from "./leader-epoch-cache.ts";
export { defaultLogConfig } from "./log-config.ts";
export type { LogConfig } from "./log-config.ts";
export type { LogOptions } from "./log-options.ts";
export type { ReadOptions, ReadResult } from "./log-reader.ts";
export type { AppendOptions, FollowerAppendOptions, WriteOutcome } from "./log-writer.ts";
export type { ProducerView } from "./producer-view.ts";
export type { AppendMetadata } from "./append-rules/producer-rules.ts";
export type { RecoveryReport } from "./recovery-report.ts";
export type { TimestampedOffset } from "./timestamp-lookup.ts";
export { SyncQueue } from "./sync-queue.ts";
export { WriteScheduler } from "./write-scheduler.ts";

/** A longer sync or write counts as a stalled disk. Equals the default replica.lag.time.max.ms. */
const SYNC_MS_MAX = 30_000;

/** An aborted transaction, as Fetch reports it to a read_committed consumer. */
export interface AbortedTransactionView {
  readonly producerId: number;
  readonly firstOffset: number;
}

/** The log of one partition on one disk. */
export class Log {
  /** The result of recovery when the log was opened. */
  readonly recovery: RecoveryReport;
  /** Checks that run before a transactional batch or marker is appended. */
  readonly transactions: TransactionChecks;
  readonly layout: LogLayout;
  readonly trimmer: LogTrimmer;
  readonly #core: LogCore;
  readonly #writer: LogWriter;
  readonly #options: LogOptions;
  #lastFlushMs: number;
  #isClosed = false;

  private constructor(options: LogOptions, core: LogCore, recovery: RecoveryReport) {
    this.#options = options;
    this.#core = core;
    this.#writer = new LogWriter(core, options.scheduler);
    this.recovery = recovery;
    this.layout = new LogLayout(core, this.#writer);
    this.trimmer = new LogTrimmer(core, this.#writer);
    this.transactions = new TransactionChecks(core.parts.producers, options.runtime.clock);
    this.#lastFlushMs = options.runtime.clock.monotonicMs();
  }

  /**
   * Opens or creates a log, recovering it after a crash. Throws `CorruptLogError` on corruption.
   */
  static async open(options: LogOptions): Promise<Log> {
    const { core, recovery } = await openCore(options);
    return new Log(options, core, recovery);
  }

  get logStartOffset(): number {
    return this.#core.logStartOffset;
  }

  /** The next offset to assign. It includes staged records, which are not in the file yet. */
  get logEndOffset(): number {
    return this.#core.logEndOffset;
  }

  get writtenEndOffset(): number {
    return this.#core.writtenEndOffset;
  }

  /** One past the last record that is durable, in a segment or in the journal. */
  get syncedEndOffset(): number {
    return this.#core.journaled.syncedEndOffset;
  }

  /** Whether a replay of the journal would find entries of this log. */
  get isInJournal(): boolean {
    return this.#core.journaled.isInJournal;
  }

  /**
   * The offset from which recovery would verify the log, for `recovery-point-offset-checkpoint`.
   */
  get recoveryPoint(): number {
    return this.#core.flusher.recoveryPoint;
  }

  get highWatermark(): number {
    return this.#core.highWatermark;
  }

  /** One past the last record that a read_committed consumer can read. */
  get lastStableOffset(): number {
    const { highWatermark, logStartOffset } = this.#core;
    const unstable = this.#core.parts.producers.firstUnstableOffset;
    if (unstable === undefined) return highWatermark;
    return Math.min(Math.max(unstable, logStartOffset), highWatermark);
  }

  get latestEpoch(): number {
    return this.#core.parts.epochs.latestEpoch;
  }

  get sizeBytes(): number {
    return this.#core.segments.sizeBytes;
  }

  get segmentCount(): number {
    return this.#core.segments.count;
  }

  get config(): LogConfig {
    return this.#core.config;
  }

  /** The end of the cleaned part, for `cleaner-offset-checkpoint`; undefined if never cleaned. */
  get cleanedOffset(): number | undefined {
    return this.#core.cleanedOffset;
  }

  /**
   * True during a truncation. The log may then have no segment, and must not be cleaned or synced.
   */
  get isTruncating(): boolean {
    return this.#core.isTruncating;
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** False for a new log until it is written to, or `syncCreation` is called. */
  get isCreationDurable(): boolean {
    return this.#core.isCreationDurable;
  }

  syncCreation(): Promise<void> {
    const core = this.#core;
    return core.exclusively(async () => (core.isClosed ? undefined : await core.syncCreation()));
  }

  updateConfig(config: LogConfig): void {
    this.#core.config = config;
  }

  /** While this is set, the cleaner removes no tombstones and no transaction markers. */
  set keepsTombstones(keepsTombstones: boolean) {
    this.#core.keepsTombstones = keepsTombstones;
  }

  /** Called when the log start offset has risen, or the log has been truncated. */
  set onBoundsMoved(callback: () => void) {
    this.#core.onBoundsMoved = callback;
  }

  /** Appends, as the leader, one batch from a producer or batches written by the broker itself. */
  append(records: Uint8Array, options: AppendOptions): AppendResult {
    assert(!this.#isClosed, "nothing is appended to a closed log");
    return this.#writer.append(records, options);
  }

  /** Runs slow validation on a worker thread. Pass the result to `append` as `valid`. */
  validateOffLoop(
    records: Uint8Array,
    options: Pick<AppendOptions, "origin" | "produceVersion">,
  ): Promise<ValidAppend | AppendError> | undefined {
    return validateOffLoop(this.#core, records, options);
  }

  /**
   * Reloads the producer's recent batches if this rejected batch may be a duplicate of one. Returns
   * undefined if it cannot be.
   */
  loadEarlierBatches(batch: Uint8Array): Promise<void> | undefined {
    const search = loadEarlierBatches(this.#core, batch);
    return search && this.#guardRead(search);
  }

  /** Appends batches fetched from the leader, unchanged. */
  appendAsFollower(records: Uint8Array, options: FollowerAppendOptions): AppendResult {
    assert(!this.#isClosed, "nothing is appended to a closed log");
    return this.#writer.appendAsFollower(records, options);
  }

  /**
   * Reads complete batches from the one containing `startOffset`. A cold read returns a promise.
   */
  read(options: ReadOptions): ReadResult | Promise<ReadResult> {
    try {
      const result = readLog(this.#core, options);
      return result instanceof Promise ? this.#guardRead(result) : result;
    } catch (error) {
      this.#onReadError(error);
      throw error;
    }
  }

  /** Returns the aborted transactions that overlap an offset range. `endOffset` is exclusive. */
  abortedTransactions(startOffset: number, endOffset: number): AbortedTransactionView[] {
    const aborted = abortedTransactions(this.#core.segments, { startOffset, endOffset });
    return aborted.map(({ producerId, firstOffset }) => ({ producerId, firstOffset }));
  }

  /** Finds the first record with a timestamp at or after `timestampMs`. Decodes only one batch. */
  async offsetForTimestamp(timestampMs: number): Promise<TimestampedOffset | undefined> {
    return await this.#guardRead(findByTimestamp(this.#core, timestampMs));
  }

  /** Finds the first record with the log's largest timestamp. */
  async maxTimestampOffset(): Promise<TimestampedOffset | undefined> {
    return await this.#guardRead(findLargestTimestamp(this.#core));
  }

  /** Returns the largest leader epoch at or below `epoch`, with its end offset. */
  endOffsetForEpoch(epoch: number): EpochEndOffset {
    return this.#core.parts.epochs.endOffsetFor(epoch, this.logEndOffset);
  }

  /** Returns the leader epoch of the record at `offset`, or -1 if it is unknown. */
  epochAt(offset: number): number {
    return this.#core.parts.epochs.epochAt(offset);
  }

  /** Records that a leader epoch starts at `offset`. It is checkpointed once it has records. */
  assignEpochStart(epoch: number, offset: number): void {
    this.#core.parts.epochs.assign(epoch, offset);
  }

  /** Raises the high watermark, up to the written end offset. Lower values are ignored. */
  updateHighWatermark(offset: number): void {
    const core = this.#core;
    const highWatermark = Math.min(offset, core.writtenEndOffset);
    if (highWatermark <= core.highWatermark) return;
    core.highWatermark = highWatermark;
    core.parts.producers.onHighWatermarkUpdated(highWatermark);
  }

  /** Makes all appended records durable. If it rejects with a disk error, the broker shuts down. */
  async sync(): Promise<number> {
    this.#writer.writeStaged();
    const { journaled } = this.#core;
    return await new Promise((resolve, reject) => journaled.requestSync(resolve, reject));
  }

  /** Announces that the staged appends will be synced. Their sync may then overlap their write. */
  expectSync(): void {
    this.#core.journaled.expectSync(this.#writer);
  }

  /** Like `sync`, but never through the journal, so that the recovery point advances. */
  async syncSegments(): Promise<void> {
    this.#writer.writeStaged();
    await this.#core.flusher.sync();
  }

  /** Calls back once all data written so far is durable. Never calls back if the sync fails. */
  requestSync(callback: (syncedEndOffset: number) => void): void {
    this.#core.journaled.requestSync(callback);
  }

  /** Raises the log start offset, for DeleteRecords. Retention deletes the segments below it. */
  raiseLogStartOffset(offset: number): void {
    this.#core.raiseLogStart(Math.min(offset, this.#core.highWatermark));
  }

  /**
   * Makes the log start offset durable. Resolves to false if the disk is full or the log is closed.
   */
  syncLogStartOffset(): Promise<boolean> {
    return this.#core.exclusively(async () => !this.#isClosed && (await this.#core.syncLogStart()));
  }

  /**
   * Truncates the log to `offset`, or to the start of the batch that contains it. This also lowers
   * the recovery point, so the caller must lower its checkpoint first.
   */
  async truncateTo(offset: number): Promise<void> {
    await this.#runTruncation(() => truncateLog(this.#core, offset));
  }

  /**
   * Removes all records and restarts the log at `offset`. `save` may move the segment files away.
   */
  async truncateFullyAndStartAt(offset: number, save?: SaveSegment): Promise<void> {
    await this.#runTruncation(() => restartLog(this.#core, offset, save));
  }

  /** Raises the log start offset for retention. Returns whether there are segments to delete. */
  prepareRetention(nowMs: number): boolean {
    return !this.#isClosed && !this.isTruncating && prepareRetention(this.#core, nowMs);
  }

  /** Deletes the segments that are past retention, and returns their number. */
  async applyRetention(nowMs: number): Promise<number> {
    const core = this.#core;
    return await core.exclusively(async () => {
      // The log may have been closed or deleted while this call was queued.
      if (this.#isClosed) return 0;
      return await applyRetention(core, nowMs, () => this.#writer.rollForDeletion());
    });
  }

  /** Returns the range that the cleaner may compact, below `durableEndOffset`. */
  cleanable(nowMs: number, durableEndOffset = this.writtenEndOffset): CleanableLog {
    const { segments, config, logStartOffset, logEndOffset, cleanedOffset } = this.#core;
    const offsets = { logStartOffset, logEndOffset, cleanedOffset, durableEndOffset };
    const { lastStableOffset } = this;
    return cleanableOf({ segments, config, lastStableOffset, ...offsets }, nowMs);
  }

  /**
   * Compacts the log below the recovery point, which must already be checkpointed. Returns
   * undefined if the log was closed, truncated or deleted during the pass.
   */
  async clean(options: CleanOptions): Promise<PassResult | undefined> {
    if (this.#isClosed || this.isTruncating) return undefined;
    const { clock } = this.#options.runtime;
    const cleanable = this.cleanable(clock.nowMs(), this.recoveryPoint);
    return await cleanLog(this.#core, {
      ...options,
      cleanable,
      producerLastBatches: () => {
        // Write staged batches first. They could still be rolled back, so they must not count as
        // their producers' last batches.
        this.#writer.writeStaged();
        return new Map(
          Array.from(this.#core.parts.producers.entries, (entry) => [entry.producerId, entry]),
        );
      },
    });
  }

  /** Expires producers that have been idle for `expirationMs`, and returns their number. */
  expireProducers(nowMs: number, expirationMs: number): number {
    return this.#core.parts.producers.expire(nowMs, expirationMs);
  }

  /** Periodic upkeep: reports a stalled disk, rolls and syncs segments, and enforces `flush.ms`. */
  maintain(): void {
    const core = this.#core;
    if (this.#isClosed || core.isTruncating) return;

    const { runtime, producers, reserve } = core.parts;
    const monotonicMs = runtime.clock.monotonicMs();
    this.#reportStalls(monotonicMs);
    producers.rejected.expire(runtime.clock.nowMs(), { isFull: reserve?.isReached === true });

    if (claimUrgentRoll(core)) this.roll();
    // Until it is synced, a rolled segment keeps its files open and holds back the recovery point.
    if (core.flusher.hasRolledSegments && core.flusher.isIdle) core.flusher.requestSync(() => {});

    const isUnsynced = core.writtenEndOffset > this.syncedEndOffset;
    if (isUnsynced && !core.epochsAreWritten) core.runInBackground(() => core.writeEpochs());
    if (!isUnsynced) this.#lastFlushMs = monotonicMs;
    else if (monotonicMs - this.#lastFlushMs >= core.config.flushMs) {
      this.#lastFlushMs = monotonicMs;
      if (core.flusher.isIdle) core.flusher.requestSync(() => {});
    }
  }

  /** Begins a new segment, unless the active one is empty. `ifOverdue` checks compaction lag. */
  roll({ ifOverdue = false } = {}): void {
    if (!this.#isClosed && (!ifOverdue || claimOverdueRoll(this.#core))) this.#writer.roll();
  }

  takeProducerSnapshot(): void {
    if (this.#isClosed) return;
    this.#writer.writeStaged();
    const { producers, snapshots } = this.#core.parts;
    snapshots.write(this.#core.writtenEndOffset, producers.entries);
  }

  producers(): ProducerView[] {
    return Array.from(this.#core.parts.producers.entries, producerView);
  }

  /**
   * Writes the staged batches and closes the log. With `clean`, it also syncs all of the log's
   * files.
   */
  async close(options: { clean: boolean }): Promise<void> {
    if (this.#isClosed) return;

    const core = this.#core;
    this.#writer.writeStaged();
    this.#isClosed = true;
    core.parts.producers.setLimit(undefined);

    await core.exclusively(async () => {
      await this.#writer.awaitBackgroundWrite();
      await restoreRemovedSegments(core);
      if (options.clean && core.failure === undefined) await prepareCleanShutdown(core);

      const { name, epochCheckpoint } = core.parts;
      core.journaled.stop(new ClosedError(`${name}: the log was closed before it was synced.`));
      core.isClosed = true;
      await epochCheckpoint.whenIdle();

      core.tail.clear();
      for (const timer of core.removals.keys()) timer.cancel();
      for (const segment of [core.segments.all, ...core.removals.values()].flat()) segment.close();
    });
  }

  /**
   * Closes the log and renames its directory immediately. The files are deleted after
   * `file.delete.delay.ms`. If the timer in `removals` is cancelled, the next startup deletes them.
   */
  async delete(removals: Set<Timer> = new Set()): Promise<void> {
    const { runtime, directory, logger, fileLimits, syncParent } = this.#options;
    const { disk, clock } = runtime;

    await this.close({ clean: false });
    const deletedPath = await markDirectoryDeleted(runtime, directory, this.#options);
    await syncParent();

    const remove = async (): Promise<void> => {
      if (removals.delete(timer)) await disk.removeFolder(deletedPath);
    };
    const timer: Timer = clock.schedule(this.#core.config.fileDeleteDelayMs, () => {
      // After a failure, the next startup deletes the remaining files.
      fileLimits.background.run(remove).catch((error: unknown) => logger.warn(String(error)));
    });
    removals.add(timer);
  }

  #reportStalls(monotonicMs: number): void {
    const { journaled, parts } = this.#core;
    if (journaled.stalledMs(monotonicMs) > SYNC_MS_MAX) {
      parts.onUnwritable(`a sync has not completed for ${SYNC_MS_MAX} ms`);
    }
    if (this.#writer.stalledMs(monotonicMs) > SYNC_MS_MAX) {
      parts.onUnwritable(`a write has not completed for ${SYNC_MS_MAX} ms`);
    }
  }

  async #guardRead<Result>(read: Promise<Result>): Promise<Result> {
    try {
      return await read;
    } catch (error) {
      this.#onReadError(error);
      throw error;
    }
  }

  /** Treats a read error as a disk failure, unless the file was closed during the read. */
  #onReadError(error: unknown): void {
    if (isDiskError(error) && error.code !== "CLOSED") this.#core.fail(error);
  }

  async #runTruncation(truncate: () => Promise<void>): Promise<void> {
    const core = this.#core;
    assert(!this.#isClosed, "a closed log is not truncated");

    this.#writer.writeStaged();
    core.isTruncating = true;
    try {
      await core.exclusively(() => this.#writer.awaitBackgroundWrite().then(truncate));
    } finally {
      core.isTruncating = false;
      core.onBoundsMoved?.();
    }
  }
}
