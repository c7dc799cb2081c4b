import type { PartitionsByTopic } from "../consumer/assignor.ts";
import { existingTopics } from "../consumer/group-epoch.ts";
import { metadataHash } from "../consumer/metadata-hash.ts";
import { isSameAssignment } from "../consumer/update-target.ts";
import type { GroupShardState } from "../group-shard-state.ts";
import type { GroupContext } from "../group-step.ts";
import {
  currentAssignmentRecord,
  groupEpochRecord,
  targetEpochRecord,
  targetAssignmentRecord,
} from "./share-group-records.ts";
import type { ShareGroup, ShareMember } from "./share-group.ts";
import { assignShared } from "./simple-assignor.ts";

/** Starts the next group epoch, which needs a new target assignment. */
export function bumpGroupEpoch(
  { state, step }: GroupContext,
  group: ShareGroup,
  reason: string,
): void {
  step.write(groupEpochRecord(group.groupId, group.groupEpoch + 1, hashOf(state, group)));
  step.logInfo(`share group ${group.groupId} has epoch ${group.groupEpoch}: ${reason}.`);
}

/** Starts the next group epoch if the subscribed topics or their initialized partitions changed. */
export function refreshGroupEpoch(context: GroupContext, group: ShareGroup): void {
  if (hashOf(context.state, group) !== group.metadataHash) {
    return bumpGroupEpoch(context, group, "a subscribed topic changed");
  }
  if (group.assignmentEpoch < group.groupEpoch) return;
  if (!isSameAssignment(targetedPartitions(group), assignablePartitions(context.state, group))) {
    bumpGroupEpoch(context, group, "partitions were initialized");
  }
}

/** Returns the time until the assignment interval (KIP-1263) allows the next target assignment. */
export function assignmentDelayMs({ state, step }: GroupContext, group: ShareGroup): number {
  const elapsedMs = Math.abs(step.nowMs - group.assignmentTimestampMs);
  return Math.max(0, state.shareGroupConfig(group.groupId).assignmentIntervalMs - elapsedMs);
}

/** Updates the target assignment if it is due, and moves the member to its own target. */
export function reconcile(
  context: GroupContext,
  group: ShareGroup,
  member: ShareMember,
): ShareMember {
  const { memberId } = member;
  const isDue = group.targetOf(memberId).size === 0 || assignmentDelayMs(context, group) === 0;
  if (group.assignmentEpoch < group.groupEpoch && isDue) updateTarget(context, group);
  if (member.memberEpoch === group.assignmentEpoch) return member;
  const updated = {
    ...member,
    memberEpoch: group.assignmentEpoch,
    previousMemberEpoch: member.memberEpoch,
    assigned: group.targetOf(memberId),
  };
  context.step.write(currentAssignmentRecord(group.groupId, updated));
  return updated;
}

function updateTarget({ state, step }: GroupContext, group: ShareGroup): void {
  const subscriptions = Array.from(group.members, ([memberId, { subscribedTopicNames }]) => {
    const topicIds = new Set(existingTopics(state, subscribedTopicNames).map(({ id }) => id));
    return [memberId, { topicIds, target: group.targetOf(memberId) }] as const;
  });
  const targets = assignShared(new Map(subscriptions), assignablePartitions(state, group));
  // The epoch is written last, so a partly written assignment is computed again.
  step.canSplitBatch = true;
  for (const [memberId, target] of targets) {
    const before = group.targets.get(memberId);
    if (before === undefined || !isSameAssignment(before, target)) {
      step.write(targetAssignmentRecord(group.groupId, memberId, target));
    }
  }
  step.write(targetEpochRecord(group.groupId, group.groupEpoch, step.nowMs));
}

function assignablePartitions(state: GroupShardState, group: ShareGroup): PartitionsByTopic {
  const assignable = new Map<string, ReadonlySet<number>>();
  for (const { id } of existingTopics(state, group.subscribedTopics)) {
    const partitions = group.stateTopics.get(id)?.initialized;
    if (partitions !== undefined && partitions.size > 0) assignable.set(id, partitions);
  }
  return assignable;
}

function targetedPartitions({ targets }: ShareGroup): PartitionsByTopic {
  const targeted = new Map<string, Set<number>>();
  for (const target of targets.values()) {
    for (const [topicId, partitions] of target) {
      const all = targeted.get(topicId) ?? new Set();
      for (const partition of partitions) targeted.set(topicId, all.add(partition));
    }
  }
  return targeted;
}

function hashOf(state: GroupShardState, group: ShareGroup): bigint {
  return metadataHash(existingTopics(state, group.subscribedTopics));
}
