/**
 * Measures waits for an alert limit. Each partition has checkpoints of its end offset, and a record
 * has waited since the first checkpoint that includes it. That is a lower bound. Unlike the
 * estimate in `time-lag.ts`, it needs no timestamp, covers a wait of any length, and is stored.
 */
import type { GroupState } from "../state/group-state.ts";
import type { Checkpoint, LimitTimers } from "../state/limit-timers.ts";
import type { Position } from "../state/position.ts";
import { MINUTE_MS } from "../time-units.ts";
import type { EvaluationContext } from "./evaluation-context.ts";
import { hasDueTimes, oldestUnreadOffset, overdueMs, recordAge } from "./time-lag.ts";

/** Bounds the memory of a backlog. A wait can be too short by the time between two checkpoints. */
const CHECKPOINTS_PER_LIMIT = 30;
/** A group that is running commits within this time, and so shows that its records are fresh. */
const STANDSTILL_MS = 5 * MINUTE_MS;

export interface LimitContext extends EvaluationContext {
  readonly limitMs: number;
  readonly timers: LimitTimers;
  readonly hasMembers: boolean;
  readonly isFiring: boolean;
}

/** Removes the checkpoints that the group has passed, and adds one for new records. */
export function updateBacklogs(
  group: GroupState,
  positions: readonly Position[],
  context: LimitContext,
): void {
  const { timers, nowMs } = context;
  const previous = timers.backlogs;
  const isRestored = timers.polledMs > 0 && timers.polledMs < group.firstSeenMs;
  const unobserved = (context.isFirstPoll || isRestored) && { unobservedSinceMs: timers.polledMs };

  // After a restart, the partitions are unknown until the coordinator responds.
  if (group.hasFetchedOffsets) Object.assign(timers, { backlogs: {}, polledMs: nowMs });

  for (const position of positions) {
    if (position.consumedOffset === null) continue;

    const { name, endOffset } = position.log;
    const checkpoints = remainingCheckpoints(position, previous[name]?.checkpoints ?? [], context);
    if (isCheckpointDue(position, checkpoints.at(-1), context))
      checkpoints.push({ endOffset: endOffset!, timeMs: nowMs, ...unobserved });

    if (checkpoints.length === 0) delete timers.backlogs[name];
    else timers.backlogs[name] = { offset: oldestUnreadOffset(position), checkpoints };
  }
}

function remainingCheckpoints(
  position: Position,
  previous: readonly Checkpoint[],
  { nowMs, limitMs }: LimitContext,
): Checkpoint[] {
  const offset = oldestUnreadOffset(position);
  const { endOffset } = position.log;
  // A checkpoint above the end offset belongs to a truncated or deleted log.
  const kept = previous.filter(
    (each) => offset < each.endOffset && each.endOffset <= (endOffset ?? Infinity),
  );

  // Of the checkpoints beyond the limit, the oldest and the newest are enough.
  if (kept.length > 2 && nowMs - kept[2]!.timeMs >= limitMs) kept.splice(1, 1);
  return kept;
}

function isCheckpointDue(
  position: Position,
  last: Checkpoint | undefined,
  { nowMs, limitMs }: LimitContext,
): boolean {
  const endOffset = position.log.endOffset ?? 0;
  if (last === undefined) return oldestUnreadOffset(position) < endOffset;
  return last.endOffset < endOffset && nowMs - last.timeMs >= limitMs / CHECKPOINTS_PER_LIMIT;
}

/** Returns how long the oldest uncommitted record has waited, or undefined if there is none. */
export function waitMsOf(position: Position, context: LimitContext): number | undefined {
  const { nowMs, intervalMs, timers, isFiring } = context;
  const oldest = timers.backlogs[position.log.name]?.checkpoints[0];
  if (oldest === undefined) return undefined;

  // While the probe advances through aborted batches, the backlog may contain no record.
  const isSkipping = nowMs - (position.probe?.skippedMs ?? -Infinity) < 2 * intervalMs;
  if (isSkipping && !isFiring) return undefined;

  const waitMs = nowMs - Math.min(oldest.timeMs, unobservedArrivalMs(position, oldest, context));
  if (!hasDueTimes(position)) return waitMs;

  // Checkpoints beyond the limit are sparse, so they alone would date a long delay too late.
  const estimatedMs = recordAge(position, nowMs).ms;
  // The estimate can be one poll too long, which only the fetched due time of a retry corrects.
  const ageMs = position.wait ? Math.max(waitMs, estimatedMs - intervalMs) : estimatedMs;
  return Math.min(waitMs, overdueMs(position, ageMs, nowMs));
}

/**
 * Dates a record that arrived while no monitor was running. Its timestamp can be an old event time,
 * so it counts only for a group that stands still, and only if nothing contradicts it.
 */
function unobservedArrivalMs(
  position: Position,
  { unobservedSinceMs }: Checkpoint,
  { nowMs, limitMs, hasMembers, isFiring }: LimitContext,
): number {
  if (unobservedSinceMs === undefined) return Infinity;

  const offset = oldestUnreadOffset(position);
  const timestampMs = nowMs - recordAge(position, nowMs).ms;
  const followsNewerRecord = position.log.marks.some(
    (mark) => mark.offset <= offset && mark.timeMs > timestampMs,
  );
  if (timestampMs < unobservedSinceMs || followsNewerRecord) return Infinity;

  // A commit must not resolve an alert while the next records are as old.
  if (isFiring) return timestampMs;

  const { offsetChangedMs, committedMs } = position;
  if (nowMs - offsetChangedMs < Math.min(STANDSTILL_MS, limitMs)) return Infinity;
  return hasMembers || committedMs > 0 ? Math.max(timestampMs, offsetChangedMs) : timestampMs;
}
