/**
 * The alert rule for a group with a limit. It alerts when a record has waited for the limit, a
 * partition or the coordinator has been unreadable for too long, or unread records were deleted.
 * Whether the group is running, and what it did before, makes no difference.
 */
import { isTrouble, type GroupSummary, type OutageHealth } from "../findings.ts";
import type { GroupState } from "../state/group-state.ts";
import { newOutage, worseOutageHealth } from "../state/outage.ts";
import type { Position } from "../state/position.ts";
import { MINUTE_MS } from "../time-units.ts";
import type { EvaluationContext } from "./evaluation-context.ts";
import { isUnsubscribed, lostRecordsOf } from "./health.ts";
import { updateBacklogs, waitMsOf, type LimitContext } from "./limit-waits.ts";

const UNREADABLE_MS_MAX = 5 * MINUTE_MS;
/** The key of the coordinator's timer. A partition name always ends with a number. */
const COORDINATOR = "coordinator";

/**
 * Updates the timers of a group with a limit, and returns its longest wait. Raises the waiting
 * times of its measured positions, whose estimates can be too low after a restart.
 */
export function updateLimitTimers(
  group: GroupState,
  positions: readonly Position[],
  polled: EvaluationContext,
): number | undefined {
  const context: LimitContext = {
    ...polled,
    limitMs: group.alertAfterMs!,
    timers: group.limitTimers!,
    hasMembers: group.hasMembers,
    isFiring: group.outage?.alertedAs !== undefined,
  };
  updateBacklogs(group, positions, context);
  updateUnreadable(group, positions, context);
  // The group may still be committing, so its last known offsets do not show a wait.
  if (group.isDenied) return undefined;

  let longestMs: number | undefined;
  for (const position of positions) {
    const waitMs = position.consumedOffset === null ? undefined : waitMsOf(position, context);
    if (waitMs === undefined) continue;

    const { found } = position;
    if (found.waitingMs !== null) found.waitingMs = Math.max(found.waitingMs, waitMs);
    longestMs = Math.max(longestMs ?? 0, waitMs);
  }
  return longestMs;
}

function updateUnreadable(
  group: GroupState,
  positions: readonly Position[],
  { timers, nowMs }: LimitContext,
): void {
  const names = positions
    .filter((each) => each.log.isUnreadable && !isUnsubscribed(each, group, nowMs))
    .map(({ log }) => log.name);
  const isOffline = !group.hasFetchedOffsets && !group.isDenied;
  if (isOffline || group.offsetsLog?.hasFewInSync) names.push(COORDINATOR);

  const previous = timers.unreadableSinceMs;
  timers.unreadableSinceMs = Object.fromEntries(
    names.map((name) => [name, previous[name] ?? nowMs]),
  );
}

interface PolledGroup {
  readonly group: GroupState;
  readonly positions: readonly Position[];
  readonly summary: GroupSummary;
  /** The result of `updateLimitTimers`. */
  readonly waitMs: number | undefined;
  readonly nowMs: number;
}

/** Starts, advances or ends the outage of a group with a limit. */
export function updateLimitOutage(polled: PolledGroup): void {
  const { group, positions, summary, waitMs = 0, nowMs } = polled;
  const timers = group.limitTimers!;
  const hasLostRecords =
    group.hasFetchedOffsets && positions.some((each) => lostRecordsOf(each) > 0);
  timers.dueMs = hasLostRecords ? nowMs : dueMsOf(polled);

  if ((timers.dueMs ?? Infinity) > nowMs) {
    if (group.outage?.alertedAs === undefined || hasRecovered(polled)) group.outage = undefined;
    else group.outage.pending = undefined;
    return;
  }

  timers.exceededMs = nowMs;
  if (waitMs >= group.alertAfterMs!) timers.waitExceededMs = nowMs;
  const health = outageHealthOf(summary);
  const outage = (group.outage ??= newOutage(summary, nowMs));
  outage.updatedMs = nowMs;
  outage.alertedAs = worseOutageHealth(outage.alertedAs ?? health, health);
  outage.pending = { health, hasLostRecords, isStopped: false, healthSinceMs: nowMs, dueMs: nowMs };
}

function dueMsOf({ group, waitMs, nowMs }: PolledGroup): number | undefined {
  const limitMs = group.alertAfterMs!;
  const dueMs = Object.values(group.limitTimers!.unreadableSinceMs).reduce(
    (earliest, sinceMs) => Math.min(earliest, sinceMs + Math.min(limitMs, UNREADABLE_MS_MAX)),
    waitMs === undefined ? Infinity : nowMs + limitMs - waitMs,
  );
  return dueMs === Infinity ? undefined : dueMs;
}

/** A wait that has fallen just below the limit must stay there, so that the alert does not flap. */
function hasRecovered({ group, waitMs = 0, nowMs }: PolledGroup): boolean {
  const limitMs = group.alertAfterMs!;
  const { unreadableSinceMs, exceededMs, waitExceededMs = -Infinity } = group.limitTimers!;
  if (group.isDenied || Object.keys(unreadableSinceMs).length > 0) return false;
  if (waitMs > limitMs / 2 && nowMs - waitExceededMs < limitMs) return false;

  return nowMs - exceededMs >= Math.min(limitMs, MINUTE_MS);
}

function outageHealthOf({ health }: GroupSummary): OutageHealth {
  if (isTrouble(health)) return health;
  return health === "catchingUp" ? "behind" : "unknown";
}
