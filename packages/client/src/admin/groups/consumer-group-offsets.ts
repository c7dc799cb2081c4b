import { apis, codeOf } from "@naru/protocol";
import { offsetCommitCall as anyOffsetCommitCall } from "@naru/protocol/messages/offset-commit";
import { offsetDeleteCall } from "@naru/protocol/messages/offset-delete";
import type { Cluster } from "../../cluster/cluster.ts";
import type { GroupMetadata } from "../../consumer/group/group-member.ts";
import type { TopicPartition } from "../../consumer/topic-partition.ts";
import { throwErrorOf, valuesOrErrors } from "../calls/item-results.ts";
import type { BatchedCall } from "../calls/batched-call.ts";
import { byTopic, nameOfPartition, partitionLookup } from "../calls/by-topic.ts";
import type { AdminCallOptions } from "../calls/call-options.ts";
import {
  withConfirmedBrokers,
  withRetriableErrors,
  coordinatorOf,
  isKnownPartition,
  type Route,
} from "../calls/routing.ts";
import { groupKey } from "./consumer-groups.ts";
import { requestGroupOffsets, type FetchedGroup, type GroupOffsetsSpec } from "./offset-fetch.ts";

/** Version 10 uses topic ids instead of names, so it cannot refer to a deleted topic. */
export const offsetCommitCall = {
  ...anyOffsetCommitCall,
  api: { ...apis.OffsetCommit, maxStableVersion: 9 },
};

/** A group's committed offset in a partition. */
export interface GroupOffset extends TopicPartition {
  readonly offset: number;
  /** -1 if the offset was committed without a leader epoch. */
  readonly leaderEpoch: number;
  readonly metadata: string | null;
}

/** Options for reading a group's committed offsets. */
export interface ListGroupOffsetsOptions extends AdminCallOptions {
  /** Whether to wait for pending transactional offset commits, so that no offset is stale. */
  readonly requireStable?: boolean | undefined;
}

/** An offset to commit for a group. */
export interface OffsetToAlter extends TopicPartition {
  readonly offset: number;
  readonly leaderEpoch?: number | undefined;
  readonly metadata?: string | undefined;
}

export function listConsumerGroupOffsetsOf(
  cluster: Cluster,
  { requireStable = false, timeoutMs }: ListGroupOffsetsOptions,
): BatchedCall<GroupOffsetsSpec, GroupOffset[]> {
  const coordinator = coordinatorOf<GroupOffsetsSpec>(({ groupId }) => groupKey(groupId));
  const route = withConfirmedBrokers(coordinator, { timeoutMs });

  return {
    failureText: "groups did not return their offsets",
    // An offset is unstable until the transaction that commits it has completed.
    route: withRetriableErrors(route, "UNSTABLE_OFFSET_COMMIT"),
    async send(nodeId, specs) {
      const groups = await requestGroupOffsets(cluster, nodeId, { groups: specs, requireStable });
      return valuesOrErrors(specs, {
        describe: ({ groupId }) => `group ${groupId}`,
        resultFor: ({ groupId }) => {
          const group = groups.get(groupId);
          const partitions = group?.topics.flatMap((topic) => topic.partitions) ?? [];
          const failed = partitions.find(({ errorCode }) => errorCode !== 0);
          return group === undefined || failed === undefined
            ? group
            : { ...group, errorCode: failed.errorCode };
        },
        valueOf: ({ topics }, { partitions }) => offsetsIn(topics, partitions),
      });
    },
  };
}

/** Returns the requested offsets in order (-1 if not committed), or all committed offsets. */
export function offsetsIn(
  topics: FetchedGroup["topics"],
  requested?: readonly TopicPartition[],
): GroupOffset[] {
  const find = partitionLookup(topics);
  const all = topics.flatMap(({ name, partitions }) =>
    partitions.map(({ partitionIndex }) => ({ topic: name, partition: partitionIndex })),
  );

  const offsets = (requested ?? all).map(({ topic, partition }) => {
    const found = find({ topic, partition });
    return {
      topic,
      partition,
      offset: found?.committedOffset ?? -1,
      leaderEpoch: found?.committedLeaderEpoch ?? -1,
      metadata: found?.metadata ?? null,
    };
  });
  return requested === undefined ? offsets.filter(({ offset }) => offset >= 0) : offsets;
}

