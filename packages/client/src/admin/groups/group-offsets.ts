import { isProtocolError, type ErrorName } from "@naru/protocol";
import type { Cluster } from "../../cluster/cluster.ts";
import type { TopicPartition } from "../../consumer/topic-partition.ts";
import type { BatchedCall } from "../calls/batched-call.ts";
import {
  alterConsumerGroupOffsetsOf,
  offsetsIn,
  type GroupOffset,
  type OffsetToAlter,
} from "./consumer-group-offsets.ts";
import { groupCoordinator } from "./consumer-groups.ts";
import { missingGroupError, throwGroupError, withCoordinator } from "./coordinator.ts";
import type { FetchedGroup } from "./offset-fetch.ts";

/** The result for one partition in a multi-partition request. */
export interface PartitionOutcome extends TopicPartition {
  readonly error: ErrorName;
}

/** Returns the committed offsets in a response. Throws the error of the group or of a partition. */
export function committedOffsetsOf(
  groupId: string,
  group: FetchedGroup | undefined,
): GroupOffset[] {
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
  offsets: readonly OffsetToAlter[],
  committer: Committer = { memberId: "", generationId: -1 },
): Promise<PartitionOutcome[]> {
  const member = { groupId, groupInstanceId: null, ...committer };
  const call = alterConsumerGroupOffsetsOf(cluster, groupId, { member });
  return partitionOutcomes(cluster, groupId, offsets, call);
}

/** Retries the whole idempotent request after a transient coordinator error. */
export function partitionOutcomes<Item extends TopicPartition>(
  cluster: Cluster,
  groupId: string,
  items: readonly Item[],
  { send }: BatchedCall<Item, void>,
): Promise<PartitionOutcome[]> {
  return withCoordinator(cluster, groupId, async ({ nodeId }) => {
    const results = await send(nodeId, items);
    return items.map(({ topic, partition }, index) => {
      const result = results[index];
      if (!isProtocolError(result)) return { topic, partition, error: "NONE" };
      if (groupCoordinator.retriableErrors.has(result.code)) throw result;
      return { topic, partition, error: result.code };
    });
  });
}
