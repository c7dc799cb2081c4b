/**
 * Loads a log from its directory, and recovers it after an unclean shutdown.
 *
 * - After a clean shutdown, the segments are trusted, and only corrupt indexes are rebuilt.
 * - After an unclean shutdown, every batch from the recovery point's segment onward is verified,
 *   and the log is truncated at the first invalid one. Batches above the recovery point are
 *   rewritten and synced, because they may be readable only from the page cache.
 * - Segments after a truncation are set aside, unless they hold the only copy of committed records.
 * - A log that ends below `endOffsetMin` skips the lost offsets.
 * - In both cases, producer state is rebuilt from the newest valid snapshot and the later batches.
 */
import type { DiskEntry, Workers } from "@naru/runtime";
import type { BufferPool } from "./buffer-pool.ts";
import { CorruptLogError } from "./corrupt-log-error.ts";
import type { EpochCheckpoint } from "./epoch-checkpoint.ts";
import { LOG_SUFFIX, SEGMENT_SUFFIXES, offsetFileName, parseOffsetFileName } from "./file-names.ts";
import { keepModifiedTime } from "./keep-modified-time.ts";
import type { LeaderEpochCache } from "./leader-epoch-cache.ts";
import { cleanUpLeftovers } from "./leftovers.ts";
import type { LogOptions } from "./log-options.ts";
import type { ProducerSnapshots } from "./producer-snapshots.ts";
import type { ProducerState } from "./producer-state.ts";
import type { RecoveryReport } from "./recovery-report.ts";
import { replaySegment, verifySegment } from "./segment-recovery.ts";
import type { ReplayedState } from "./segment-recovery.ts";
import { Segment } from "./segment.ts";
import type { SegmentContext, SegmentFiles } from "./segment.ts";
import { skipLostOffsets } from "./skip-lost-offsets.ts";

export interface LoadOptions extends Pick<
  LogOptions,
  "highWatermark" | "endOffsetMin" | "isInternal" | "setAside" | "saveTail"
> {
  readonly context: SegmentContext;
  /** The contents of the log's directory. Empty if the directory is new. */
  readonly entries: readonly DiskEntry[];
  readonly pool: BufferPool;
  readonly recoveryWorkers?: Workers | undefined;
  readonly cleanShutdown: boolean;
  readonly recoveryPoint: number;
  readonly truncatesCompactedAtGap?: boolean;
  readonly acceptsGaps?: boolean;
  readonly logStartOffset: number;
  readonly cleanedOffset?: number | undefined;
  readonly producers: ProducerState;
  readonly snapshots: ProducerSnapshots;
  readonly epochs: LeaderEpochCache;
  readonly epochCheckpoint: EpochCheckpoint;
}

export interface LoadedLog {
  readonly segments: Segment[];
  readonly logStartOffset: number;
  readonly logEndOffset: number;
  /** Whether the directory had no segment. It is not durable yet then. */
  readonly isNew: boolean;
  /** Whether the files are as a clean shutdown leaves them, so that another adds nothing. */
  readonly hasCleanFiles: boolean;
  readonly recovery: RecoveryReport;
}

interface FoundSegment {
  readonly segment: Segment;
  readonly files: SegmentFiles;
}

export async function loadLog(options: LoadOptions): Promise<LoadedLog> {
  const loader = new LogLoader(options);
  try {
    return await loader.load();
  } catch (error) {
    loader.closeSegments();
    throw error;
  }
}

class LogLoader {
  readonly #options: LoadOptions;
  #foundSegments: FoundSegment[] = [];
  #bytesVerified = 0;
  #bytesTruncated = 0;
  #truncatedFrom: number | undefined;
  #skippedFrom: number | undefined;
  #segmentsVerified = 0;
  #segmentsSetAside = 0;
  #indexesRebuilt = 0;

  constructor(options: LoadOptions) {
    this.#options = options;
  }

