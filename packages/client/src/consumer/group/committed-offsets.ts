import { codeOf, errorByCode, ProtocolError } from "@naru/protocol";
import { byTopic } from "../../admin/calls/by-topic.ts";
import type { Cluster } from "../../cluster/cluster.ts";
import type { ConsumerSettings } from "../consumer-settings.ts";
import type { TopicPartition } from "../topic-partition.ts";
import { offsetFetchCall } from "./offset-fetch-call.ts";

/** A group's committed offset in a partition. */
export interface CommittedOffset extends TopicPartition {
  readonly offset: number;
  /** -1 if the offset was committed without a leader epoch. */
  readonly leaderEpoch: number;
  readonly metadata: string | null;
}

/**
 * Returns the group's committed offsets, omitting partitions without one. Waits for pending
 * transactional offset commits (KIP-447).
 */
export async function fetchCommitted(
  cluster: Cluster,
  { groupId, defaultApiTimeoutMs: timeoutMs }: ConsumerSettings,
  partitions: readonly TopicPartition[],
): Promise<CommittedOffset[]> {
  if (groupId === null || partitions.length === 0) return [];
  const topics = byTopic(partitions, ({ partition }) => partition).map(
    ({ name, partitions: partitionIndexes }) => ({ name, partitionIndexes }),
  );
  const key = { type: "group", id: groupId } as const;
  const ask = async ({ nodeId }: { readonly nodeId: number }): Promise<CommittedOffset[]> => {
    const { group } = await cluster.requestNode(nodeId, offsetFetchCall, { groupId, topics });
    // Kafka returns no offsets for a new group. kfake returns this error.
    if (group?.errorCode === codeOf("GROUP_ID_NOT_FOUND")) return [];
    throwIfFailed(groupId, group?.errorCode);
    return (group?.topics ?? []).flatMap(({ name, partitions: said }) =>
      said.flatMap((each) => {
        throwIfFailed(groupId, each.errorCode);
        const { partitionIndex, committedOffset, committedLeaderEpoch, metadata } = each;
        if (committedOffset < 0) return [];
        return {
          topic: name,
          partition: partitionIndex,
          offset: committedOffset,
          leaderEpoch: committedLeaderEpoch,
          metadata,
        };
      }),
    );
  };
  return cluster.coordinators.with(key, ask, { timeoutMs });
}

function throwIfFailed(groupId: string, errorCode: number | undefined): void {
  const error = errorCode === undefined ? "UNKNOWN_SERVER_ERROR" : errorByCode(errorCode);
  if (error === "NONE") return;
  throw new ProtocolError(error, `group ${groupId}: the coordinator returned ${error}.`);
}
