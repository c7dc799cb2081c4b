import type { ApiError } from "@naru/protocol";
import type { ShareGroupHeartbeatRequest as Request } from "@naru/protocol/messages/share-group-heartbeat";
import { JOIN_EPOCH, LEAVE_EPOCH } from "../consumer/consumer-member.ts";
import type { GroupShardState } from "../group-shard-state.ts";
import { findShareGroup } from "./find-share-group.ts";
import type { ShareMember } from "./share-group.ts";

/** Partition leaders reject longer ids. */
const MEMBER_ID_LENGTH_MAX = 36;

/** Validates the heartbeat fields that do not depend on the group. Returns the error message. */
export function shareHeartbeatProblem(request: Request): string | undefined {
  const { groupId, memberId, memberEpoch, rackId, subscribedTopicNames } = request;
  if (memberId.trim() === "") return "MemberId can't be empty.";
  if (memberId.length > MEMBER_ID_LENGTH_MAX)
    return `MemberId can't be longer than ${MEMBER_ID_LENGTH_MAX} characters.`;
  if (groupId.trim() === "") return "GroupId can't be empty.";
  if (rackId?.trim() === "") return "RackId can't be empty.";
  if (memberEpoch < LEAVE_EPOCH) return "MemberEpoch is invalid.";
  const lacksTopics = memberEpoch === JOIN_EPOCH && (subscribedTopicNames ?? []).length === 0;
  return lacksTopics ? "SubscribedTopicNames must be set in first request." : undefined;
}

/** Returns the error for a sender that is not a current member and cannot become one. */
export function checkShareMember(state: GroupShardState, request: Request): ApiError | undefined {
  const { groupId, memberId, memberEpoch } = request;
  if (memberEpoch === JOIN_EPOCH && !state.groups.has(groupId)) return undefined;
  const group = findShareGroup(state, groupId);
  if ("error" in group) return group;
  const member = group.members.get(memberId);
  if (member !== undefined) return epochError(member, memberEpoch);
  if (memberEpoch !== JOIN_EPOCH) return unknownMember(request);
  const { shareGroupSizeMax } = state.config;
  if (group.members.size < shareGroupSizeMax) return undefined;
  return {
    error: "GROUP_MAX_SIZE_REACHED",
    message: `The share group has reached its maximum of ${shareGroupSizeMax} members (group.share.max.size).`,
  };
}

/** Returns the error for a member that has left or timed out. */
export function unknownMember({
  groupId,
  memberId,
}: Pick<Request, "groupId" | "memberId">): ApiError {
  return {
    error: "UNKNOWN_MEMBER_ID",
    message: `Member ${memberId} is not a member of group ${groupId}.`,
  };
}

/** The previous epoch is accepted, because the last response may have been lost. */
function epochError(member: ShareMember, epoch: number): ApiError | undefined {
  const { memberEpoch, previousMemberEpoch } = member;
  if ([JOIN_EPOCH, LEAVE_EPOCH, memberEpoch, previousMemberEpoch].includes(epoch)) return undefined;
  return {
    error: "FENCED_MEMBER_EPOCH",
    message: `The member sent epoch ${epoch}, but its current epoch is ${memberEpoch}. It must rejoin the share group.`,
  };
}
