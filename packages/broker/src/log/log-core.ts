import { DiskError, assert, isDiskError } from "@naru/runtime";
import type { Logger, Runtime, Timer } from "@naru/runtime";

import type { BufferPool } from "./buffer-pool.ts";
import { tryWriteUnlessDiskFull } from "./disk-full.ts";
import type { DiskReserve } from "./disk-reserve.ts";
import type { EpochCheckpoint } from "./epoch-checkpoint.ts";
import type { FileLimits } from "./file-limits.ts";
import { Flusher } from "./flusher.ts";
import type { Journal } from "./journal/journal.ts";
import { JournaledLog } from "./journal/journaled-log.ts";
import type { LeaderEpochCache } from "./leader-epoch-cache.ts";
import type { LogConfig } from "./log-config.ts";
import type { LoadedLog } from "./log-loader.ts";
import type { LogStartMarker } from "./log-start-marker.ts";
import type { LogTail } from "./log-tail.ts";
import type { ProducerSnapshots } from "./producer-snapshots.ts";
import type { ProducerState } from "./producer-state.ts";
import { SegmentList } from "./segment-list.ts";
import { Segment } from "./segment.ts";
import type { SegmentContext } from "./segment.ts";
import type { SyncQueue } from "./sync-queue.ts";

/** The components of a log, which are created when it is opened. */
export interface LogParts {
  readonly runtime: Runtime;
  readonly logger: Logger;
  /** Topic and partition, for messages. */
  readonly name: string;
  readonly topicId: string;
  readonly directory: string;
  readonly context: SegmentContext;
  readonly pool: BufferPool;
  readonly decompressedBatchBytesMax: number;
  readonly tail: LogTail;
  readonly fileLimits: FileLimits;
  readonly syncQueue: SyncQueue;
  readonly journal: Journal | undefined;
  readonly reserve: DiskReserve | undefined;
  readonly isInternal: boolean;
  readonly producers: ProducerState;
  readonly snapshots: ProducerSnapshots;
  readonly epochs: LeaderEpochCache;
  readonly epochCheckpoint: EpochCheckpoint;
  readonly onDiskFailure: (error: DiskError) => void;
  readonly onUnwritable: (reason: string) => void;
  readonly checkpointLogStart: () => Promise<void>;
  readonly onSegmentSynced: () => void;
  readonly syncParent: () => Promise<void>;
  readonly startMarker: LogStartMarker;
}

/**
 * The shared state of an open log: its offsets, segments and failure status.
 *
 * Invariants (the first two are checked on every write):
 *   logStartOffset <= highWatermark <= writtenEndOffset <= logEndOffset
 *   recoveryPoint <= syncedEndOffset <= writtenEndOffset
 *   the tail holds everything from writtenEndOffset to logEndOffset
 *   a new log's creation is durable before a sync completes, and before a checkpoint lists the log
 */
export class LogCore {
  readonly parts: LogParts;
  readonly segments: SegmentList;
  /** Syncs the segments. */
  readonly flusher: Flusher;
  /** Makes records durable, in the journal or with the flusher. */
  readonly journaled: JournaledLog;
  config: LogConfig;
  logStartOffset: number;
  /** The next offset to assign. It includes staged records, which are not in the file yet. */
  logEndOffset: number;
  /** One past the last record that is in the file. */
  writtenEndOffset: number;
  highWatermark: number;
  /** The first dirty offset, below which the log is compacted. Undefined before the first pass. */
  cleanedOffset: number | undefined;
  /** Whether compaction must keep tombstones and markers, because another replica may need them. */
  keepsTombstones = false;
  /** The segment size that the broker's size limit requires. */
  segmentBytesCap = Infinity;
  onBoundsMoved: (() => void) | undefined;
  /** The fatal error, if any. A failed log accepts no more appends. */
  failure: DiskError | undefined;
  /** Timers for delayed file deletions, with their segments, which a read may have reopened. */
  readonly removals = new Map<Timer, readonly Segment[]>();
  isTruncating = false;
  /** Incremented on each truncation, so that asynchronous work can detect one across an await. */
  truncationCount = 0;
  isClosed = false;
  /** See `LoadedLog.hasCleanFiles`. */
  readonly hadCleanFiles: boolean;
  /** Whether an append, a roll or a truncation was attempted since the log was opened. */
  isModified = false;
  /** False while a power loss could remove the directory of a new log, or its first files. */
  isCreationDurable: boolean;
  #creationSync: Promise<unknown> | undefined;
  #lastExclusiveTask: Promise<unknown> = Promise.resolve();

  constructor(
    parts: LogParts,
    loaded: LoadedLog,
    start: { config: LogConfig; recoveryPoint: number },
  ) {
    this.parts = parts;
    this.config = start.config;
    this.hadCleanFiles = loaded.hasCleanFiles;
    this.isCreationDurable = !loaded.isNew;

    this.segments = new SegmentList(loaded.segments);
    this.logStartOffset = loaded.logStartOffset;
    this.logEndOffset = loaded.logEndOffset;
    this.writtenEndOffset = loaded.logEndOffset;
    this.highWatermark = loaded.logStartOffset;
    const { recoveryPoint } = start;

    this.flusher = new Flusher(this, { syncedEndOffset: loaded.logEndOffset, recoveryPoint });

    const { journal, runtime, directory, topicId } = parts;
    const { flusher } = this;
    this.journaled = new JournaledLog({
      log: this,
      flusher,
      journal,
      disk: runtime.disk,
      directory,
      topicId,
    });
  }

