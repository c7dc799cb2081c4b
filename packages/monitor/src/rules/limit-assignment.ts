import type { GroupState } from "../state/group-state.ts";
import { newLimitTimers } from "../state/limit-timers.ts";
import type { Position } from "../state/position.ts";
import type { EvaluationContext } from "./evaluation-context.ts";
import { isAbandoned, lostRecordsOf } from "./health.ts";
import { CONSOLE_CLIENT_IDS } from "./track-lifespan.ts";

/** Kafka's console consumer generates such a group id. */
const CONSOLE_GROUP_ID = /^console-consumer-\d+$/;

/** Returns the limit of a matching pattern, or the default limit if the group already has it. */
export function knownLimitMs(
  { groupId, limitTimers }: GroupState,
  { alertLimits }: EvaluationContext,
): number | undefined {
  const keptMs = limitTimers?.keepsDefault ? alertLimits?.defaultMs : undefined;
  return alertLimits?.patternMs(groupId) ?? keptMs;
}

/**
 * Gives a group without a known limit the default one, if it qualifies. Then creates or removes the
 * group's timers. The positions must be measured.
 */
export function assignLimit(
  group: GroupState,
  positions: readonly Position[],
  { alertLimits, nowMs }: EvaluationContext,
): void {
  const measured = positions.filter(({ found }) => found.unread !== null);
  const defaultMs = alertLimits?.defaultMs;
  const getsDefault =
    group.alertAfterMs === undefined &&
    defaultMs !== undefined &&
    !isExempt(group, measured, nowMs);
  if (getsDefault) group.alertAfterMs = defaultMs;

  if (group.alertAfterMs === undefined) {
    group.limitTimers = undefined;
    return;
  }

  group.limitTimers ??= newLimitTimers();
  // A group whose offsets are unavailable may yet turn out to be abandoned.
  if (getsDefault && measured.length > 0) group.limitTimers.keepsDefault = true;
}

function isExempt(group: GroupState, measured: readonly Position[], nowMs: number): boolean {
  if (!group.hasCommitted || isConsoleConsumer(group)) return true;
  if (group.lifespan === undefined && hasOnlyLostRecords(measured)) return true;

  return !group.hasMembers && measured.some((each) => isAbandoned(each, group, nowMs));
}

function isConsoleConsumer(group: GroupState): boolean {
  const { groupId, lifespan, hasMembers, isService, lastClientId = "" } = group;
  if (lifespan?.kind === "consoleConsumer" || CONSOLE_GROUP_ID.test(groupId)) return true;

  // No poll sees the member of a short run.
  return !hasMembers && !isService && CONSOLE_CLIENT_IDS.has(lastClientId);
}

/** Deleted records have no timestamp that could show how long the group has been down. */
function hasOnlyLostRecords(measured: readonly Position[]): boolean {
  return (
    measured.some((each) => lostRecordsOf(each) > 0) &&
    measured.every(({ found }) => found.unread === 0)
  );
}
