import type { GroupRecord } from "../group-step.ts";
import type { PartitionsByTopic } from "./assignor.ts";
import type { ConsumerGroup } from "./consumer-group.ts";
import { memberStateCodes, type ConsumerMember } from "./consumer-member.ts";
import { partitionsToRecord } from "./owned-partitions.ts";
import type { ResolvedPattern } from "./pattern-search.ts";

/** The value version of all consumer group records. */
const VERSION = 0;

/** Record type 5: a member and its subscription. */
export function memberRecord(groupId: string, member: ConsumerMember): GroupRecord {
  return {
    type: "ConsumerGroupMemberMetadata",
    key: { groupId, memberId: member.memberId },
    version: VERSION,
    value: {
      instanceId: member.instanceId,
      rackId: member.rackId,
      clientId: member.clientId,
      clientHost: member.clientHost,
      subscribedTopicNames: member.subscribedTopicNames,
      subscribedTopicRegex: member.subscribedTopicRegex,
      rebalanceTimeoutMs: member.rebalanceTimeoutMs,
      serverAssignor: member.serverAssignor,
      classicMemberMetadata: member.classic,
    },
  };
}

/** Record type 3: the group epoch and the metadata hash of the subscribed topics. */
export function groupEpochRecord(
  groupId: string,
  epoch: number,
  metadataHash: bigint,
): GroupRecord {
  const value = { epoch, metadataHash };
  return { type: "ConsumerGroupMetadata", key: { groupId }, version: VERSION, value };
}

/** Record type 7: the target assignment of a member. */
export function targetAssignmentRecord(
  groupId: string,
  memberId: string,
  target: PartitionsByTopic,
): GroupRecord {
  const topicPartitions = Array.from(target, ([topicId, partitions]) => ({
    topicId,
    partitions: [...partitions].toSorted((a, b) => a - b),
  }));
  return {
    type: "ConsumerGroupTargetAssignmentMember",
    key: { groupId, memberId },
    version: VERSION,
    value: { topicPartitions },
  };
}

/** Record type 6: the group epoch of the target assignment, and when it was computed. */
export function targetEpochRecord(
  groupId: string,
  assignmentEpoch: number,
  assignmentTimestamp: number,
): GroupRecord {
  return {
    type: "ConsumerGroupTargetAssignmentMetadata",
    key: { groupId },
    version: VERSION,
    value: { assignmentEpoch, assignmentTimestamp },
  };
}

/** Record type 8: the current assignment of a member, and the partitions that it must revoke. */
export function currentAssignmentRecord(groupId: string, member: ConsumerMember): GroupRecord {
  return {
    type: "ConsumerGroupCurrentMemberAssignment",
    key: { groupId, memberId: member.memberId },
    version: VERSION,
    value: {
      memberEpoch: member.memberEpoch,
      previousMemberEpoch: member.previousMemberEpoch,
      state: memberStateCodes[member.state],
      assignedPartitions: partitionsToRecord(member.assigned),
      partitionsPendingRevocation: partitionsToRecord(member.pendingRevocation),
    },
  };
}

/** Record type 16: the topics that a regular expression matches. */
export function patternRecord(
  groupId: string,
  pattern: string,
  { topics, version, timestampMs }: ResolvedPattern,
): GroupRecord {
  return {
    type: "ConsumerGroupRegularExpression",
    key: { groupId, regularExpression: pattern },
    version: VERSION,
    value: { topics, version, timestamp: timestampMs },
  };
}

export function patternTombstone(groupId: string, pattern: string): GroupRecord {
  const key = { groupId, regularExpression: pattern };
  return { type: "ConsumerGroupRegularExpression", key, version: null, value: null };
}

/** Deletes the record of type 4, which Kafka wrote before 4.1. */
export function partitionMetadataTombstone(groupId: string): GroupRecord {
  const key = { groupId };
  return { type: "ConsumerGroupPartitionMetadata", key, version: null, value: null };
}

/** Deletes a member: its current assignment, its target assignment, and then the member itself. */
export function memberTombstones(groupId: string, memberId: string): GroupRecord[] {
  return [
    currentAssignmentTombstone(groupId, memberId),
    targetAssignmentTombstone(groupId, memberId),
    metadataTombstone(groupId, memberId),
  ];
}

/** Returns the tombstones that delete a group, ordered by record type as in Kafka. */
export function consumerGroupTombstones(group: ConsumerGroup): GroupRecord[] {
  const { groupId, members, resolvedPatterns } = group;
  const memberIds = [...members.keys()];
  const key = { groupId };
  return [
    ...memberIds.map((memberId) => currentAssignmentTombstone(groupId, memberId)),
    ...memberIds.map((memberId) => targetAssignmentTombstone(groupId, memberId)),
    { type: "ConsumerGroupTargetAssignmentMetadata", key, version: null, value: null },
    ...memberIds.map((memberId) => metadataTombstone(groupId, memberId)),
    ...Array.from(resolvedPatterns.keys(), (pattern) => patternTombstone(groupId, pattern)),
    partitionMetadataTombstone(groupId),
    { type: "ConsumerGroupMetadata", key, version: null, value: null },
  ];
}

function currentAssignmentTombstone(groupId: string, memberId: string): GroupRecord {
  const key = { groupId, memberId };
  return { type: "ConsumerGroupCurrentMemberAssignment", key, version: null, value: null };
}

function targetAssignmentTombstone(groupId: string, memberId: string): GroupRecord {
  const key = { groupId, memberId };
  return { type: "ConsumerGroupTargetAssignmentMember", key, version: null, value: null };
}

function metadataTombstone(groupId: string, memberId: string): GroupRecord {
  const key = { groupId, memberId };
  return { type: "ConsumerGroupMemberMetadata", key, version: null, value: null };
}
