import { assert } from "@naru/runtime";
import type { GroupShardState } from "../group-shard-state.ts";
import type { GroupContext } from "../group-step.ts";
import type { GroupToAssign, MemberToAssign, PartitionsByTopic } from "./assignor.ts";
import { supportedAssignors } from "./assignors.ts";
import { targetEpochRecord, targetAssignmentRecord } from "./consumer-group-records.ts";
import type { ConsumerGroup } from "./consumer-group.ts";
import type { ConsumerMember } from "./consumer-member.ts";
import { existingTopics } from "./group-epoch.ts";

const EMPTY_ASSIGNMENT: PartitionsByTopic = new Map();

/**
 * Computes a new target assignment if the group epoch is ahead of the assignment epoch. Does
 * nothing within the assignment interval (KIP-1263), so that many changes share one assignment.
 */
export function updateTarget({ state, step }: GroupContext, group: ConsumerGroup): void {
  const { groupId, groupEpoch } = group;
  if (group.assignmentEpoch >= groupEpoch || isWithinAssignmentInterval(state, group, step.nowMs))
    return;
  const name = chosenAssignor(state, group);
  const assignor = supportedAssignors.get(name);
  assert(assignor !== undefined, `group ${groupId} has an assignor that is served: ${name}`);
  const assigned = assignor.assign(groupToAssign(state, group));
  // Only changed targets are written. A member without partitions has an empty target.
  for (const memberId of group.members.keys()) {
    const target = assigned.get(memberId) ?? EMPTY_ASSIGNMENT;
    const before = group.targets.get(memberId);
    if (before === undefined || !isSameAssignment(before, target)) {
      step.write(targetAssignmentRecord(groupId, memberId, target));
    }
  }
  step.write(targetEpochRecord(groupId, groupEpoch, step.nowMs));
}

/** Returns the most requested assignor if it is enabled, or else the first enabled assignor. */
export function chosenAssignor(
  { config }: GroupShardState,
  { assignors }: Pick<ConsumerGroup, "assignors">,
): string {
  const preferred = assignors.mostFrequent();
  const { consumerAssignors } = config;
  return preferred !== undefined && consumerAssignors.includes(preferred)
    ? preferred
    : consumerAssignors[0];
}

function isWithinAssignmentInterval(
  state: GroupShardState,
  { groupId, assignmentTimestampMs }: ConsumerGroup,
  nowMs: number,
): boolean {
  const { assignmentIntervalMs } = state.consumerGroupConfig(groupId);
  if (assignmentTimestampMs === 0 || assignmentIntervalMs === 0) return false;
  // The clock may have gone backwards, or lag the previous coordinator's. That must not stall the
  // group.
  return Math.abs(nowMs - assignmentTimestampMs) < assignmentIntervalMs;
}

function groupToAssign(state: GroupShardState, group: ConsumerGroup): GroupToAssign {
  const topics = existingTopics(state, group.subscribedTopics);
  const byName = new Map(topics.map((topic) => [topic.name, topic.id]));
  const { isHomogeneous } = group;
  const topicIdsOf = (member: ConsumerMember): ReadonlySet<string> =>
    new Set([...group.topicsOf(member)].flatMap((name) => byName.get(name) ?? []));
  const [anyMember] = group.members.values();
  // Members with the same subscription share one set.
  const sharedTopicIds =
    isHomogeneous && anyMember !== undefined ? topicIdsOf(anyMember) : undefined;

  const asMember = (member: ConsumerMember): MemberToAssign => ({
    instanceId: member.instanceId,
    rackId: member.rackId,
    topicIds: sharedTopicIds ?? topicIdsOf(member),
    target: group.targetOf(member.memberId),
  });

  return {
    members: new Map(
      Array.from(group.members, ([memberId, member]) => [memberId, asMember(member)]),
    ),
    topics: new Map(topics.map((topic) => [topic.id, topic])),
    isHomogeneous,
  };
}

/** Returns whether two assignments contain the same partitions. */
export function isSameAssignment(a: PartitionsByTopic, b: PartitionsByTopic): boolean {
  if (a.size !== b.size) return false;
  for (const [topicId, partitions] of a) {
    const others = b.get(topicId);
    if (others === undefined || others.size !== partitions.size) return false;
    for (const partition of partitions) if (!others.has(partition)) return false;
  }
  return true;
}
