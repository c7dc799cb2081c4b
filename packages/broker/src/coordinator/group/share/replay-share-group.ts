import type { ShareGroupStatePartitionMetadataValueDraft } from "@naru/protocol/messages/share-group-state-partition-metadata-record";
import type { PartitionsByTopic } from "../consumer/assignor.ts";
import type { GroupShardState } from "../group-shard-state.ts";
import type { GroupRecord } from "../group-step.ts";
import {
  NO_PARTITIONS,
  type ShareGroup,
  type ShareMember,
  type StateTopic,
} from "./share-group.ts";

type ShareGroupRecord = Extract<GroupRecord, { type: `ShareGroup${string}` }>;
type MemberRecord = Extract<ShareGroupRecord, { key: { memberId: string } }>;

const newMember: Omit<ShareMember, "memberId"> = {
  rackId: null,
  clientId: "",
  clientHost: "",
  subscribedTopicNames: [],
  memberEpoch: 0,
  previousMemberEpoch: -1,
  assigned: NO_PARTITIONS,
};

/** Returns whether a record has one of the types 10 to 15. */
export function isShareGroupRecord(record: GroupRecord): record is ShareGroupRecord {
  return record.type.startsWith("ShareGroup");
}

/** Applies a record. After compaction, any record may be the first of its group or member. */
export function replayShareGroup(state: GroupShardState, record: ShareGroupRecord): void {
  const { groupId } = record.key;
  if (record.value === null && state.groups.get(groupId)?.type !== "share") return;

  const group = state.getOrCreateShareGroup(groupId);
  switch (record.type) {
    case "ShareGroupMetadata":
      if (record.value === null) return void state.groups.delete(groupId);
      group.groupEpoch = record.value.epoch;
      group.metadataHash = record.value.metadataHash;
      break;
    case "ShareGroupTargetAssignmentMetadata":
      if (record.value === null) return;
      group.assignmentEpoch = record.value.assignmentEpoch;
      group.assignmentTimestampMs = record.value.assignmentTimestamp ?? 0;
      break;
    case "ShareGroupStatePartitionMetadata":
      group.stateTopics = record.value === null ? new Map() : stateTopicsOf(record.value);
      group.isMetadataStale = true;
      break;
    default:
      replayMember(group, record);
  }
}

function replayMember({ members, targets }: ShareGroup, { type, key, value }: MemberRecord): void {
  const { memberId } = key;
  const member = members.get(memberId) ?? { ...newMember, memberId };
  if (type === "ShareGroupTargetAssignmentMember") {
    if (value === null) targets.delete(memberId);
    else targets.set(memberId, partitionsByTopic(value.topicPartitions));
  } else if (type === "ShareGroupMemberMetadata") {
    if (value === null) return void members.delete(memberId);
    const { rackId, clientId, clientHost, subscribedTopicNames } = value;
    members.set(memberId, { ...member, rackId, clientId, clientHost, subscribedTopicNames });
  } else if (value !== null) {
    const { memberEpoch, previousMemberEpoch } = value;
    const assigned = partitionsByTopic(value.assignedPartitions);
    members.set(memberId, { ...member, memberEpoch, previousMemberEpoch, assigned });
  }
}

function stateTopicsOf(value: ShareGroupStatePartitionMetadataValueDraft): Map<string, StateTopic> {
  const { initializingTopics, initializedTopics, deletingTopics } = value;
  const initializing = partitionsByTopic(initializingTopics);
  const initialized = partitionsByTopic(initializedTopics);
  const deleting = new Set(deletingTopics.map(({ topicId }) => topicId));
  return new Map(
    [...initializedTopics, ...initializingTopics, ...deletingTopics].map(
      ({ topicId, topicName }) => [
        topicId,
        {
          topicName,
          initializing: initializing.get(topicId) ?? new Set(),
          initialized: initialized.get(topicId) ?? new Set(),
          isDeleting: deleting.has(topicId),
        },
      ],
    ),
  );
}

function partitionsByTopic(
  topics: readonly { readonly topicId: string; readonly partitions: readonly number[] }[],
): PartitionsByTopic {
  return new Map(topics.map(({ topicId, partitions }) => [topicId, new Set(partitions)]));
}
