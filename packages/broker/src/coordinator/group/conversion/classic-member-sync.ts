import { EMPTY_BYTES, type ApiError } from "@naru/protocol";
import type { SyncGroupRequest, SyncGroupResponseDraft } from "@naru/protocol/messages/sync-group";
import type { ConsumerGroup } from "../consumer/consumer-group.ts";
import type { ConsumerMember } from "../consumer/consumer-member.ts";
import {
  renewConsumerSession,
  armRejoinTimeout,
  cancelSyncTimeout,
} from "../consumer/consumer-sessions.ts";
import { withoutEpochs } from "../consumer/owned-partitions.ts";
import type { GroupContext } from "../group-step.ts";
import { classicMemberOf, protocolOf } from "./classic-member.ts";
import { writeAssignment } from "./consumer-protocol.ts";

/** Handles a SyncGroup from a classic member of a consumer group. Returns its assignment. */
export function syncInConsumerGroup(
  context: GroupContext,
  group: ConsumerGroup,
  request: SyncGroupRequest,
): SyncGroupResponseDraft | ApiError {
  const { state, step } = context;
  const member = classicMemberOf(group, request);
  if ("error" in member) return member;

  const { memberId } = member;
  if (isOtherProtocol(member, request)) {
    const message = `Member ${memberId} requested a protocol other than the one selected for it.`;
    return { error: "INCONSISTENT_GROUP_PROTOCOL", message };
  }
  if (group.assignmentEpoch > member.memberEpoch && member.state !== "UNREVOKED_PARTITIONS") {
    armRejoinTimeout(step, group, member);
    const message = `Member ${memberId} must rejoin because there is a newer assignment.`;
    return { error: "REBALANCE_IN_PROGRESS", message };
  }

  cancelSyncTimeout(step, group, memberId);
  renewConsumerSession(context, group.groupId, member);

  const { protocolType, protocolName } = request;
  const { topics } = state;
  const subscription = member.classic?.supportedProtocols[0]?.metadata ?? EMPTY_BYTES;
  const assigned = withoutEpochs(member.assigned);
  const assignment = writeAssignment(assigned, { topics, subscription });
  return { errorCode: 0, protocolType, protocolName, assignment };
}

function isOtherProtocol(
  member: ConsumerMember,
  { protocolType, protocolName }: SyncGroupRequest,
): boolean {
  return (
    (protocolType !== null && protocolType !== "consumer") ||
    (protocolName !== null && protocolName !== protocolOf(member))
  );
}
