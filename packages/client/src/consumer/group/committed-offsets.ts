import { isProtocolError } from "@naru/protocol";
import { committedOffsetsOf } from "../../admin/groups/group-offsets.ts";
import { requestGroupOffsets } from "../../admin/groups/offset-fetch.ts";
import type { Cluster } from "../../cluster/cluster.ts";
import type { ConsumerSettings } from "../consumer-settings.ts";
import { EARLIEST } from "../list-offsets.ts";
import type { TopicPartition } from "../topic-partition.ts";

/** A short wait for the transaction of a partition's previous owner is normal in a rebalance. */
const PENDING_WARNING_MS = 5_000;
/** The clients and groups whose current wait was logged. One wait can span several calls. */
const warnedGroups = new WeakMap<Cluster, Set<string>>();

/** A group's committed offset in a partition. */
export interface CommittedOffset extends TopicPartition {
  readonly offset: number;
  /** -1 if the offset was committed without a leader epoch. */
  readonly leaderEpoch: number;
  readonly metadata: string | null;
}

interface FetchOptions {
  /** Whether the caller has joined the group. Default: false. */
  readonly isMember?: boolean;
  /** Called for each omitted partition with offset -2, which KafkaJS stores to reset a group. */
  readonly onEarliest?: (partition: TopicPartition) => void;
}

/**
 * Returns the group's committed offsets, omitting partitions without one. Waits for pending
 * transactional offset commits (KIP-447).
 */
export async function fetchCommitted(
  cluster: Cluster,
  { groupId, defaultApiTimeoutMs: timeoutMs }: ConsumerSettings,
  partitions: readonly TopicPartition[],
  { isMember = false, onEarliest }: FetchOptions = {},
): Promise<CommittedOffset[]> {
  if (groupId === null || partitions.length === 0) return [];

  const request = { groups: [{ groupId, partitions }], requireStable: "ifSupported" } as const;
  const key = { type: "group", id: groupId } as const;
  const send = async ({ nodeId }: { readonly nodeId: number }): Promise<CommittedOffset[]> => {
    const groups = await requestGroupOffsets(cluster, nodeId, request, { isMember });
    const group = groups.get(groupId);
    const committed = committedOffsetsOf(groupId, group);
    warnedGroups.get(cluster)?.delete(groupId);

    for (const { name: topic, partitions: stored } of group!.topics) {
      for (const { partitionIndex: partition, committedOffset } of stored)
        if (committedOffset === EARLIEST) onEarliest?.({ topic, partition });
    }
    return committed;
  };
  const onRetry = pendingOffsetsWarning(cluster, groupId);
  return cluster.coordinators.with(key, send, { timeoutMs, onRetry });
}

/** Returns a retry callback that warns once if a transaction keeps blocking the offsets. */
function pendingOffsetsWarning(cluster: Cluster, groupId: string): (error: unknown) => void {
  let warnAtMs: number | undefined;

  return (error) => {
    if (!isProtocolError(error) || error.code !== "UNSTABLE_OFFSET_COMMIT") return;

    const nowMs = cluster.runtime.clock.monotonicMs();
    warnAtMs ??= nowMs + PENDING_WARNING_MS;
    if (nowMs < warnAtMs || warnedGroups.get(cluster)?.has(groupId) === true) return;

    warnedGroups.set(cluster, new Set(warnedGroups.get(cluster)).add(groupId));
    cluster.logger.warn(
      `group ${groupId}: waiting for an open transaction that has pending offsets for this group ` +
        "(UNSTABLE_OFFSET_COMMIT). If its producer crashed, the wait lasts until the transaction " +
        "times out. To resume sooner after a crash, lower the transaction timeout, or begin and " +
        "abort a transaction with the same transactionalId before starting the consumer. " +
        "Beginning a transaction fences any running producer with that id.",
    );
  };
}
