/**
 * Decides when to roll the active segment: before a batch that would exceed `segment.bytes`,
 * `segment.ms`, `segment.index.bytes` or the range of relative offsets.
 *
 * Retention also rolls the active segment when all of its records have expired (`retention.ts`).
 */
import type { Clock } from "@naru/runtime";

import type { LogConfig } from "./log-config.ts";
import type { LogCore } from "./log-core.ts";
import type { Segment } from "./segment.ts";

/** One block each for the two indexes and the producer snapshot. */
const ROLL_BYTES = 3 * 4_096;

/** The batch that is to be appended. */
export interface NextBatch {
  readonly lengthBytes: number;
  readonly lastOffset: number;
  /** The batch's largest timestamp, or the append time on a topic with LogAppendTime. */
  readonly maxTimestamp: number;
}

export interface RollContext {
  readonly config: LogConfig;
  readonly segmentBytesMax: number;
  readonly clock: Clock;
  /** Staged bytes, which will be in the segment's file before the batch. */
  readonly stagedBytes: number;
}

/** Returns whether the log must roll before appending the batch. */
export function shouldRoll(active: Segment, next: NextBatch, context: RollContext): boolean {
  if (!active.fitsRelativeOffset(next.lastOffset)) return true;
  const { segmentBytesMax, stagedBytes } = context;
  const sizeBytes = active.sizeBytes + stagedBytes;
  // An empty segment need not be rolled.
  if (sizeBytes === 0) return false;
  return (
    sizeBytes + next.lengthBytes > segmentBytesMax ||
    isTooOld(active, next, context) ||
    indexesAreFull(active, context)
  );
}

/**
 * Returns whether a log must roll without an append, so that compaction can free disk space. If so,
 * the space for the roll is claimed.
 */
export function claimUrgentRoll({ config, activeSegment, parts: { reserve } }: LogCore): boolean {
  if (!config.cleanupCompact || reserve === undefined) return false;
  return (
    activeSegment.sizeBytes >= reserve.uncompactedBytesMax && reserve.claim("compact", ROLL_BYTES)
  );
}

/** Like `claimUrgentRoll`, for an active segment that is older than `max.compaction.lag.ms`. */
export function claimOverdueRoll(core: LogCore): boolean {
  if (core.isTruncating) return false;

  const { config, activeSegment, parts } = core;
  const dueBeforeMs = parts.runtime.clock.nowMs() - config.maxCompactionLagMs;
  // If max.compaction.lag.ms is not set, avoid reading any timestamps.
  if (!config.cleanupCompact || dueBeforeMs <= 0 || activeSegment.sizeBytes === 0) return false;

  const { firstTimestamp, createdMs } = activeSegment;
  const startMs = firstTimestamp >= 0 ? firstTimestamp : createdMs;
  return startMs < dueBeforeMs && (parts.reserve?.claim("compact", ROLL_BYTES) ?? true);
}

/** Whether `segment.ms` has passed since the first batch of the segment. */
function isTooOld(active: Segment, next: NextBatch, { config, clock }: RollContext): boolean {
  if (active.sizeBytes === 0) return false;
  const first = active.firstTimestamp;
  // Each write renews a segment's retention, so it must also roll if its timestamps stand still.
  const writtenMs = clock.nowMs() - Math.max(active.createdMs, first);
  const ageMs = first >= 0 ? Math.max(next.maxTimestamp - first, writtenMs) : writtenMs;
  return ageMs > config.segmentMs - active.jitterMs;
}

/** Whether the indexes might outgrow their limit once the staged bytes are in the file. */
function indexesAreFull(active: Segment, { config, stagedBytes }: RollContext): boolean {
  const entries = 1 + Math.ceil(stagedBytes / Math.max(1, config.indexIntervalBytes));
  return (
    active.offsetIndex.isFull(config.segmentIndexBytes, entries) ||
    active.timeIndex.isFull(config.segmentIndexBytes, entries)
  );
}
