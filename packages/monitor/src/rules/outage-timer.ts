/**
 * The automatic alert rules, for a group without a limit: a partition that the group should read
 * has waited, or been unreadable, for too long. Each group has one timer, which runs across changes
 * of its health state and never depends on the cause. The timer ends when no partition is late or
 * unreadable.
 *
 * These rules are frozen. A group that they misjudge needs a limit (`limit-outage.ts`).
 */
import { isTrouble, type GroupSummary } from "../findings.ts";
import type { GroupState } from "../state/group-state.ts";
import { newOutage, worseOutageHealth, type Outage, type PendingAlert } from "../state/outage.ts";
import type { Position } from "../state/position.ts";
import { MINUTE_MS } from "../time-units.ts";
import { crashLoopStarts } from "./crash-loop.ts";
import type { EvaluationContext } from "./evaluation-context.ts";
import {
  ABANDONED_AFTER_MS,
  isMissedByGroup,
  isUnsubscribed,
  lostRecordsOf,
  stallOf,
  wasActiveAt,
} from "./health.ts";

const LATE_MS_MAX = 10 * MINUTE_MS;
const STOPPED_MS_MAX = 5 * MINUTE_MS;
/** The longest forecast that pauses the timer of a group that once kept up. */
const CATCH_UP_MS_MAX = 30 * MINUTE_MS;
/** A hung member leaves after `max.poll.interval.ms`, which is 5 minutes by default. */
const EVICTION_MS_MIN = 4 * MINUTE_MS;
/** A longer time without a successful poll does not count. */
const UNOBSERVED_MS_MAX = 2 * MINUTE_MS;

interface PolledGroup extends EvaluationContext {
  readonly group: GroupState;
  readonly positions: readonly Position[];
  readonly summary: GroupSummary;
}

type Problem = Pick<PendingAlert, "health" | "isStopped" | "hasLostRecords">;

const UNKNOWN_LAG: Problem = { health: "unknown", isStopped: true, hasLostRecords: false };
const SLOW_CATCH_UP: Problem = { health: "behind", isStopped: false, hasLostRecords: false };

/** Starts, advances or ends the group's outage after a poll. */
export function updateOutage(polled: PolledGroup): void {
  const { group, summary, nowMs } = polled;
  const isUnreadable = hasUnreadable(group, polled.positions);
  const isLate = isTrouble(summary.health) || summary.health === "catchingUp";
  const canAlert =
    summary.health !== "ok" && (group.lifespan !== undefined || group.isDeclaredService);
  if (!canAlert || !(isLate || isUnreadable || failsBeforeCommit(polled))) {
    group.outage = undefined;
    return;
  }

  const outage = (group.outage ??= newOutage(summary, nowMs));
  advanceTimer(outage, polled);
  outage.unreadableSinceMs = isUnreadable ? (outage.unreadableSinceMs ?? nowMs) : undefined;

  const isCrashLoop = keepsRestarting(outage, polled);
  const problems = problemsOf(outage, polled, isCrashLoop);
  if (problems.length === 0) pauseTimer(outage, polled);
  else scheduleAlert(outage, problems.reduce(combine), { isCrashLoop, nowMs });
}

/** Counts the time since the previous poll, and tracks the lowest backlog. */
function advanceTimer(outage: Outage, { summary, nowMs, intervalMs }: PolledGroup): void {
  const elapsedMs = Math.max(0, nowMs - outage.updatedMs);
  outage.updatedMs = nowMs;
  if (elapsedMs > UNOBSERVED_MS_MAX + intervalMs) outage.pending = undefined;
  if (outage.pending !== undefined) outage.lateMs += elapsedMs;
  if (outage.pending?.isStopped) outage.stoppedMs += elapsedMs;

  if (summary.unread === null || summary.unread >= outage.lowestUnread) return;
  outage.lowestUnread = summary.unread;
  outage.improvedMs = nowMs;
}

function hasUnreadable(group: GroupState, positions: readonly Position[]): boolean {
  if (!group.hasFetchedOffsets || group.offsetsLog?.hasFewInSync) return true;
  return positions.some(({ log }) => log.isUnreadable);
}

/** Whether a group without commits has records to read, and keeps restarting or has given up. */
function failsBeforeCommit({ group, positions, nowMs }: PolledGroup): boolean {
  if (group.hasCommitted || !positions.some(({ log }) => log.endOffset! > log.startOffset))
    return false;
  const isAbandoned = group.outage?.alertedAs !== undefined && !group.hasMembers;
  return isAbandoned || crashLoopStarts(group, 0, nowMs) > 0;
}

/** Whether a record has waited through several starts, while the backlog reached no new low. */
function keepsRestarting({ improvedMs }: Outage, polled: PolledGroup): boolean {
  const { group, summary, nowMs } = polled;
  if (summary.waitingMs === null) return failsBeforeCommit(polled);
  return crashLoopStarts(group, Math.max(improvedMs, nowMs - summary.waitingMs), nowMs) > 0;
}