  get tail(): LogTail {
    return this.parts.tail;
  }

  get pool(): BufferPool {
    return this.parts.pool;
  }

  get fileLimits(): FileLimits {
    return this.parts.fileLimits;
  }

  get syncQueue(): SyncQueue {
    return this.parts.syncQueue;
  }

  get activeSegment(): Segment {
    return this.segments.active;
  }

  /** `segment.bytes`, or less under the size limit, or for a compacted log on a small volume. */
  get segmentBytesMax(): number {
    const { segmentBytes, cleanupCompact } = this.config;
    const limitBytes = cleanupCompact ? this.parts.reserve?.segmentBytesMax : this.segmentBytesCap;
    return Math.min(segmentBytes, limitBytes ?? Infinity);
  }

  get epochsAreWritten(): boolean {
    return this.parts.epochCheckpoint.isCurrent;
  }

  async writeEpochs(): Promise<void> {
    // The directory of a closed log may belong to a new topic with the same name.
    if (!this.isClosed) await this.parts.epochCheckpoint.write();
  }

  async syncDirectory(): Promise<void> {
    const { runtime, directory, fileLimits } = this.parts;
    await fileLimits.shortSyncs.run(() => runtime.disk.syncFolder(directory));
  }

  /** Makes a new log durable. A log that stays empty does not need this until shutdown. */
  async syncCreation(): Promise<void> {
    if (this.isCreationDurable) return;
    this.#creationSync ??= Promise.all([this.syncDirectory(), this.parts.syncParent()]);
    await this.#creationSync;
    this.isCreationDurable = true;
  }

  /** Must be called before the segments are appended to, rolled or truncated. */
  beforeChange(): void {
    if (this.isModified) return;
    this.isModified = true;
    this.syncCreation().catch((error: unknown) => this.fail(error));
  }

  /** Rolls to a new active segment. The old one must have no staged bytes. */
  startSegment(baseOffset: number, { writesIndexes }: { writesIndexes: boolean }): void {
    const { context, producers, snapshots } = this.parts;
    const old = this.activeSegment;
    this.beforeChange();
    if (writesIndexes) old.seal();
    else old.discardIndexFiles();
    snapshots.write(baseOffset, producers.entries);
    this.segments.add(Segment.create(context, baseOffset));
    this.flusher.addRolledSegment(old);
    old.onRolled();
  }

  raiseLogStart(offset: number): void {
    if (offset <= this.logStartOffset) return;
    this.logStartOffset = offset;
    this.highWatermark = Math.max(this.highWatermark, offset);
    this.parts.epochs.truncateFromStart(offset);
    this.parts.producers.onLogStartUpdated(offset);
    this.onBoundsMoved?.();
  }

  /**
   * Makes the log start offset durable. Resolves to false if the disk is too full even for a
   * marker.
   */
  async syncLogStart(): Promise<boolean> {
    const { checkpointLogStart, startMarker } = this.parts;
    await this.syncCreation();
    if (!(await tryWriteUnlessDiskFull(checkpointLogStart))) {
      return await tryWriteUnlessDiskFull(() => startMarker.raise(this.logStartOffset));
    }
    await startMarker.remove();
    return true;
  }

  /** Queues disk work that no request waits for. It is skipped if the log is closed first. */
  runInBackground(work: () => Promise<void>): void {
    this.fileLimits.background
      .run(async () => (this.isClosed ? undefined : await work()))
      .catch((error: unknown) => this.fail(error));
  }

  onSegmentSynced(): void {
    this.parts.onSegmentSynced();
  }

  /** Asserts the offset invariants. A violation is a bug in Naru. */
  checkOffsets(): void {
    const { logStartOffset, highWatermark, writtenEndOffset, logEndOffset } = this;
    const { recoveryPoint } = this.flusher;
    const { syncedEndOffset } = this.journaled;
    const isInOrder =
      logStartOffset <= highWatermark &&
      highWatermark <= writtenEndOffset &&
      writtenEndOffset <= logEndOffset &&
      recoveryPoint <= syncedEndOffset &&
      syncedEndOffset <= writtenEndOffset;
    if (isInOrder) return;
    assert(
      false,
      `${this.parts.name}: its offsets are out of order: log start ${logStartOffset}, ` +
        `high watermark ${highWatermark}, written ${writtenEndOffset}, end ${logEndOffset}; ` +
        `recovery point ${recoveryPoint}, synced ${syncedEndOffset}.`,
    );
  }

  /** Called when the disk has failed or an invariant is broken. The broker must then stop. */
  fail(error: unknown): void {
    if (this.failure !== undefined || this.isClosed) return;
    const { directory, onDiskFailure } = this.parts;
    this.failure = isDiskError(error)
      ? error
      : new DiskError(`${directory}: the log failed: ${String(error)}.`, {
          code: "OTHER",
          path: directory,
          cause: error,
        });
    onDiskFailure(this.failure);
  }

  /**
   * Serializes operations that change the set of segments. A disk error fails the log, which shuts
   * down the broker.
   */
  async exclusively<Result>(work: () => Promise<Result>): Promise<Result> {
    const before = this.#lastExclusiveTask;
    const result = (async (): Promise<Result> => {
      await before;
      return await work();
    })();
    // The next operation waits for this one, and ignores its error.
    this.#lastExclusiveTask = result.catch(() => {});
    try {
      return await result;
    } catch (error) {
      if (isDiskError(error)) this.fail(error);
      throw error;
    }
  }
}
