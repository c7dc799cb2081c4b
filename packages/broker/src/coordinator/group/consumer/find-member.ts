import type { ApiError } from "@naru/protocol";
import type { GroupShardState } from "../group-shard-state.ts";
import type { PartitionsByTopic } from "./assignor.ts";
import type { ConsumerGroup } from "./consumer-group.ts";
import { JOIN_EPOCH, newConsumerMember, type ConsumerMember } from "./consumer-member.ts";
import type { OwnedPartitions } from "./owned-partitions.ts";
import {
  joinAsClassicStaticMember,
  joinAsStaticMember,
  type FoundMember,
} from "./replace-static-member.ts";

/** The sender of a heartbeat. */
export interface Sender {
  readonly memberId: string;
  readonly instanceId: string | null;
  readonly memberEpoch: number;
  /** The owned partitions that the member reported, or null if the request omits them. */
  readonly reported: PartitionsByTopic | null;
}

/** Finds the member that sends a heartbeat, or creates it when it joins. */
export function findMember(group: ConsumerGroup, sender: Sender): FoundMember | ApiError {
  const { instanceId, memberEpoch } = sender;
  const found =
    instanceId === null
      ? findDynamic(group, sender)
      : memberEpoch === JOIN_EPOCH
        ? joinAsStaticMember(group, instanceId, sender.memberId)
        : findStatic(group, instanceId, sender.memberId);
  if ("error" in found) return found;
  return found.replaces === undefined ? (epochError(found.member, sender) ?? found) : found;
}

/** Returns the consumer group with this id, or GROUP_ID_NOT_FOUND with Kafka's message. */
export function findConsumerGroup(
  { groups }: GroupShardState,
  groupId: string,
): ConsumerGroup | ApiError {
  const group = groups.get(groupId);
  if (group?.type === "consumer") return group;
  const problem = group === undefined ? "not found" : "is not a consumer group";
  return { error: "GROUP_ID_NOT_FOUND", message: `Group ${groupId} ${problem}.` };
}

/** Finds a member by its id. */
export function memberById(group: ConsumerGroup, memberId: string): ConsumerMember | ApiError {
  const { groupId, members } = group;
  const message = `Member ${memberId} is not a member of group ${groupId}.`;
  return members.get(memberId) ?? { error: "UNKNOWN_MEMBER_ID", message };
}

/** Finds a static member. Returns FENCED_INSTANCE_ID if the instance has another member id. */
export function memberByInstance(
  group: ConsumerGroup,
  instanceId: string,
  memberId: string,
): ConsumerMember | ApiError {
  const member = group.staticMember(instanceId);
  if (member === undefined) {
    return { error: "UNKNOWN_MEMBER_ID", message: `Instance id ${instanceId} is unknown.` };
  }
  if (member.memberId === memberId) return member;
  return {
    error: "FENCED_INSTANCE_ID",
    message:
      `Static member ${memberId} with instance id ${instanceId} ` +
      `was fenced by member ${member.memberId}.`,
  };
}

/** Finds or creates the classic member that sent a JoinGroup. `isNew` means it sent no id. */
export function findClassicMember(
  group: ConsumerGroup,
  sender: {
    readonly memberId: string;
    readonly instanceId: string | null;
    readonly isNew: boolean;
  },
): FoundMember | ApiError {
  const { memberId, instanceId, isNew } = sender;
  if (instanceId !== null) {
    return isNew
      ? joinAsClassicStaticMember(group, instanceId, memberId)
      : findStatic(group, instanceId, memberId);
  }
  const member = group.members.get(memberId) ?? newConsumerMember(memberId);
  return { member, replaces: undefined };
}

function findDynamic(
  group: ConsumerGroup,
  { memberId, memberEpoch }: Sender,
): FoundMember | ApiError {
  const found = memberById(group, memberId);
  if (!("error" in found)) return { member: found, replaces: undefined };
  if (memberEpoch !== JOIN_EPOCH) return found;
  return { member: newConsumerMember(memberId), replaces: undefined };
}

function findStatic(
  group: ConsumerGroup,
  instanceId: string,
  memberId: string,
): FoundMember | ApiError {
  const member = memberByInstance(group, instanceId, memberId);
  return "error" in member ? member : { member, replaces: undefined };
}

/**
 * Validates the member epoch. The previous epoch is accepted if the member may have missed the last
 * response.
 */
function epochError(
  member: ConsumerMember,
  { memberEpoch, reported }: Sender,
): ApiError | undefined {
  if (member.state === "UNKNOWN" && reported?.size !== 0) {
    return {
      error: "FENCED_MEMBER_EPOCH",
      message:
        "The consumer group member is in a unknown state. " +
        "The member must abandon all its partitions and rejoin.",
    };
  }

  if (memberEpoch === JOIN_EPOCH || memberEpoch === member.memberEpoch) return undefined;
  const missedLastResponse =
    memberEpoch < member.memberEpoch &&
    memberEpoch === member.previousMemberEpoch &&
    isSubset(reported, member.assigned);
  if (missedLastResponse) return undefined;

  const comparison = memberEpoch > member.memberEpoch ? "greater" : "smaller";
  return {
    error: "FENCED_MEMBER_EPOCH",
    message:
      `The consumer group member has a ${comparison} member epoch (${memberEpoch}) than the one known ` +
      `by the group coordinator (${member.memberEpoch}). ` +
      "The member must abandon all its partitions and rejoin.",
  };
}

function isSubset(reported: PartitionsByTopic | null, owned: OwnedPartitions): boolean {
  if (reported === null) return false;
  for (const [topicId, partitions] of reported) {
    const epochs = owned.get(topicId);
    if (epochs === undefined) return false;
    for (const partition of partitions) if (!epochs.has(partition)) return false;
  }
  return true;
}
