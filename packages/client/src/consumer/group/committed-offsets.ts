import { committedIn } from "../../admin/groups/group-offsets.ts";
import { requestGroupOffsets } from "../../admin/groups/offset-fetch.ts";
import type { Cluster } from "../../cluster/cluster.ts";
import type { ConsumerSettings } from "../consumer-settings.ts";
import { EARLIEST } from "../list-offsets.ts";
import type { TopicPartition } from "../topic-partition.ts";

/** A group's committed offset in a partition. */
export interface CommittedOffset extends TopicPartition {
  readonly offset: number;
  /** -1 if the offset was committed without a leader epoch. */
  readonly leaderEpoch: number;
  readonly metadata: string | null;
}

/**
 * Returns the group's committed offsets, omitting partitions without one. Waits for pending
 * transactional offset commits (KIP-447). Calls `onEarliest` for each omitted partition that has
 * the offset -2, which KafkaJS stores to reset a group.
 */
export async function fetchCommitted(
  cluster: Cluster,
  { groupId, defaultApiTimeoutMs: timeoutMs }: ConsumerSettings,
  partitions: readonly TopicPartition[],
  onEarliest?: (partition: TopicPartition) => void,
): Promise<CommittedOffset[]> {
  if (groupId === null || partitions.length === 0) return [];

  const request = { groups: [{ groupId, partitions }], requireStable: "ifSupported" } as const;
  const key = { type: "group", id: groupId } as const;
  const ask = async ({ nodeId }: { readonly nodeId: number }): Promise<CommittedOffset[]> => {
    const groups = await requestGroupOffsets(cluster, nodeId, request);
    const group = groups.get(groupId);
    const committed = committedIn(groupId, group);

    for (const { name: topic, partitions: stored } of group!.topics) {
      for (const { partitionIndex: partition, committedOffset } of stored)
        if (committedOffset === EARLIEST) onEarliest?.({ topic, partition });
    }
    return committed;
  };
  return cluster.coordinators.with(key, ask, { timeoutMs });
}
