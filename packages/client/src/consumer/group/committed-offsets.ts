import { committedIn } from "../../admin/groups/group-offsets.ts";
import { requestGroupOffsets } from "../../admin/groups/offset-fetch.ts";
import type { Cluster } from "../../cluster/cluster.ts";
import type { ConsumerSettings } from "../consumer-settings.ts";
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
 * transactional offset commits (KIP-447).
 */
export async function fetchCommitted(
  cluster: Cluster,
  { groupId, defaultApiTimeoutMs: timeoutMs }: ConsumerSettings,
  partitions: readonly TopicPartition[],
): Promise<CommittedOffset[]> {
  if (groupId === null || partitions.length === 0) return [];

  const request = { groups: [{ groupId, partitions }], requireStable: "ifSupported" } as const;
  const key = { type: "group", id: groupId } as const;
  const ask = async ({ nodeId }: { readonly nodeId: number }): Promise<CommittedOffset[]> => {
    const groups = await requestGroupOffsets(cluster, nodeId, request);
    return committedIn(groupId, groups.get(groupId));
  };
  return cluster.coordinators.with(key, ask, { timeoutMs });
}