/** Returns the problems that run the timer. A job that is between two runs has none. */
function problemsOf(outage: Outage, polled: PolledGroup, isCrashLoop: boolean): Problem[] {
  const { group, positions, nowMs } = polled;
  const shouldRun =
    isCrashLoop || group.isService || leftWhileStuck(polled) || outage.alertedAs !== undefined;
  const problems = positions.flatMap((each) => problemOf(each, polled, shouldRun) ?? []);
  if (catchesUpSlowly(polled)) problems.push(SLOW_CATCH_UP);

  const hasUnknownLag = isBlockedByBrokers(outage, polled) || failsBeforeCommit(polled);
  const isAbandoned =
    !group.isDeclaredService && nowMs - group.lifespan!.untilMs >= ABANDONED_AFTER_MS;
  return hasUnknownLag && !isAbandoned ? [...problems, UNKNOWN_LAG] : problems;
}

/** Whether a group needs too long to catch up. A new group's backfill may take any time. */
function catchesUpSlowly({ group, summary }: PolledGroup): boolean {
  if (!group.lifespan?.hasKeptUp && !group.isDeclaredService) return false;
  return summary.health === "catchingUp" && summary.caughtUpInMs! > CATCH_UP_MS_MAX;
}

/** Whether the last member made no progress before it left, unlike a job that has finished. */
function leftWhileStuck({ group, positions, summary, nowMs }: PolledGroup): boolean {
  const { fromMs, untilMs } = group.lifespan!;
  const stuckSinceMs = positions.reduce(
    (latest, { advancedMs }) => Math.max(latest, advancedMs),
    Math.max(fromMs, group.startsMs.at(-1) ?? 0, nowMs - (summary.waitingMs ?? 0)),
  );
  return !group.hasMembers && untilMs - stuckSinceMs >= EVICTION_MS_MIN;
}

/** Whether the brokers keep a group from reading. That may itself have stopped the group. */
function isBlockedByBrokers(
  { unreadableSinceMs }: Outage,
  { group, positions, nowMs }: PolledGroup,
): boolean {
  if (unreadableSinceMs === undefined) return false;

  const needed = positions.filter((each) => !isUnsubscribed(each, group, nowMs));
  const wasRunning = group.hasMembers || wasActiveAt(group, unreadableSinceMs);
  return hasUnreadable(group, needed) && (wasRunning || group.isService);
}

function problemOf(
  position: Position,
  { group, nowMs }: PolledGroup,
  shouldRun: boolean,
): Problem | undefined {
  const { health, waitingMs, firstLossInMs } = position.found;
  if (!isTrouble(health)) return undefined;

  const stall = stallOf(position, group, nowMs);
  const hasLostRecords = lostRecordsOf(position) > 0 && !isUnsubscribed(position, group, nowMs);
  if (shouldRun || isBeingRead(position, group, stall) || isMissedByGroup(position, group, nowMs))
    return { health, isStopped: stall !== undefined, hasLostRecords };

  // A job between two runs counts only once its records have used up half of their retention.
  const isLossNear = health === "losing" && firstLossInMs! <= waitingMs!;
  return isLossNear ? { health, isStopped: false, hasLostRecords } : undefined;
}

/** Whether the group is running, and the partition is part of this run. */
function isBeingRead(
  { advancedMs }: Position,
  group: GroupState,
  stall: "down" | "stalled" | undefined,
): boolean {
  if (stall === undefined) return group.hasMembers || group.isManual;
  return stall === "stalled" || (group.hasMembers && advancedMs >= group.lifespan!.fromMs);
}

function combine(a: Problem, b: Problem): Problem {
  return {
    health: worseOutageHealth(a.health, b.health),
    isStopped: a.isStopped || b.isStopped,
    hasLostRecords: a.hasLostRecords || b.hasLostRecords,
  };
}

/** Pauses the timer. It restarts from zero for a job's next run, and after a net gain. */
function pauseTimer(outage: Outage, { group, summary, nowMs }: PolledGroup): void {
  outage.pending = undefined;
  if (summary.health === "catchingUp" && outage.improvedMs < nowMs) return;

  outage.lateMs = outage.stoppedMs = 0;
  if (outage.alertedAs === undefined) outage.sinceMs = nowMs;

  // The runs of a frequent job must not add up to an hour, or each pause would then alert.
  const { lifespan } = group;
  if (lifespan !== undefined && nowMs - lifespan.untilMs > STOPPED_MS_MAX && !group.isService)
    group.lifespan = { ...lifespan, fromMs: lifespan.untilMs };
}

/** Sets the time of the first alert, or of the next one if the health state has become worse. */
function scheduleAlert(
  outage: Outage,
  problem: Problem,
  { isCrashLoop, nowMs }: { isCrashLoop: boolean; nowMs: number },
): void {
  const { health, isStopped, hasLostRecords } = problem;
  const { pending, alertedAs } = outage;
  const healthSinceMs = pending?.health === health ? pending.healthSinceMs : nowMs;

  const firstMs = isCrashLoop ? nowMs : nowMs + timeLeftMs(outage, isStopped);
  const nextMs = healthSinceMs + (isStopped ? STOPPED_MS_MAX : LATE_MS_MAX);
  const dueMs = hasLostRecords ? nowMs : alertedAs === undefined ? firstMs : nextMs;

  outage.pending = { ...problem, healthSinceMs, dueMs };
  if (dueMs <= nowMs) outage.alertedAs = worseOutageHealth(alertedAs ?? health, health);
}

function timeLeftMs({ lateMs, stoppedMs }: Outage, isStopped: boolean): number {
  return Math.min(LATE_MS_MAX - lateMs, isStopped ? STOPPED_MS_MAX - stoppedMs : Infinity);
}
