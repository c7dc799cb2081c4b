import { codeOf, type ErrorName } from "@naru/protocol";
import type {
  ConsumerGroupDescribeResponseDescribedGroupDraft as DescribedGroup,
  ConsumerGroupDescribeResponseMemberDraft as DescribedMember,
  ConsumerGroupDescribeResponseTopicPartitionsDraft as DescribedPartitions,
} from "@naru/protocol/messages/consumer-group-describe";
import type { GroupShardState } from "../group-shard-state.ts";
import type { TopicsView } from "../topics-view.ts";
import type { ConsumerGroup } from "./consumer-group.ts";
import type { ConsumerMember } from "./consumer-member.ts";
import { findConsumerGroup } from "./find-member.ts";
import { chosenAssignor } from "./update-target.ts";

const CLASSIC_MEMBER = 0;
const CONSUMER_MEMBER = 1;

/** ConsumerGroupDescribe: describes one consumer group. */
export function describeConsumerGroup(state: GroupShardState, groupId: string): DescribedGroup {
  const group = findConsumerGroup(state, groupId);
  if ("error" in group) {
    return { ...consumerGroupErrorResult(groupId, group.error), errorMessage: group.message };
  }
  return {
    errorCode: codeOf("NONE"),
    groupId,
    groupState: group.state,
    groupEpoch: group.groupEpoch,
    assignmentEpoch: group.assignmentEpoch,
    assignorName: chosenAssignor(state, group),
    members: Array.from(group.members.values(), (member) =>
      describeMember(state.topics, group, member),
    ),
  };
}

export function consumerGroupErrorResult(groupId: string, error: ErrorName): DescribedGroup {
  return {
    errorCode: codeOf(error),
    groupId,
    groupState: "",
    groupEpoch: 0,
    assignmentEpoch: 0,
    assignorName: "",
    members: [],
  };
}

function describeMember(
  topics: TopicsView,
  group: ConsumerGroup,
  member: ConsumerMember,
): DescribedMember {
  const { memberId, assigned, pendingRevocation } = member;
  // Partitions that are being revoked still belong to the member.
  const partitionsOf = (topicId: string): number[] => [
    ...(assigned.get(topicId)?.keys() ?? []),
    ...(pendingRevocation.get(topicId)?.keys() ?? []),
  ];
  const topicIds = new Set([...assigned.keys(), ...pendingRevocation.keys()]);
  const target = group.targetOf(memberId);

  return {
    memberId,
    instanceId: member.instanceId,
    rackId: member.rackId,
    memberEpoch: member.memberEpoch,
    clientId: member.clientId,
    clientHost: member.clientHost,
    subscribedTopicNames: member.subscribedTopicNames,
    subscribedTopicRegex: member.subscribedTopicRegex,
    memberType: member.classic === null ? CONSUMER_MEMBER : CLASSIC_MEMBER,
    assignment: {
      topicPartitions: Array.from(topicIds).flatMap((topicId) =>
        describePartitions(topics, topicId, partitionsOf(topicId)),
      ),
    },
    targetAssignment: {
      topicPartitions: Array.from(target).flatMap(([topicId, partitions]) =>
        describePartitions(topics, topicId, partitions),
      ),
    },
  };
}

/** Describes a topic's partitions. Omits a deleted topic, whose name is no longer known. */
function describePartitions(
  topics: TopicsView,
  topicId: string,
  partitions: Iterable<number>,
): DescribedPartitions[] {
  const topic = topics.byId(topicId);
  if (topic === undefined) return [];
  const sorted = [...partitions].toSorted((a, b) => a - b);
  return [{ topicId, topicName: topic.name, partitions: sorted }];
}
