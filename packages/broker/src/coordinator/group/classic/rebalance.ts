import { EMPTY_BYTES, codeOf, type ErrorName } from "@naru/protocol";
import type { JoinGroupResponseDraft } from "@naru/protocol/messages/join-group";
import type { GroupContext, GroupStep } from "../group-step.ts";
import { timerKeys } from "../group-timer.ts";
import { chooseProtocol } from "./choose-protocol.ts";
import { groupRecord } from "./classic-group-record.ts";
import type { ClassicGroup } from "./classic-group.ts";
import { metadataOf, type ClassicMember } from "./classic-member.ts";
import { renewSession, endSession } from "./sessions.ts";

/**
 * Starts a rebalance, or completes the join phase of the current one if all members have joined.
 */
export function rebalanceOrComplete(
  context: GroupContext,
  group: ClassicGroup,
  reason: string,
): void {
  if (group.state !== "PreparingRebalance") prepareRebalance(context, group, reason);
  else completeIfAllJoined(context.step, group);
}

/**
 * Starts a rebalance, in which all members must rejoin. The first rebalance of an empty group is
 * delayed so that more members can join.
 */
export function prepareRebalance(context: GroupContext, group: ClassicGroup, reason: string): void {
  const { config } = context.state;
  const { step } = context;
  const { groupId, state } = group;

  if (state === "CompletingRebalance") failSyncs(step, group, "REBALANCE_IN_PROGRESS");
  cancelSyncTimer(step, group);
  group.transitionTo("PreparingRebalance", step.nowMs);
  step.logInfo(
    `group ${groupId} is rebalancing after generation ${group.generationId}: ${reason}.`,
  );

  if (state === "Empty") {
    group.isInitialRebalance = true;
    group.newMemberAdded = false;
    const delayMs = config.initialRebalanceDelayMs;
    const remainingMs = Math.max(group.rebalanceTimeoutMs - delayMs, 0);
    const event = { kind: "initial-join", groupId, delayMs, remainingMs } as const;
    step.armTimer(timerKeys.join(groupId), delayMs, event);
  } else if (group.allHaveJoined) {
    completeJoin(step, group);
  } else {
    armJoinTimeout(step, group);
  }
}

/**
 * Handles the end of the initial rebalance delay. Extends the delay if a member joined during it
 * and the rebalance timeout allows. Otherwise completes the join phase.
 */
export function extendOrCompleteInitialDelay(
  context: GroupContext,
  group: ClassicGroup,
  { delayMs, remainingMs }: { delayMs: number; remainingMs: number },
): void {
  const { config } = context.state;
  const { step } = context;
  if (!group.newMemberAdded || remainingMs === 0) return completeJoin(step, group);
  group.newMemberAdded = false;
  const nextMs = Math.min(config.initialRebalanceDelayMs, remainingMs);
  step.armTimer(timerKeys.join(group.groupId), nextMs, {
    kind: "initial-join",
    groupId: group.groupId,
    delayMs: nextMs,
    remainingMs: Math.max(remainingMs - delayMs, 0),
  });
}

export function completeIfAllJoined(step: GroupStep, group: ClassicGroup): void {
  if (group.isInitialRebalance || !group.allHaveJoined) return;
  completeJoin(step, group);
}

/**
 * Begins the next generation, when all members have joined or the rebalance timeout has expired.
 * Members that have not joined are removed, except for static members.
 */
export function completeJoin(step: GroupStep, group: ClassicGroup): void {
  const { groupId } = group;
  if (group.state !== "PreparingRebalance") return;

  step.cancelTimer(timerKeys.join(groupId));
  for (const member of group.members.values()) {
    if (member.awaitingJoin !== undefined || member.groupInstanceId !== null) continue;
    group.remove(member.memberId);
    endSession(step, group, member.memberId);
    step.logInfo(
      `group ${groupId}: removing ${member.memberId}, which did not rejoin within the rebalance timeout.`,
    );
  }

  if (group.members.size > 0 && !electJoinedLeader(group)) {
    // Only static members remain and none has rejoined. Wait until one does or their sessions
    // expire.
    armJoinTimeout(step, group);
    return;
  }

  group.generationId += 1;
  if (group.members.size === 0) {
    group.protocolName = null;
    step.write(groupRecord(group, step.nowMs));
    step.logInfo(`group ${groupId} is empty with generation ${group.generationId}.`);
    return;
  }

  group.protocolName = chooseProtocol(group);
  group.transitionTo("CompletingRebalance", step.nowMs);
  group.assertInvariants();

  group.pendingSyncs.clear();
  for (const member of group.members.values()) {
    replyToJoin(step, member, joinResponse(group, member));
    renewSession(step, group, member);
    member.isNew = false;
    group.pendingSyncs.add(member.memberId);
  }

  const { generationId } = group;
  const event = { kind: "sync", groupId, generationId } as const;
  step.armTimer(timerKeys.sync(groupId), group.rebalanceTimeoutMs, event);
}

/**
 * Keeps the leader if it has rejoined, or else elects the oldest member that has. Returns false if
 * no member has rejoined.
 */
function electJoinedLeader(group: ClassicGroup): boolean {
  const leader = group.leaderId === null ? undefined : group.members.get(group.leaderId);
  if (leader?.awaitingJoin !== undefined) return true;
  for (const { memberId, awaitingJoin } of group.members.values()) {
    if (awaitingJoin === undefined) continue;
    group.leaderId = memberId;
    return true;
  }
  return false;
}

/** Returns the JoinGroup response for the current generation. Only the leader gets the members. */
export function joinResponse(group: ClassicGroup, member: ClassicMember): JoinGroupResponseDraft {
  const { generationId, protocolType, protocolName, leaderId } = group;
  return {
    errorCode: 0,
    generationId,
    protocolType,
    protocolName,
    leader: leaderId ?? "",
    skipAssignment: false,
    memberId: member.memberId,
    members: leaderId === member.memberId ? membersFor(group) : [],
  };
}

export function membersFor(group: ClassicGroup): JoinGroupResponseDraft["members"] {
  return Array.from(group.members.values(), (member) => ({
    memberId: member.memberId,
    groupInstanceId: member.groupInstanceId,
    metadata: metadataOf(member, group.protocolName),
  }));
}

export function failedJoin(memberId: string, error: ErrorName): JoinGroupResponseDraft {
  return { errorCode: codeOf(error), memberId, leader: "", protocolName: null, members: [] };
}

export function replyToJoin(
  step: GroupStep,
  member: ClassicMember,
  response: JoinGroupResponseDraft,
): void {
  if (member.awaitingJoin === undefined) return;
  step.reply(member.awaitingJoin, response);
  member.awaitingJoin = undefined;
}

/** Fails all pending SyncGroup requests and clears all assignments. */
export function failSyncs(step: GroupStep, group: ClassicGroup, error: ErrorName): void {
  for (const member of group.members.values()) {
    // DescribeGroups must not show an assignment from the previous generation.
    member.assignment = EMPTY_BYTES;
    if (member.awaitingSync === undefined) continue;
    step.reply(member.awaitingSync, { errorCode: codeOf(error), assignment: EMPTY_BYTES });
    member.awaitingSync = undefined;
    renewSession(step, group, member);
  }
}

export function cancelSyncTimer(step: GroupStep, group: ClassicGroup): void {
  group.pendingSyncs.clear();
  step.cancelTimer(timerKeys.sync(group.groupId));
}

function armJoinTimeout(step: GroupStep, group: ClassicGroup): void {
  const { groupId } = group;
  step.armTimer(timerKeys.join(groupId), group.rebalanceTimeoutMs, { kind: "join", groupId });
}