/** Options for changing a group's committed offsets. */
export interface AlterGroupOffsetsOptions extends AdminCallOptions {
  /** The member to commit as. Required while the group has members. */
  readonly member?: GroupMetadata | undefined;
  /**
   * Offset retention in ms, overriding the broker's `offsets.retention.minutes`. The call rejects
   * with UNSUPPORTED_VERSION if the broker no longer supports OffsetCommit 2 to 4.
   */
  readonly retentionMs?: number | undefined;
}

/** All partitions are in one group, so they have one coordinator. */
function coordinatorRoute(groupId: string): Route<TopicPartition> {
  return coordinatorOf(() => groupKey(groupId));
}

/** OffsetCommit limited to version 4, the last one with a retention time. */
const retentionCommitCall = {
  ...offsetCommitCall,
  api: { ...offsetCommitCall.api, maxStableVersion: 4 },
};

export function alterConsumerGroupOffsetsOf(
  cluster: Cluster,
  groupId: string,
  { member, retentionMs }: AlterGroupOffsetsOptions,
): BatchedCall<OffsetToAlter, void> {
  const hasRetention = retentionMs !== undefined;
  const commitCall = hasRetention ? retentionCommitCall : offsetCommitCall;
  const route = { ...coordinatorRoute(groupId), isKnown: isKnownPartition };

  return {
    failureText: `offsets of group ${groupId} were not altered`,
    // A member's generation ends with the rebalance, so its commit is not retried.
    route: member === undefined ? withRetriableErrors(route, "REBALANCE_IN_PROGRESS") : route,
    async send(nodeId, offsets) {
      const response = await cluster.requestNode(nodeId, commitCall, {
        groupId,
        // A commit without a member id is accepted only while the group is empty.
        memberId: member?.memberId ?? "",
        generationIdOrMemberEpoch: member?.generationId ?? -1,
        // The versions with a retention time predate static membership.
        groupInstanceId: hasRetention ? null : member?.groupInstanceId,
        retentionTimeMs: retentionMs,
        topics: byTopic(offsets, ({ partition, offset, leaderEpoch = -1, metadata = "" }) => ({
          partitionIndex: partition,
          committedOffset: offset,
          committedLeaderEpoch: leaderEpoch,
          committedMetadata: metadata,
        })),
      });

      const unknownTopics = response.topics.filter(({ partitions }) =>
        partitions.some(({ errorCode }) => errorCode === codeOf("UNKNOWN_TOPIC_OR_PARTITION")),
      );
      // Fresh metadata distinguishes a missing topic from one that the coordinator has yet to load.
      if (unknownTopics.length > 0) await cluster.refresh(unknownTopics.map(({ name }) => name));

      return valuesOrErrors(offsets, {
        describe: (topicPartition) => `group ${groupId}, ${nameOfPartition(topicPartition)}`,
        resultFor: partitionLookup(response.topics),
        valueOf: () => undefined,
      });
    },
  };
}

export function deleteConsumerGroupOffsetsOf(
  cluster: Cluster,
  groupId: string,
): BatchedCall<TopicPartition, void> {
  return {
    failureText: `offsets of group ${groupId} were not deleted`,
    route: coordinatorRoute(groupId),
    async send(nodeId, partitions) {
      const response = await cluster.requestNode(nodeId, offsetDeleteCall, {
        groupId,
        topics: byTopic(partitions, ({ partition }) => ({ partitionIndex: partition })),
      });
      throwErrorOf(`group ${groupId}`, response);

      return valuesOrErrors(partitions, {
        describe: (topicPartition) => `group ${groupId}, ${nameOfPartition(topicPartition)}`,
        resultFor: partitionLookup(response.topics),
        valueOf: () => undefined,
      });
    },
  };
}
