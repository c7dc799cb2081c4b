import { apiCall } from "@naru/connection";
import { apis, errorByCode, ProtocolError, type ErrorName } from "@naru/protocol";
import {
  decodeOffsetCommitResponse,
  encodeOffsetCommitRequest,
} from "@naru/protocol/messages/offset-commit";
import {
  decodeOffsetDeleteResponse,
  encodeOffsetDeleteRequest,
} from "@naru/protocol/messages/offset-delete";
import {
  decodeOffsetFetchResponse,
  encodeOffsetFetchRequest,
} from "@naru/protocol/messages/offset-fetch";
import type { Cluster } from "../../cluster/cluster.ts";
import type { TopicPartition } from "../../consumer/topic-partition.ts";
import { byTopic } from "../calls/by-topic.ts";
import { missingGroupError, throwGroupError, withCoordinator } from "./coordinator.ts";

// Version 10 of both APIs uses topic ids instead of names, so it cannot refer to a deleted topic.
export const offsetFetchCall = apiCall(
  { ...apis.OffsetFetch, minVersion: 8, maxStableVersion: 9 },
  encodeOffsetFetchRequest,
  decodeOffsetFetchResponse,
);
export const offsetCommitCall = apiCall(
  { ...apis.OffsetCommit, maxStableVersion: 9 },
  encodeOffsetCommitRequest,
  decodeOffsetCommitResponse,
);
export const offsetDeleteCall = apiCall(
  apis.OffsetDelete,
  encodeOffsetDeleteRequest,
  decodeOffsetDeleteResponse,
);

/** A group's committed offset in a partition. */
export interface GroupOffset extends TopicPartition {
  readonly offset: number;
  /** -1 if the offset was committed without a leader epoch. */
  readonly leaderEpoch: number;
  readonly metadata: string | null;
}

/** The result for one partition in a multi-partition request. */
export interface PartitionOutcome extends TopicPartition {
  readonly error: ErrorName;
}

/** Returns all committed offsets of a group, or an empty list if the group does not exist. */
export function listGroupOffsets(cluster: Cluster, groupId: string): Promise<GroupOffset[]> {
  return withCoordinator(cluster, groupId, async ({ nodeId }) => {
    const response = await cluster.requestNode(nodeId, offsetFetchCall, {
      groups: [{ groupId, topics: null }],
    });
    const group = response.groups.find((each) => each.groupId === groupId);
    if (group === undefined) throw missingGroupError(groupId);
    throwGroupError(groupId, group.errorCode);
    return group.topics.flatMap(({ name, partitions }) =>
      partitions.flatMap((answer) => {
        throwGroupError(groupId, answer.errorCode);
        if (answer.committedOffset < 0) return [];
        return {
          topic: name,
          partition: answer.partitionIndex,
          offset: answer.committedOffset,
          leaderEpoch: answer.committedLeaderEpoch,
          metadata: answer.metadata,
        };
      }),
    );
  });
}

/** The member to commit as. A commit without a member is accepted only while the group is empty. */
export interface Committer {
  readonly memberId: string;
  readonly generationId: number;
  /** Set for a static member. */
  readonly groupInstanceId?: string | null;
}

/** Commits offsets of a group. */
export function alterGroupOffsets(
  cluster: Cluster,
  groupId: string,
  offsets: readonly (TopicPartition & { readonly offset: number })[],
  committer: Committer = { memberId: "", generationId: -1 },
): Promise<PartitionOutcome[]> {
  return withCoordinator(cluster, groupId, async ({ nodeId }) => {
    const response = await cluster.requestNode(nodeId, offsetCommitCall, {
      groupId,
      memberId: committer.memberId,
      generationIdOrMemberEpoch: committer.generationId,
      groupInstanceId: committer.groupInstanceId ?? null,
      topics: byTopic(offsets, ({ partition, offset }) => ({
        partitionIndex: partition,
        committedOffset: offset,
        committedMetadata: "",
      })),
    });
    return outcomesOf(groupId, response.topics);
  });
}

/** Deletes a group's offsets for topics that no member subscribes to. The group is not deleted. */
export function deleteGroupOffsets(
  cluster: Cluster,
  groupId: string,
  partitions: readonly TopicPartition[],
): Promise<PartitionOutcome[]> {
  return withCoordinator(cluster, groupId, async ({ nodeId }) => {
    const response = await cluster.requestNode(nodeId, offsetDeleteCall, {
      groupId,
      topics: byTopic(partitions, ({ partition }) => ({ partitionIndex: partition })),
    });
    throwGroupError(groupId, response.errorCode);
    return outcomesOf(groupId, response.topics);
  });
}

interface AnsweredTopic {
  readonly name: string;
  readonly partitions: readonly { readonly partitionIndex: number; readonly errorCode: number }[];
}

/** Throws on a transient coordinator error, so that the whole idempotent request is retried. */
function outcomesOf(groupId: string, topics: readonly AnsweredTopic[]): PartitionOutcome[] {
  const outcomes = topics.flatMap(({ name, partitions }) =>
    partitions.map(({ partitionIndex, errorCode }) => {
      return { topic: name, partition: partitionIndex, error: errorByCode(errorCode) };
    }),
  );
  const passing = outcomes.find(({ error }) => TRANSIENT_ERRORS.has(error));
  if (passing === undefined) return outcomes;
  throw new ProtocolError(
    passing.error,
    `group ${groupId}: the coordinator returned ${passing.error}.`,
  );
}

const TRANSIENT_ERRORS: ReadonlySet<ErrorName> = new Set([
  "COORDINATOR_LOAD_IN_PROGRESS",
  "COORDINATOR_NOT_AVAILABLE",
  "NOT_COORDINATOR",
]);
