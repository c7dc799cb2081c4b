import { codeOf, type ErrorName, type ApiError } from "@naru/protocol";
import type {
  ConsumerGroupHeartbeatRequest,
  ConsumerGroupHeartbeatResponseDraft,
} from "@naru/protocol/messages/consumer-group-heartbeat";
import type { LeavingMember } from "../classic/leave-classic-group.ts";
import { canDowngrade, convertToClassicGroup } from "../conversion/downgrade.ts";
import type { GroupContext, GroupStep } from "../group-step.ts";
import {
  currentAssignmentRecord,
  memberTombstones,
  patternTombstone,
} from "./consumer-group-records.ts";
import type { ConsumerGroup } from "./consumer-group.ts";
import { STATIC_LEAVE_EPOCH, patternOf, type ConsumerMember } from "./consumer-member.ts";
import { endConsumerSession } from "./consumer-sessions.ts";
import { findConsumerGroup, memberById, memberByInstance } from "./find-member.ts";
import { refreshGroupEpoch } from "./group-epoch.ts";
import { noPartitions, withEpoch } from "./owned-partitions.ts";

/** Handles a leave heartbeat. Epoch -1 leaves permanently, and -2 leaves temporarily. */
export function leaveHeartbeat(
  context: GroupContext,
  request: ConsumerGroupHeartbeatRequest,
): ConsumerGroupHeartbeatResponseDraft | ApiError {
  const { groupId, instanceId, memberId, memberEpoch } = request;
  const group = findConsumerGroup(context.state, groupId);
  if ("error" in group) return group;

  const member =
    instanceId === null
      ? memberById(group, memberId)
      : memberByInstance(group, instanceId, memberId);
  if ("error" in member) return member;

  if (memberEpoch === STATIC_LEAVE_EPOCH) leaveTemporarily(context.step, group, member);
  else removeConsumerMembers(context, group, [member]);
  return {
    throttleTimeMs: 0,
    errorCode: codeOf("NONE"),
    memberId: member.memberId,
    memberEpoch,
    heartbeatIntervalMs: 0,
  };
}

/**
 * Marks a static member as temporarily absent. It keeps its partitions and its session timer keeps
 * running, so it is removed if it does not return in time.
 */
function leaveTemporarily(step: GroupStep, group: ConsumerGroup, member: ConsumerMember): void {
  const departed: ConsumerMember = {
    ...member,
    memberEpoch: STATIC_LEAVE_EPOCH,
    assigned: withEpoch(member.assigned, 0),
    pendingRevocation: noPartitions,
  };
  step.write(currentAssignmentRecord(group.groupId, departed));
}

/**
 * Handles LeaveGroup for a consumer group, which admin clients send to remove members. Returns one
 * error name per member.
 */
export function leaveConsumerGroup(
  context: GroupContext,
  group: ConsumerGroup,
  leavers: readonly LeavingMember[],
): ErrorName[] {
  const found = leavers.map((leaver) => findLeaver(group, leaver));
  const members = found.flatMap((member) => ("error" in member ? [] : [member]));
  removeConsumerMembers(context, group, [...new Set(members)]);
  return found.map((member) => ("error" in member ? member.error : "NONE"));
}

function findLeaver(
  group: ConsumerGroup,
  { memberId, groupInstanceId }: LeavingMember,
): ConsumerMember | ApiError {
  if (groupInstanceId === null) return memberById(group, memberId);
  if (memberId !== "") return memberByInstance(group, groupInstanceId, memberId);
  const message = `Instance id ${groupInstanceId} is unknown.`;
  return group.staticMember(groupInstanceId) ?? { error: "UNKNOWN_MEMBER_ID", message };
}

/**
 * Removes members and bumps the group epoch. Downgrades the group to a classic group if all
 * remaining members use the classic protocol.
 */
export function removeConsumerMembers(
  context: GroupContext,
  group: ConsumerGroup,
  members: readonly ConsumerMember[],
): void {
  const { state, step } = context;
  const { groupId } = group;
  if (members.length === 0) return;
  if (canDowngrade(state, group, { leavingMembers: members, joiningCount: 0 })) {
    const generationId = group.groupEpoch;
    const reason = "its last member of the consumer protocol has left";
    convertToClassicGroup(context, group, { leavingMembers: members, generationId, reason });
    return;
  }

  for (const { memberId } of members) {
    for (const record of memberTombstones(groupId, memberId)) step.write(record);
    endConsumerSession(step, group, memberId);
  }
  removeUnusedPatterns(step, group, members);

  const reason = `${members.map(({ memberId }) => memberId).join(", ")} left`;
  refreshGroupEpoch(context, group, { hasChanged: true, reason });
}

/** Deletes the resolved topics of patterns that only the removed members subscribed to. */
function removeUnusedPatterns(
  step: GroupStep,
  { groupId, patterns }: ConsumerGroup,
  members: readonly ConsumerMember[],
): void {
  for (const pattern of new Set(members.map(patternOf))) {
    if (pattern !== undefined && patterns.of(pattern) === 0) {
      step.write(patternTombstone(groupId, pattern));
    }
  }
}
