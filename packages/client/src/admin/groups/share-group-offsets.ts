import { alterShareGroupOffsetsCall } from "@naru/protocol/messages/alter-share-group-offsets";
import { deleteShareGroupOffsetsCall } from "@naru/protocol/messages/delete-share-group-offsets";
import {
  describeShareGroupOffsetsCall,
  type DescribeShareGroupOffsetsResponse,
} from "@naru/protocol/messages/describe-share-group-offsets";
import { toError } from "@naru/runtime";
import type { Cluster } from "../../cluster/cluster.ts";
import type { TopicPartition } from "../../consumer/topic-partition.ts";
import type { BatchedCall } from "../calls/batched-call.ts";
import { byTopic, comparePartitions, nameOfPartition, partitionLookup } from "../calls/by-topic.ts";
import type { AdminCallOptions } from "../calls/call-options.ts";
import { throwErrorOf, valuesOrErrors } from "../calls/item-results.ts";
import {
  withConfirmedBrokers,
  withRetriableErrors,
  coordinatorOf,
  transientErrors,
  type Route,
} from "../calls/routing.ts";
import type { GroupOffsetsSpec } from "./offset-fetch.ts";
import { groupKey } from "./consumer-groups.ts";
import { missingGroupError } from "./coordinator.ts";

/** The offset at which a share group starts in a partition. All earlier records are complete. */
export interface ShareStartOffset extends TopicPartition {
  readonly startOffset: number;
}

/** A share group's progress in a partition. A value that is not known yet is -1. */
export interface ShareGroupOffset extends ShareStartOffset {
  readonly leaderEpoch: number;
  /** The number of offsets that are neither accepted nor archived. */
  readonly lag: number;
}

/** Returns the call that lists the start offsets and lag of share groups. */
export function listShareGroupOffsetsOf(
  cluster: Cluster,
  options: AdminCallOptions = {},
): BatchedCall<GroupOffsetsSpec, ShareGroupOffset[]> {
  const { find } = coordinatorOf<GroupOffsetsSpec>(({ groupId }) => groupKey(groupId));
  const list = async (nodeId: number, spec: GroupOffsetsSpec): Promise<ShareGroupOffset[]> => {
    await cluster.coordinators.requireListed(nodeId);

    const topics = spec.partitions && byTopicName(spec.partitions, ({ partition }) => partition);
    const groups = [{ groupId: spec.groupId, topics: topics ?? null }];
    return offsetsIn(
      await cluster.requestNode(nodeId, describeShareGroupOffsetsCall, { groups }),
      spec,
    );
  };
  return {
    failureText: "share groups did not return their offsets",
    // The coordinator passes on the errors of the leaders that it queries for the lag.
    route: withConfirmedBrokers({ find, retriableErrors: transientErrors }, options),
    send: (nodeId, specs) => Promise.all(specs.map((spec) => list(nodeId, spec).catch(toError))),
  };
}

function offsetsIn(
  { groups: [group] }: DescribeShareGroupOffsetsResponse,
  { groupId, partitions: requested }: GroupOffsetsSpec,
): ShareGroupOffset[] {
  if (group === undefined) throw missingGroupError(groupId);
  throwErrorOf(`share group ${groupId}`, group);
  const offsets = group.topics.flatMap(({ topicName: topic, partitions }) =>
    partitions.map((result) => {
      const { partitionIndex: partition, startOffset, leaderEpoch, lag } = result;
      throwErrorOf(`share group ${groupId}, ${nameOfPartition({ topic, partition })}`, result);
      return startOffset < 0
        ? unknownOffset({ topic, partition })
        : { topic, partition, startOffset, leaderEpoch, lag };
    }),
  );
  if (requested === undefined) return offsets.sort(comparePartitions);
  const byName = new Map(offsets.map((offset) => [nameOfPartition(offset), offset]));
  return requested.map((each) => byName.get(nameOfPartition(each)) ?? unknownOffset(each));
}

function unknownOffset({ topic, partition }: TopicPartition): ShareGroupOffset {
  return { topic, partition, startOffset: -1, leaderEpoch: -1, lag: -1 };
}

/** Returns the call that sets the start offsets of one share group. */
export function alterShareGroupOffsetsOf(
  cluster: Cluster,
  groupId: string,
): BatchedCall<ShareStartOffset, void> {
  return {
    failureText: `offsets of share group ${groupId} were not altered`,
    route: { ...coordinatorRoute(groupId), mayLagController: true },
    async send(nodeId, offsets) {
      const topics = byTopicName(offsets, ({ partition, startOffset }) => ({
        partitionIndex: partition,
        startOffset,
      }));
      const response = await cluster.requestNode(nodeId, alterShareGroupOffsetsCall, {
        groupId,
        topics,
      });
      throwErrorOf(`share group ${groupId}`, response);

      return valuesOrErrors(offsets, {
        describe: (offset) => `share group ${groupId}, ${nameOfPartition(offset)}`,
        resultFor: partitionLookup(
          response.responses.map(({ topicName, partitions }) => ({ name: topicName, partitions })),
        ),
        valueOf: () => undefined,
      });
    },
  };
}

/** Returns the call that deletes the state of one share group, by topic. */
export function deleteShareGroupOffsetsOf(
  cluster: Cluster,
  groupId: string,
): BatchedCall<string, void> {
  return {
    failureText: `offsets of share group ${groupId} were not deleted`,
    route: coordinatorRoute(groupId),
    async send(nodeId, names) {
      const topics = names.map((topicName) => ({ topicName }));
      const response = await cluster.requestNode(nodeId, deleteShareGroupOffsetsCall, {
        groupId,
        topics,
      });
      throwErrorOf(`share group ${groupId}`, response);

      return valuesOrErrors(names, {
        describe: (name) => `share group ${groupId}, topic ${name}`,
        resultFor: (name) => response.responses.find(({ topicName }) => topicName === name),
        valueOf: () => undefined,
      });
    },
  };
}

function coordinatorRoute(groupId: string): Route<unknown> {
  return withRetriableErrors(
    coordinatorOf(() => groupKey(groupId)),
    "REBALANCE_IN_PROGRESS",
  );
}

function byTopicName<Item extends TopicPartition, Entry>(
  items: readonly Item[],
  entryOf: (item: Item) => Entry,
): { topicName: string; partitions: Entry[] }[] {
  return byTopic(items, entryOf).map(({ name, partitions }) => ({ topicName: name, partitions }));
}
