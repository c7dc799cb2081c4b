import type { ApiError } from "@naru/protocol";
import type { GroupStep } from "../group-step.ts";
import {
  currentAssignmentRecord,
  memberRecord,
  memberTombstones,
  targetAssignmentRecord,
} from "./consumer-group-records.ts";
import type { ConsumerGroup } from "./consumer-group.ts";
import { STATIC_LEAVE_EPOCH, newConsumerMember, type ConsumerMember } from "./consumer-member.ts";
import { endConsumerSession } from "./consumer-sessions.ts";

/** The member that sent a request. */
export interface FoundMember {
  readonly member: ConsumerMember;
  /** The static member that it replaces, if any. That one usually has a different member id. */
  readonly replaces: ConsumerMember | undefined;
}

/**
 * Resolves a join with an instance id (KIP-345). If the existing member with that id has left
 * temporarily or uses the classic protocol, the new member replaces it and takes over its
 * partitions. If it is still active, the join is rejected.
 */
export function joinAsStaticMember(
  group: ConsumerGroup,
  instanceId: string,
  memberId: string,
): FoundMember | ApiError {
  const existing = group.staticMember(instanceId);
  if (existing === undefined) {
    const member = group.members.get(memberId) ?? newConsumerMember(memberId);
    return { member, replaces: undefined };
  }

  if (existing.memberEpoch !== STATIC_LEAVE_EPOCH && existing.classic === null) {
    return {
      error: "UNRELEASED_INSTANCE_ID",
      message:
        `Static member ${memberId} with instance id ${instanceId} cannot join the group ` +
        `because the instance id is owned by ${existing.memberId} member.`,
    };
  }
  return replacementOf(existing, memberId);
}

/**
 * Resolves a classic join with an instance id. The classic protocol has no temporary leave, so the
 * new member always replaces the existing one.
 */
export function joinAsClassicStaticMember(
  group: ConsumerGroup,
  instanceId: string,
  memberId: string,
): FoundMember {
  const existing = group.staticMember(instanceId);
  return existing === undefined
    ? { member: newConsumerMember(memberId), replaces: undefined }
    : replacementOf(existing, memberId);
}

function replacementOf(replaced: ConsumerMember, memberId: string): FoundMember {
  const member = { ...replaced, memberId, memberEpoch: 0, previousMemberEpoch: 0 };
  return { member, replaces: replaced };
}

/**
 * Writes the records that replace a static member, if there is one to replace. The new member
 * inherits the target and current assignments. The group epoch is unchanged, so no rebalance
 * occurs.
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
  step.write(targetAssignmentRecord(groupId, member.memberId, target));
  step.write(currentAssignmentRecord(groupId, member));
  step.logInfo(
    `group ${groupId}: static member ${member.instanceId} rejoined as ${member.memberId}.`,
  );
}
