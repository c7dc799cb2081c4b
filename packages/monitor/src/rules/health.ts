import type { Health, LagFigures } from "../findings.ts";
import { DAY_MS, HOUR_MS, MINUTE_MS } from "../time-units.ts";
import { unknownFigures, type Position } from "../state/position.ts";
import type { GroupState } from "../state/group-state.ts";
import { caughtUpInMs, firstLossInMs } from "./forecast.ts";
import type { EvaluationContext } from "./evaluation-context.ts";
import { ratesOf } from "./trend.ts";
import { oldestUnreadOffset, timeLag } from "./time-lag.ts";

export const STANDSTILL_AFTER_MS = 2 * MINUTE_MS;
export const ABANDONED_AFTER_MS = 3 * DAY_MS;
const LOSING_WITHIN_MS = 6 * HOUR_MS;
const STANDING = { in: 0, out: 0 };

/** Returns `limitMs`, or three typical commit intervals if that is longer. */
export function graceMs(position: Position, limitMs = STANDSTILL_AFTER_MS): number {
  return Math.max(limitMs, 3 * position.usualGapMs);
}

/**
 * Returns the number of records deleted before they were consumed. Compaction also advances the log
 * start offset, but is not a loss.
 */
export function lostRecordsOf({ log, nextRecordOffset }: Position): number {
  return log.topic.limits.deletes ? Math.max(0, log.startOffset - nextRecordOffset) : 0;
}

/** Whether the partition is no longer assigned to any member, and receives no commits. */
export function isLeftOver(position: Position, group: GroupState, nowMs: number): boolean {
  return (
    group.isAssigned && position.member === null && nowMs - position.committedMs > graceMs(position)
  );
}

/** Whether the group has no members and has been inactive for longer than usual. */
export function isSilent(position: Position, group: GroupState, nowMs: number): boolean {
  return !group.hasMembers && nowMs - (group.life?.untilMs ?? 0) > graceMs(position);
}

/** Computes a group's lag, waiting time, trend, forecast and health for one partition. */
export function evaluatePosition(
  position: Position,
  group: GroupState,
  context: EvaluationContext,
): LagFigures {
  const { offset, log } = position;
  if (offset === null || log.endOffset === null || !group.isAnswered) return unknownFigures;
  const waiting = timeLag(position, context.nowMs);
  const unread = Math.max(0, log.endOffset - Math.max(offset, oldestUnreadOffset(position)));
  const rates = ratesOf(position, context);
  const found = {
    health: "ok" as Health,
    lag: Math.max(0, log.endOffset - offset),
    unread,
    waitingMs: waiting.ms,
    isWaitingLonger: waiting.isLonger,
    recordsPerSecond: rates,
    caughtUpInMs: caughtUpInMs(unread, rates),
    firstLossInMs: null as number | null,
  };
  if (isLeftOver(position, group, context.nowMs))
    return { ...found, health: "abandoned", unread: 0 };
  if (isAbandoned(position, group, { ...context, waitingMs: waiting.ms }))
    return { ...found, health: "abandoned" };
  if (lostRecordsOf(position) > 0) return { ...found, health: "losing", firstLossInMs: 0 };
  found.health = paceOf(position, group, found, context);
  return waiting.ms > graceMs(position, context.lateAfterMs)
    ? withForecast(found, position)
    : found;
}

type Known = LagFigures & { readonly unread: number; readonly waitingMs: number };

function paceOf(
  position: Position,
  group: GroupState,
  found: Known,
  { nowMs, lateAfterMs }: EvaluationContext,
): Health {
  const limitMs = graceMs(position);
  if (found.waitingMs > limitMs) {
    if (isSilent(position, group, nowMs)) return "down";
    if (nowMs - position.movedMs > limitMs) return standstillOf(position, group, nowMs);
  }
  if (found.waitingMs <= graceMs(position, lateAfterMs)) return "ok";
  return found.caughtUpInMs === null ? "behind" : "catchingUp";
}

/** A group without members, such as a Flink job, is stalled rather than down while it commits. */
function standstillOf(position: Position, group: GroupState, nowMs: number): Health {
  return group.hasMembers || nowMs - position.committedMs <= graceMs(position) ? "stalled" : "down";
}

function withForecast(found: Known, { log }: Position): LagFigures {
  const { health, unread, waitingMs } = found;
  const rates = found.recordsPerSecond ?? (health === "behind" ? null : STANDING);
  const inMs = rates === null ? null : firstLossInMs({ unread, waitingMs, rates }, log);
  const isLosing = inMs !== null && inMs <= LOSING_WITHIN_MS;
  return { ...found, health: isLosing ? "losing" : health, firstLossInMs: inMs };
}

function isAbandoned(
  position: Position,
  group: GroupState,
  { nowMs, waitingMs }: EvaluationContext & { waitingMs: number },
): boolean {
  if (!isSilent(position, group, nowMs)) return false;
  if (waitingMs <= STANDSTILL_AFTER_MS && lostRecordsOf(position) === 0) return false;
  const silentSinceMs = group.life?.untilMs ?? Math.min(group.firstSeenMs, nowMs - waitingMs);
  return nowMs - silentSinceMs >= ABANDONED_AFTER_MS;
}
