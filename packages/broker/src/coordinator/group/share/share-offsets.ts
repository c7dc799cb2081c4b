import type { ApiError } from "@naru/protocol";
import type { ReplyTo } from "../../runtime/step.ts";
import type { GroupShardState } from "../group-shard-state.ts";
import type { GroupContext } from "../group-step.ts";
import { bumpGroupEpoch } from "./share-assignment.ts";
import { findShareGroup } from "./find-share-group.ts";
import type { ShareGroup } from "./share-group.ts";
import type { OperationOutcome, OperationPartition } from "./operation-effect.ts";
import { partitionsOf, startOperation } from "./state-operations.ts";

/** The error for an admin request to a group that has members. */
export const groupNotEmpty: ApiError = {
  error: "NON_EMPTY_GROUP",
  message: "The group is not empty.",
};

/** AlterShareGroupOffsets: resets partitions to new start offsets. Creates a missing group. */
export function alterShareOffsets(
  context: GroupContext,
  { groupId, partitions }: { groupId: string; partitions: readonly OperationPartition[] },
  to: ReplyTo<OperationOutcome>,
): void {
  const { state, step } = context;
  const group = state.groups.has(groupId)
    ? findIdleGroup(state, groupId)
    : state.getOrCreateShareGroup(groupId);
  if ("error" in group) return step.reply(to, group);
  // The new state epoch fences partition leaders that still hold the old state.
  bumpGroupEpoch(context, group, "its offsets were altered");
  startOperation(context, group, { kind: "initialize", partitions, to });
}

/** Handles DeleteShareGroupOffsets. Topics without state in the group produce no results. */
export function deleteShareOffsets(
  context: GroupContext,
  { groupId, topicIds }: { groupId: string; topicIds: ReadonlySet<string> },
  to: ReplyTo<OperationOutcome>,
): void {
  const group = findIdleGroup(context.state, groupId);
  if ("error" in group) return context.step.reply(to, group);
  const partitions = statePartitions(context.state, group).filter(({ topicId }) =>
    topicIds.has(topicId),
  );
  startOperation(context, group, { kind: "delete-offsets", partitions, to });
}

/** DeleteGroups: deletes the state of all partitions, and then the group. */
export function deleteShareGroup(
  context: GroupContext,
  groupId: string,
  to: ReplyTo<OperationOutcome>,
): void {
  const group = findIdleGroup(context.state, groupId);
  if ("error" in group) return context.step.reply(to, group);
  const partitions = statePartitions(context.state, group);
  startOperation(context, group, { kind: "delete-group", partitions, to });
}

/** Returns the partitions that have share state. A missing group has none. */
export function initializedPartitions(
  state: GroupShardState,
  groupId: string,
): { topicName: string; partitions: number[] }[] {
  const group = findShareGroup(state, groupId);
  if ("error" in group) return [];
  return [...group.stateTopics]
    .filter(([id, { initialized }]) => initialized.size > 0 && state.topics.byId(id) !== undefined)
    .map(([, { topicName, initialized }]) => ({
      topicName,
      partitions: [...initialized].toSorted((a, b) => a - b),
    }));
}

function findIdleGroup(state: GroupShardState, groupId: string): ShareGroup | ApiError {
  const group = findShareGroup(state, groupId);
  if ("error" in group) return group;
  if (group.state !== "Empty") return groupNotEmpty;
  if (group.operation === undefined) return group;
  return {
    error: "COORDINATOR_LOAD_IN_PROGRESS",
    message: "Another change to the group's offsets is in progress. Retry the request.",
  };
}

function statePartitions({ topics }: GroupShardState, group: ShareGroup): OperationPartition[] {
  return [...group.stateTopics.keys()]
    .flatMap((topicId) => topics.byId(topicId) ?? [])
    .flatMap((topic) => partitionsOf(topic));
}
