import type { ErrorName } from "@naru/protocol";
import type { HeartbeatRequest } from "@naru/protocol/messages/heartbeat";
import type { ConsumerGroup } from "../consumer/consumer-group.ts";
import type { ConsumerMember } from "../consumer/consumer-member.ts";
import { renewConsumerSession, armRejoinTimeout } from "../consumer/consumer-sessions.ts";
import type { GroupContext } from "../group-step.ts";
import { classicMemberOf } from "./classic-member.ts";

/**
 * Handles a Heartbeat from a classic member of a consumer group. Returns REBALANCE_IN_PROGRESS if
 * the member must rejoin.
 */
export function heartbeatInConsumerGroup(
  context: GroupContext,
  group: ConsumerGroup,
  request: HeartbeatRequest,
): ErrorName {
  const { step } = context;
  const member = classicMemberOf(group, request);
  if ("error" in member) return member.error;
  renewConsumerSession(context, group.groupId, member);
  if (!mustRejoin(group, member)) return "NONE";
  armRejoinTimeout(step, group, member);
  return "REBALANCE_IN_PROGRESS";
}

/**
 * Returns whether the member must rejoin: to get a newer assignment, to revoke partitions, or to
 * receive partitions that are now free.
 */
function mustRejoin(group: ConsumerGroup, member: ConsumerMember): boolean {
  if (member.memberEpoch < group.assignmentEpoch) return true;
  if (member.state === "UNREVOKED_PARTITIONS") return true;
  return member.state === "UNRELEASED_PARTITIONS" && !isTargetHeld(group, member);
}

/** Returns whether another member still holds a partition of this member's target. */
function isTargetHeld(group: ConsumerGroup, { memberId, assigned }: ConsumerMember): boolean {
  for (const [topicId, partitions] of group.targetOf(memberId)) {
    for (const partition of partitions) {
      const isOwned = assigned.get(topicId)?.has(partition) === true;
      if (!isOwned && group.partitionEpochs.isHeld(topicId, partition)) return true;
    }
  }
  return false;
}