  async load(): Promise<LoadedLog> {
    const { context, cleanShutdown, epochs, snapshots } = this.#options;
    const startedMs = context.clock.monotonicMs();
    const leftovers = await cleanUpLeftovers(
      context.disk,
      context.directory,
      this.#options.entries,
    );
    const entries =
      leftovers.length > 0 ? context.disk.list(context.directory) : this.#options.entries;
    this.#foundSegments = findSegments(context, entries);
    const isNew = this.#foundSegments.length === 0;
    snapshots.find(entries);
    const epochsRead = this.#options.epochCheckpoint.read();
    epochs.load(epochsRead ?? []);

    const verifyFrom = await this.#loadIndexes();
    let logEndOffset = await this.#replay(verifyFrom, epochsRead === undefined);
    logEndOffset = await this.#ensureSegmentAtLogStart(logEndOffset);
    logEndOffset = await this.#skipLostOffsets(logEndOffset);
    const segments = this.#foundSegments.map(({ segment }) => segment);
    const logStartOffset = Math.max(this.#options.logStartOffset, segments[0]!.baseOffset);

    const isRepaired =
      this.#segmentsVerified > 0 || this.#indexesRebuilt > 0 || this.#skippedFrom !== undefined;
    if (isRepaired) await this.#makeDurable(segments);
    const hasIndexFiles = !isRepaired && segments.at(-1)!.offsetIndex.file.isSealed;
    segments.at(-1)!.reopen();

    // A log whose records were all deleted keeps its last epoch. Without it, the leader could not
    // detect that the log ends after records that were never committed.
    const wasEmptied = logStartOffset > 0 && logStartOffset === logEndOffset;
    epochs.truncateFromEnd(wasEmptied ? logEndOffset + 1 : logEndOffset);
    epochs.truncateFromStart(logStartOffset);
    await this.#dropStraySnapshots(segments, logEndOffset);
    const recovery: RecoveryReport = {
      wasClean: cleanShutdown,
      segmentsVerified: this.#segmentsVerified,
      bytesVerified: this.#bytesVerified,
      bytesTruncated: this.#bytesTruncated,
      truncatedFrom: this.#truncatedFrom,
      segmentsSetAside: this.#segmentsSetAside,
      skippedFrom: this.#skippedFrom,
      indexesRebuilt: this.#indexesRebuilt,
      leftovers,
      elapsedMs: context.clock.monotonicMs() - startedMs,
    };
    const hasCleanFiles = hasIndexFiles && (snapshots.offsets.at(-1) ?? 0) === logEndOffset;
    return { segments, logStartOffset, logEndOffset, isNew, hasCleanFiles, recovery };
  }

  closeSegments(): void {
    for (const { segment } of this.#foundSegments) segment.close();
  }

  /** Loads the indexes. Returns the index of the first segment to verify, or the segment count. */
  async #loadIndexes(): Promise<number> {
    const { cleanShutdown, recoveryPoint, cleanedOffset, context } = this.#options;
    let verifyFrom = this.#foundSegments.length;
    if (!cleanShutdown && this.#foundSegments.length > 0) {
      // A segment that ends exactly at the recovery point may have rolled without synced indexes,
      // unless the cleaner has written it.
      const offset = cleanedOffset === recoveryPoint ? recoveryPoint : recoveryPoint - 1;
      const at = this.#foundSegments.findLastIndex(({ segment }) => segment.baseOffset <= offset);
      verifyFrom = Math.max(0, at);
    }

    for (let index = 0; index < verifyFrom; index += 1) {
      const { segment, files } = this.#foundSegments[index]!;
      const damage = segment.loadIndexes(files);
      if (damage !== undefined) {
        context.warn(`${damage}. Rebuilding the segment's indexes.`);
        await segment.rebuildIndexes();
        segment.seal();
        segment.onRolled();
        this.#indexesRebuilt += 1;
      }

      const transactionDamage = segment.transactionIndex.check();
      if (transactionDamage !== undefined) {
        // A damaged transaction index is rebuilt by replaying the log from this segment on.
        context.warn(
          `${segment.transactionIndex.path} ${transactionDamage}. Rebuilding the index.`,
        );
        return index;
      }
    }

    // A clean shutdown leaves only complete batches. If the last one is partial, verify the
    // segment.
    const last = this.#foundSegments.at(-1)?.segment;
    const isIntact = last === undefined || !cleanShutdown || last.readEndOffset().isIntact;
    return isIntact ? verifyFrom : this.#foundSegments.length - 1;
  }

  /** Rebuilds producer state and epochs, and verifies segments. Returns the log end offset. */
  async #replay(verifyFrom: number, epochsAreLost: boolean): Promise<number> {
    const { producers, snapshots, epochs, pool } = this.#options;
    const state = { producers, epochs, pool };
    const trustedEnd = this.#trustedEnd(verifyFrom);
    const firstOffset = this.#foundSegments[0]?.segment.baseOffset ?? 0;
    // An older snapshot may list a transaction whose marker was deleted. It would never end.
    await snapshots.remove((offset) => offset < firstOffset);
    const snapshot = await snapshots.loadNewest(trustedEnd);
    producers.reset(Math.max(snapshot?.offset ?? firstOffset, 0), snapshot?.entries);
    if (!this.#options.cleanShutdown) await snapshots.rewriteFrom(producers.endOffset);
    const replayFrom = epochsAreLost ? firstOffset : producers.endOffset;
    for (let index = 0; index < verifyFrom; index += 1) {
      const end = this.#foundSegments[index + 1]?.segment.baseOffset ?? trustedEnd;
      if (end > replayFrom)
        await replaySegment(this.#foundSegments[index]!.segment, state, replayFrom);
    }
    const endOffset = await this.#verify(verifyFrom, trustedEnd, state);
    producers.endOffset = endOffset;
    return endOffset;
  }

  /** Verifies segments from index `from` up to the first corruption. Returns the log end offset. */
  async #verify(from: number, trustedEnd: number, state: ReplayedState): Promise<number> {
    // After a clean stop everything was durable.
    const recoveryPoint = this.#options.cleanShutdown
      ? Number.POSITIVE_INFINITY
      : this.#options.recoveryPoint;
    const { context, acceptsGaps = false, recoveryWorkers, saveTail } = this.#options;
    let endOffset = trustedEnd;

    for (let index = from; index < this.#foundSegments.length; index += 1) {
      const { segment } = this.#foundSegments[index]!;
      if (this.#isCrashGap(endOffset, segment.baseOffset))
        return await this.#truncateAt(endOffset, index);
      if (endOffset < segment.baseOffset) await this.#reloadProducersAt(segment.baseOffset);

      const startOffset = Math.max(endOffset, segment.baseOffset);
      const nextBaseOffset =
        this.#foundSegments[index + 1]?.segment.baseOffset ?? Number.POSITIVE_INFINITY;
      const limits = { startOffset, nextBaseOffset, recoveryPoint, acceptsGaps, saveTail };
      const verified = await keepModifiedTime(context.disk, segment.file, () =>
        verifySegment(segment, state, limits, recoveryWorkers),
      );

      endOffset = verified.endOffset;
      this.#segmentsVerified += 1;
      this.#bytesVerified += verified.bytesVerified;
      this.#bytesTruncated += verified.bytesTruncated;
      // There may be thousands of segments. `#makeDurable` reopens each one to sync it.
      segment.closeFiles();

      if (verified.bytesTruncated === 0) continue;
      if (endOffset >= recoveryPoint && !this.#continuesAt(nextBaseOffset)) {
        return await this.#truncateAt(endOffset, index + 1);
      }
      this.#truncatedFrom = endOffset;
    }

    return endOffset;
  }

  /** Sets aside the segments from `index` on, and returns `endOffset`. */
  async #truncateAt(endOffset: number, index: number): Promise<number> {
    const later = this.#foundSegments.slice(index).filter(({ files }) => files.logBytes > 0);
    if (later.length > 0) await this.#options.setAside?.(later.map(({ segment }) => segment));
    await this.#removeFrom(index);

    this.#truncatedFrom = endOffset;
    this.#segmentsSetAside = later.length;
    return endOffset;
  }

  /**
   * Returns whether the log continues at `baseOffset` even if earlier records are missing: they
   * were deleted anyway, or they were committed and no other replica can supply them.
   */
  #continuesAt(baseOffset: number): boolean {
    const { acceptsGaps = false, highWatermark = 0, logStartOffset } = this.#options;
    return baseOffset <= logStartOffset || (acceptsGaps && baseOffset <= highWatermark);
  }

