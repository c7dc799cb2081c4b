import type { PartitionsByTopic } from "../consumer/assignor.ts";
import type { GroupRecord } from "../group-step.ts";
import type { ShareMember, StateTopic } from "./share-group.ts";

/** The only member state that a share group uses. */
const STABLE = 0;
const tombstone = { version: null, value: null } as const;

/** Converts an assignment to the list format of records and responses. */
export function partitionLists(
  assignment: PartitionsByTopic,
): { topicId: string; partitions: number[] }[] {
  return Array.from(assignment, ([topicId, partitions]) => ({
    topicId,
    partitions: [...partitions].toSorted((a, b) => a - b),
  }));
}

/** Returns the record with a member's client and subscription (type 10). */
export function memberRecord(
  key: { readonly groupId: string; readonly memberId: string },
  value: Pick<ShareMember, "rackId" | "clientId" | "clientHost" | "subscribedTopicNames">,
): GroupRecord {
  return { type: "ShareGroupMemberMetadata", key, version: 0, value };
}

/** Returns the record that creates a group or starts its next epoch (type 11). */
export function groupEpochRecord(
  groupId: string,
  epoch: number,
  metadataHash: bigint,
): GroupRecord {
  return {
    type: "ShareGroupMetadata",
    key: { groupId },
    version: 0,
    value: { epoch, metadataHash },
  };
}

/** Returns the record that completes a target assignment (type 12). */
export function targetEpochRecord(groupId: string, epoch: number, nowMs: number): GroupRecord {
  const value = { assignmentEpoch: epoch, assignmentTimestamp: nowMs };
  return { type: "ShareGroupTargetAssignmentMetadata", key: { groupId }, version: 0, value };
}

/** Returns the record with a member's target assignment (type 13). */
export function targetAssignmentRecord(
  groupId: string,
  memberId: string,
  target: PartitionsByTopic,
): GroupRecord {
  const value = { topicPartitions: partitionLists(target) };
  return {
    type: "ShareGroupTargetAssignmentMember",
    key: { groupId, memberId },
    version: 0,
    value,
  };
}

/** Returns the record with a member's epoch and current assignment (type 14). */
export function currentAssignmentRecord(groupId: string, member: ShareMember): GroupRecord {
  const { memberId, memberEpoch, previousMemberEpoch } = member;
  const assignedPartitions = partitionLists(member.assigned);
  const value = { memberEpoch, previousMemberEpoch, state: STABLE, assignedPartitions };
  return {
    type: "ShareGroupCurrentMemberAssignment",
    key: { groupId, memberId },
    version: 0,
    value,
  };
}

/** Returns the record that lists the partitions with share state (type 15). */
export function stateTopicsRecord(
  groupId: string,
  stateTopics: ReadonlyMap<string, StateTopic>,
): GroupRecord {
  const topics = Array.from(stateTopics, ([topicId, topic]) => ({ topicId, ...topic }));
  const isNew = (topic: StateTopic): boolean => topic.initialized.size === 0 && !topic.isDeleting;

  const [initializingTopics = [], initializedTopics = []] = (
    ["initializing", "initialized"] as const
  ).map((phase) =>
    topics
      .filter((topic) => topic[phase].size > 0 || (phase === "initializing" && isNew(topic)))
      .map(({ topicId, topicName, [phase]: partitions }) => ({
        topicId,
        topicName,
        partitions: [...partitions],
      })),
  );

  const deletingTopics = topics.filter(({ isDeleting }) => isDeleting);
  const value = { initializingTopics, initializedTopics, deletingTopics };
  return { type: "ShareGroupStatePartitionMetadata", key: { groupId }, version: 0, value };
}

/** Returns the tombstones of a member, in the order that Kafka requires when it loads them. */
export function memberTombstones(groupId: string, memberId: string): GroupRecord[] {
  const key = { groupId, memberId };
  return [
    { type: "ShareGroupCurrentMemberAssignment", key, ...tombstone },
    { type: "ShareGroupTargetAssignmentMember", key, ...tombstone },
    { type: "ShareGroupMemberMetadata", key, ...tombstone },
  ];
}

/** Returns the tombstones of an empty group, in the order that Kafka requires. */
export function shareGroupTombstones(groupId: string): GroupRecord[] {
  const key = { groupId };
  return [
    { type: "ShareGroupTargetAssignmentMetadata", key, ...tombstone },
    { type: "ShareGroupStatePartitionMetadata", key, ...tombstone },
    { type: "ShareGroupMetadata", key, ...tombstone },
  ];
}
