/**
 * Computes a log's dirty ratio and cleanable range, following Kafka's rules:
 *
 *   log start        firstDirtyOffset        endOffset                          log end
 *   ├──── clean ────────────┼────── dirty ───────┼──── uncleanable ─────┼─ active ─┤
 *
 * `endOffset` is always a segment's base offset. The cleanable range excludes:
 *
 * - the active segment
 * - records at or above the last stable offset
 * - segments with a record younger than min.compaction.lag.ms
 * - records that may not be durable, because recovery never verifies a cleaned segment
 */
import type { LogConfig } from "../log-config.ts";
import type { SegmentList } from "../segment-list.ts";
import type { Segment } from "../segment.ts";

export interface CleanableLog {
  readonly firstDirtyOffset: number;
  readonly endOffset: number;
  readonly cleanableBytes: number;
  /** The fraction of the bytes below `endOffset` that are dirty. */
  readonly dirtyRatio: number;
  /** Whether `min.cleanable.dirty.ratio` or `max.compaction.lag.ms` is exceeded. */
  readonly isDue: boolean;
}

export interface CleanableState {
  readonly segments: SegmentList;
  readonly config: LogConfig;
  readonly logStartOffset: number;
  readonly logEndOffset: number;
  readonly lastStableOffset: number;
  readonly durableEndOffset: number;
  readonly cleanedOffset: number | undefined;
}

export function cleanableOf(log: CleanableState, nowMs: number): CleanableLog {
  const { segments, config } = log;
  const firstDirtyOffset = firstDirty(log);
  const end = firstUncleanable(log, { firstDirtyOffset, nowMs });

  let totalBytes = 0;
  let cleanableBytes = 0;
  const dirtyFrom = Math.min(segments.indexAt(firstDirtyOffset), end);
  for (const [index, segment] of segments.all.slice(0, end).entries()) {
    totalBytes += segment.sizeBytes;
    if (index >= dirtyFrom) cleanableBytes += segment.sizeBytes;
  }

  const dirtyRatio = totalBytes === 0 ? 0 : cleanableBytes / totalBytes;
  const isOverdue = hasDirtyBefore(
    segments.all.slice(dirtyFrom, -1),
    nowMs - config.maxCompactionLagMs,
  );

  return {
    firstDirtyOffset,
    endOffset: segments.all[end]!.baseOffset,
    cleanableBytes,
    dirtyRatio,
    isDue: cleanableBytes > 0 && (isOverdue || dirtyRatio > config.minCleanableDirtyRatio),
  };
}

/** Returns the first dirty offset. A checkpointed offset outside the log's range is ignored. */
function firstDirty({
  cleanedOffset,
  logStartOffset,
  logEndOffset,
  segments,
}: CleanableState): number {
  if (cleanedOffset === undefined || cleanedOffset > logEndOffset) return segments.first.baseOffset;
  return Math.max(cleanedOffset, logStartOffset);
}

/** Returns the index of the first uncleanable segment. */
function firstUncleanable(
  log: CleanableState,
  { firstDirtyOffset, nowMs }: { firstDirtyOffset: number; nowMs: number },
): number {
  const { segments, config, lastStableOffset, durableEndOffset } = log;
  const activeIndex = segments.count - 1;
  const safeOffset = Math.min(lastStableOffset, durableEndOffset);
  const unsafeIndex = segments.indexAt(safeOffset);
  let end = Math.min(activeIndex, unsafeIndex);
  if (config.minCompactionLagMs <= 0) return end;
  const minLagCutoffMs = nowMs - config.minCompactionLagMs;
  for (let index = segments.indexAt(firstDirtyOffset); index < end; index += 1) {
    if (segments.all[index]!.largestTimestampMs > minLagCutoffMs) end = index;
  }
  return end;
}

/** As in Kafka, a segment's age is taken from the timestamp of its first batch. */
function hasDirtyBefore(dirty: readonly Segment[], timestampMs: number): boolean {
  // If max.compaction.lag.ms is not set, avoid reading any timestamps.
  if (timestampMs <= 0) return false;
  return dirty.some(({ firstTimestamp }) => firstTimestamp > 0 && firstTimestamp < timestampMs);
}