  /**
   * Reloads producer state from the snapshot after a gap. Otherwise a transaction whose marker was
   * lost in the gap would stay open.
   */
  async #reloadProducersAt(offset: number): Promise<void> {
    const { producers, snapshots, cleanShutdown, recoveryPoint } = this.#options;
    if (!cleanShutdown && offset > recoveryPoint && !this.#continuesAt(offset)) return;
    const snapshot = await snapshots.loadNewest(offset);
    if (snapshot?.offset === offset) producers.reset(offset, snapshot.entries);
  }

  /**
   * Returns whether a crash left a gap between two segments, by keeping the later one and cutting
   * the earlier one at a batch boundary. Kafka keeps such a gap, but Naru truncates the log before
   * it, because producers may still retry the missing batches, which must precede the later ones.
   * Compaction also creates gaps, but only below the recovery point.
   */
  #isCrashGap(endOffset: number, nextBaseOffset: number): boolean {
    const {
      context,
      cleanShutdown,
      recoveryPoint,
      truncatesCompactedAtGap = false,
    } = this.#options;
    if (cleanShutdown || (context.config().cleanupCompact && !truncatesCompactedAtGap))
      return false;
    if (endOffset >= nextBaseOffset || nextBaseOffset <= recoveryPoint) return false;
    if (this.#continuesAt(nextBaseOffset)) return false;
    if (endOffset >= recoveryPoint) return true;
    if (this.#options.acceptsGaps === true) return false;
    throw missingRecordsError(context.directory, { endOffset, recoveryPoint });
  }

  /** Returns the end offset of the segments that need no verification. */
  #trustedEnd(verifyFrom: number): number {
    if (verifyFrom < this.#foundSegments.length)
      return this.#foundSegments[verifyFrom]!.segment.baseOffset;
    const last = this.#foundSegments.at(-1)?.segment;
    if (last === undefined) return this.#options.logStartOffset;
    return last.readEndOffset().endOffset;
  }

  /** Creates an empty segment at the log start offset if no segment reaches that offset. */
  async #ensureSegmentAtLogStart(logEndOffset: number): Promise<number> {
    const { context, logStartOffset, producers } = this.#options;
    const isBehind = logEndOffset < logStartOffset;
    if (isBehind) await this.#removeFrom(0);
    if (this.#foundSegments.length > 0) return logEndOffset;
    const start = Math.max(logStartOffset, isBehind ? logStartOffset : logEndOffset);
    this.#addSegment(start);
    producers.reset(start);
    if (isBehind) await context.disk.syncFolder(context.directory);
    return start;
  }

  /** Continues a log that ends too early at `endOffsetMin`. Returns the log end offset. */
  async #skipLostOffsets(logEndOffset: number): Promise<number> {
    const { endOffsetMin = 0 } = this.#options;
    if (logEndOffset >= endOffsetMin) return logEndOffset;

    // The indexes of a shortened segment still describe the lost records.
    const last = this.#foundSegments.at(-1)!.segment;
    const { disk } = this.#options.context;
    await keepModifiedTime(disk, last.file, () => last.truncateTo(logEndOffset));

    // An empty segment may have the name of the new one.
    if (last.baseOffset === logEndOffset) this.#foundSegments.pop()!.segment.close();
    const addSegment = (baseOffset: number): Segment => this.#addSegment(baseOffset);
    const lost = { startOffset: logEndOffset, endOffset: endOffsetMin, addSegment };
    await skipLostOffsets(lost, this.#options);
    this.#addSegment(endOffsetMin);

    this.#skippedFrom = logEndOffset;
    return endOffsetMin;
  }

  #addSegment(baseOffset: number): Segment {
    const segment = Segment.create(this.#options.context, baseOffset);
    this.#foundSegments.push({
      segment,
      files: { logBytes: 0, indexBytes: 0, timeIndexBytes: 0, transactionIndexBytes: 0 },
    });
    return segment;
  }

  async #removeFrom(index: number): Promise<void> {
    const { disk, directory } = this.#options.context;
    // Delete the newest first and sync after each, so that a crash cannot leave a gap.
    for (const { segment } of this.#foundSegments.splice(index).toReversed()) {
      const paths = await segment.markDeleted(() => disk.syncFolder(directory));
      await disk.syncFolder(directory);
      segment.close();
      for (const path of paths) await disk.unlink(path);
    }
  }

  /**
   * Syncs the segments after a verification or rebuild, because they count as durable from now on.
   */
  async #makeDurable(segments: readonly Segment[]): Promise<void> {
    const { disk, directory } = this.#options.context;
    const active = segments.at(-1)!;
    for (const segment of segments) {
      if (segment !== active) segment.seal();
      await segment.sync({ indexes: segment !== active });
    }
    await disk.syncFolder(directory);
  }

  /**
   * Deletes snapshots beyond the log end, and all but the newest that are not at a segment
   * boundary.
   */
  async #dropStraySnapshots(segments: readonly Segment[], logEndOffset: number): Promise<void> {
    const { snapshots } = this.#options;
    const bases = new Set(segments.map(({ baseOffset }) => baseOffset));
    await snapshots.remove((offset) => offset > logEndOffset);
    const newest = snapshots.offsets.at(-1);
    await snapshots.remove((offset) => offset !== newest && !bases.has(offset));
  }
}

