import { isProtocolError, type ErrorName } from "@naru/protocol";
import type { Cluster } from "../../cluster/cluster.ts";
import type { TopicPartition } from "../../consumer/topic-partition.ts";
import type { BatchedCall } from "../calls/batched-call.ts";
import {
  alterConsumerGroupOffsetsOf,
  deleteConsumerGroupOffsetsOf,
  offsetsIn,
  type GroupOffset,
} from "./consumer-group-offsets.ts";
import { groupCoordinator } from "./consumer-groups.ts";
import { missingGroupError, throwGroupError, withCoordinator } from "./coordinator.ts";
import { requestGroupOffsets, type FetchedGroup } from "./offset-fetch.ts";

/** The result for one partition in a multi-partition request. */
export interface PartitionOutcome extends TopicPartition {
  readonly error: ErrorName;
}

/** Returns all committed offsets of a group, or an empty list if the group does not exist. */
export function listGroupOffsets(cluster: Cluster, groupId: string): Promise<GroupOffset[]> {
  return withCoordinator(cluster, groupId, async ({ nodeId }) => {
    const groups = await requestGroupOffsets(cluster, nodeId, { groups: [{ groupId }] });
    return committedIn(groupId, groups.get(groupId));
  });
}

/** Returns the committed offsets in a response. Throws the error of the group or of a partition. */
export function committedIn(groupId: string, group: FetchedGroup | undefined): GroupOffset[] {
  if (group === undefined) throw missingGroupError(groupId);
  for (const { errorCode } of [group, ...group.topics.flatMap(({ partitions }) => partitions)]) {
    throwGroupError(groupId, errorCode);
  }
  return offsetsIn(group.topics);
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
  const member = { groupId, groupInstanceId: null, ...committer };
  // An offset that was read from the group also has the leader epoch and metadata of that commit.
  const bare = offsets.map(({ topic, partition, offset }) => ({ topic, partition, offset }));
  const call = alterConsumerGroupOffsetsOf(cluster, groupId, { member });
  return partitionOutcomes(cluster, groupId, bare, call);
}

/** Deletes a group's offsets for topics that no member subscribes to. The group is not deleted. */
export function deleteGroupOffsets(
  cluster: Cluster,
  groupId: string,
  partitions: readonly TopicPartition[],
): Promise<PartitionOutcome[]> {
  const call = deleteConsumerGroupOffsetsOf(cluster, groupId);
  return partitionOutcomes(cluster, groupId, partitions, call);
}

/** Retries the whole idempotent request after a transient coordinator error. */
function partitionOutcomes<Item extends TopicPartition>(
  cluster: Cluster,
  groupId: string,
  items: readonly Item[],
  { ask }: BatchedCall<Item, void>,
): Promise<PartitionOutcome[]> {
  return withCoordinator(cluster, groupId, async ({ nodeId }) => {
    const results = await ask(nodeId, items);
    return items.map(({ topic, partition }, index) => {
      const result = results[index];
      if (!isProtocolError(result)) return { topic, partition, error: "NONE" };
      if (groupCoordinator.retriableErrors.has(result.code)) throw result;
      return { topic, partition, error: result.code };
    });
  });
}
