import type { ApiError } from "@naru/protocol";
import type { GroupStep } from "../group-step.ts";
import {
  currentRecord,
  memberRecord,
  memberTombstones,
  targetRecord,
} from "./consumer-group-records.ts";
import type { ConsumerGroup } from "./consumer-group.ts";
import { STATIC_LEAVE_EPOCH, newConsumerMember, type ConsumerMember } from "./consumer-member.ts";
import { endConsumerSession } from "./consumer-sessions.ts";

/** The member that sends a request. */
export interface FoundMember {
  readonly member: ConsumerMember;
  /** The static member that it replaces, most often under another member id; else undefined. */
  readonly replaces: ConsumerMember | undefined;
}

/**
 * A member joins with an instance id (KIP-345). If a static member with that id has left for a
 * while, or uses the classic protocol, the new one replaces it and takes over its partitions. If
 * that member is still there, the new one is refused.
 */
export function joinAsStaticMember(
  group: ConsumerGroup,
  instanceId: string,
  memberId: string,
): FoundMember | ApiError {
  const present = group.staticMember(instanceId);
  if (present === undefined) {
    const member = group.members.get(memberId) ?? newConsumerMember(memberId);
    return { member, replaces: undefined };
  }
  if (present.memberEpoch !== STATIC_LEAVE_EPOCH && present.classic === null) {
    return {
      error: "UNRELEASED_INSTANCE_ID",
      message:
        `Static member ${memberId} with instance id ${instanceId} cannot join the group ` +
        `because the instance id is owned by ${present.memberId} member.`,
    };
  }
  return replacementOf(present, memberId);
}

/**
 * The same for a member that joins by the classic protocol. That protocol has no way to leave for a
 * while, so the new member always replaces the one that is there.
 */
export function joinAsClassicStaticMember(
  group: ConsumerGroup,
  instanceId: string,
  memberId: string,
): FoundMember {
  const present = group.staticMember(instanceId);
  return present === undefined
    ? { member: newConsumerMember(memberId), replaces: undefined }
    : replacementOf(present, memberId);
}

function replacementOf(replaced: ConsumerMember, memberId: string): FoundMember {
  const member = { ...replaced, memberId, memberEpoch: 0, previousMemberEpoch: 0 };
  return { member, replaces: replaced };
}

/**
 * Writes the new member in place of the one that it replaces, if any, with the same target and
 * current assignment. The group keeps its epoch, so the other members notice nothing.
 */
export function replaceStaticMember(
  step: GroupStep,
  group: ConsumerGroup,
  { member, replaces: replaced }: FoundMember,
): void {
  if (replaced === undefined) return;
  const { groupId, targets } = group;
  const target = targets.get(replaced.memberId) ?? new Map();
  for (const record of memberTombstones(groupId, replaced.memberId)) step.write(record);
  endConsumerSession(step, group, replaced.memberId);
  step.write(memberRecord(groupId, member));
  step.write(targetRecord(groupId, member.memberId, target));
  step.write(currentRecord(groupId, member));
  step.note(`group ${groupId}: static member ${member.instanceId} rejoined as ${member.memberId}.`);
}
