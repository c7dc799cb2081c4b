// How the group coordinator creates and deletes state at the share coordinator.
//
//   (none) -> initializing -> initialized -> deleting -> (none)
//
// The intent is durable before a request is sent, so a group lists every partition that may have
// state. Initialization discards acknowledgements. It is therefore retried only for partitions that
// were never assigned, and a group has one operation in flight at a time. A delayed initialization
// is fenced by its state epoch. A delayed deletion is not: Kafka's request carries no epoch.
import { groupBy } from "@naru/runtime";
import { UNSET } from "../../share/share-shard-state.ts";
import { existingTopics } from "../consumer/group-epoch.ts";
import type { GroupContext } from "../group-step.ts";
import type { SubscribedTopic } from "../topics-view.ts";
import type { OperationPartition, PartitionResult, StateOperation } from "./operation-effect.ts";
import { stateTopicsRecord } from "./share-group-records.ts";
import type { ShareGroup, StateTopic } from "./share-group.ts";

const withoutState = { initializing: new Set<number>(), initialized: new Set<number>() };

/** Returns all partitions of a topic, without a start offset. */
export function partitionsOf({ id, name, partitionCount }: SubscribedTopic): OperationPartition[] {
  return Array.from({ length: partitionCount }, (_, partition) => ({
    topicId: id,
    topicName: name,
    partition,
    startOffset: UNSET,
  }));
}

/** Starts to initialize the subscribed partitions that have no state yet. */
export function initializeNewPartitions(context: GroupContext, group: ShareGroup): void {
  if (group.operation !== undefined || group.isBackingOff) return;
  const partitions = existingTopics(context.state, group.subscribedTopics)
    .flatMap((topic) => partitionsOf(topic))
    .filter(
      ({ topicId, partition }) => !group.stateTopics.get(topicId)?.initialized.has(partition),
    );
  if (partitions.length > 0) startOperation(context, group, { kind: "initialize", partitions });
}

/** Records the intent of an operation. Its requests are sent once that record is durable. */
export function startOperation(
  { step }: GroupContext,
  group: ShareGroup,
  operation: Omit<StateOperation, "groupId" | "stateEpoch">,
): void {
  const { groupId, groupEpoch } = group;
  const topics = new Map(group.stateTopics);
  for (const [topicId, partitions] of groupBy(operation.partitions, (each) => each.topicId)) {
    const { topicName } = partitions[0]!;
    if (operation.kind === "initialize") {
      const { initializing, initialized } = topics.get(topicId) ?? withoutState;
      const all = [...initializing, ...partitions.map(({ partition }) => partition)];
      topics.set(topicId, stateTopic(topicName, all, initialized));
    } else {
      topics.set(topicId, { topicName, ...withoutState, isDeleting: true });
    }
  }
  step.write(stateTopicsRecord(groupId, topics));
  group.operation = { ...operation, groupId, stateEpoch: groupEpoch };
  step.effect(group.operation);
}

/** Records which partitions an operation has initialized, or which topics it has deleted. */
export function recordResults(
  { step }: GroupContext,
  group: ShareGroup,
  results: readonly PartitionResult[],
): void {
  const topics = new Map(group.stateTopics);
  for (const [topicId, ofTopic] of groupBy(results, (each) => each.topicId)) {
    const topic = topics.get(topicId);
    if (topic === undefined) continue;
    const done = ofTopic.filter(({ error }) => error === "NONE").map(({ partition }) => partition);
    if (!topic.isDeleting) {
      const initialized = new Set([...topic.initialized, ...done]);
      topics.set(topicId, stateTopic(topic.topicName, [...topic.initializing], initialized));
    } else if (done.length === ofTopic.length) {
      topics.delete(topicId);
    }
  }
  step.write(stateTopicsRecord(group.groupId, topics));
}

/** Removes deleted topics from a group. The share coordinator deletes their state by itself. */
export function removeDeletedTopics({ state, step }: GroupContext, group: ShareGroup): void {
  const { topics } = state;
  const kept = [...group.stateTopics].filter(([topicId]) => topics.byId(topicId) !== undefined);
  if (kept.length < group.stateTopics.size)
    step.write(stateTopicsRecord(group.groupId, new Map(kept)));
}

function stateTopic(
  topicName: string,
  requested: readonly number[],
  initialized: ReadonlySet<number>,
): StateTopic {
  const initializing = new Set(requested.filter((partition) => !initialized.has(partition)));
  return { topicName, initializing, initialized, isDeleting: false };
}