function missingRecordsError(
  directory: string,
  { endOffset, recoveryPoint }: { endOffset: number; recoveryPoint: number },
): CorruptLogError {
  return new CorruptLogError(
    `${directory}: the records from offset ${endOffset} to ${recoveryPoint} were durable and ` +
      "are missing, although later records exist. The partition cannot be opened.",
    {
      path: directory,
      segmentOffset: endOffset,
      hint: "Restart the broker so that it copies the records from the leader.",
    },
  );
}

/** Returns the segments in a directory, oldest first, with their file sizes. */
function findSegments(context: SegmentContext, entries: readonly DiskEntry[]): FoundSegment[] {
  const sizes = new Map(entries.map(({ name, bytes }) => [name, bytes] as const));
  const found: FoundSegment[] = [];
  for (const name of sizes.keys()) {
    const parsed = parseOffsetFileName(name);
    if (parsed === undefined || name !== offsetFileName(parsed.offset, LOG_SUFFIX)) continue;
    const [indexBytes, timeIndexBytes, transactionIndexBytes, logBytes] = SEGMENT_SUFFIXES.map(
      (suffix) => sizes.get(offsetFileName(parsed.offset, suffix)),
    );
    const files = { logBytes: logBytes ?? 0, indexBytes, timeIndexBytes, transactionIndexBytes };
    found.push({ segment: new Segment(context, parsed.offset, files), files });
  }
  return found.toSorted((a, b) => a.segment.baseOffset - b.segment.baseOffset);
}
