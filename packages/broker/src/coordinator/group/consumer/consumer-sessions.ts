import type { GroupContext, GroupStep } from "../group-step.ts";
import { timerKeys } from "../group-timer.ts";
import type { ConsumerGroup } from "./consumer-group.ts";
import type { ConsumerMember } from "./consumer-member.ts";

/** Renews a member's session. A classic member uses its own session timeout. */
export function renewConsumerSession(
  { state, step }: GroupContext,
  groupId: string,
  member: ConsumerMember,
): void {
  const { memberId, classic } = member;
  const { sessionTimeoutMs } = classic ?? state.consumerGroupConfig(groupId);
  const event = { kind: "session", groupId, memberId } as const;
  step.armTimer(timerKeys.session(groupId, memberId), sessionTimeoutMs, event);
}

/** Starts the rebalance timeout of a member that must revoke partitions, or else cancels it. */
export function armRevocationTimeout(
  step: GroupStep,
  groupId: string,
  { memberId, memberEpoch, state, rebalanceTimeoutMs, classic }: ConsumerMember,
): void {
  const key = timerKeys.revocation(groupId, memberId);
  // Classic members have join and sync timeouts instead.
  if (state !== "UNREVOKED_PARTITIONS" || classic !== null) return step.cancelTimer(key);
  step.armTimer(key, rebalanceTimeoutMs, { kind: "revocation", groupId, memberId, memberEpoch });
}

/** Starts the rebalance timeout for a classic member to rejoin, unless it is already running. */
export function armRejoinTimeout(
  step: GroupStep,
  { groupId, rejoinRequested }: ConsumerGroup,
  { memberId, rebalanceTimeoutMs }: ConsumerMember,
): void {
  if (rejoinRequested.has(memberId)) return;
  rejoinRequested.add(memberId);
  const event = { kind: "member-join", groupId, memberId } as const;
  step.armTimer(timerKeys.memberJoin(groupId, memberId), rebalanceTimeoutMs, event);
}

export function cancelRejoinTimeout(
  step: GroupStep,
  { groupId, rejoinRequested }: ConsumerGroup,
  memberId: string,
): void {
  rejoinRequested.delete(memberId);
  step.cancelTimer(timerKeys.memberJoin(groupId, memberId));
}

/** Starts the timeout within which a classic member that has joined must send SyncGroup. */
export function armSyncTimeout(
  step: GroupStep,
  { groupId }: ConsumerGroup,
  { memberId, rebalanceTimeoutMs }: ConsumerMember,
): void {
  const event = { kind: "member-sync", groupId, memberId } as const;
  step.armTimer(timerKeys.memberSync(groupId, memberId), rebalanceTimeoutMs, event);
}

export function cancelSyncTimeout(
  step: GroupStep,
  { groupId }: ConsumerGroup,
  memberId: string,
): void {
  step.cancelTimer(timerKeys.memberSync(groupId, memberId));
}

/** Cancels all timers of a member that has left. */
export function endConsumerSession(step: GroupStep, group: ConsumerGroup, memberId: string): void {
  const { groupId } = group;
  step.cancelTimer(timerKeys.session(groupId, memberId));
  step.cancelTimer(timerKeys.revocation(groupId, memberId));
  cancelRejoinTimeout(step, group, memberId);
  cancelSyncTimeout(step, group, memberId);
}
