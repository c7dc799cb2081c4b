import type { GroupContext } from "../group-step.ts";
import type { GroupTimer } from "../group-timer.ts";
import type { ClassicGroup } from "./classic-group.ts";
import type { ClassicMember } from "./classic-member.ts";
import { removeMember } from "./leave-classic-group.ts";
import {
  completeIfAllJoined,
  completeJoin,
  prepareRebalance,
  extendOrCompleteInitialDelay,
} from "./rebalance.ts";
import { renewSession } from "./sessions.ts";

/** Restarts a group's timers after the coordinator loads it. Each member gets a full session. */
export function resumeClassicGroup(context: GroupContext, group: ClassicGroup): void {
  const { state, step } = context;
  for (const member of group.members.values()) renewSession(step, group, member);
  if (group.members.size > state.config.groupSizeMax) {
    prepareRebalance(context, group, "it is larger than group.max.size");
  } else if (group.isDowngraded && group.state === "Stable") {
    // The record omits the members that left, so no session timeout would free their partitions.
    prepareRebalance(context, group, "it has not rebalanced since its conversion");
  }
}

export function onClassicTimer(
  context: GroupContext,
  group: ClassicGroup,
  timer: GroupTimer,
): void {
  const { step } = context;
  switch (timer.kind) {
    case "session":
      return onSessionTimeout(context, group, timer.memberId);
    case "join":
      return completeJoin(step, group);
    case "initial-join":
      return extendOrCompleteInitialDelay(context, group, timer);
    case "sync":
      if (timer.generationId === group.generationId) onSyncTimeout(context, group);
      return;
    default:
      // The timer was armed when the group was a consumer group.
      return;
  }
}

function onSessionTimeout(context: GroupContext, group: ClassicGroup, memberId: string): void {
  const { step } = context;
  const member = group.members.get(memberId);
  // A member with a pending request cannot send heartbeats, so it does not expire. A new member
  // does, because it has already had the longer NEW_MEMBER_JOIN_TIMEOUT_MS.
  if (member !== undefined && isWaiting(member) && !member.isNew) return;
  if (member === undefined && !group.pendingMembers.has(memberId)) return;
  step.logInfo(`group ${group.groupId}: the session of ${memberId} has expired.`);
  removeMember(step, group, memberId);
  if (group.state === "PreparingRebalance") completeIfAllJoined(step, group);
  else if (member !== undefined && group.state !== "Empty") {
    prepareRebalance(context, group, `the session of ${memberId} expired`);
  }
}

function isWaiting({ awaitingJoin, awaitingSync }: ClassicMember): boolean {
  return awaitingJoin !== undefined || awaitingSync !== undefined;
}

/** Removes members that joined but did not send SyncGroup in time, and starts a rebalance. */
function onSyncTimeout(context: GroupContext, group: ClassicGroup): void {
  const { step } = context;
  if (group.state !== "CompletingRebalance" && group.state !== "Stable") return;
  const missing = [...group.pendingSyncs];
  if (missing.length === 0) return;
  for (const memberId of missing) removeMember(step, group, memberId);
  prepareRebalance(context, group, `${missing.join(", ")} did not sync in time`);
}
