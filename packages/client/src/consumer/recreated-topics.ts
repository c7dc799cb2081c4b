import type { Cluster } from "../cluster/cluster.ts";
import type { AssignedPartition } from "./assigned-partition.ts";
import type { ConsumerSettings } from "./consumer-settings.ts";
import { fetchCommitted } from "./group/committed-offsets.ts";
import type { OffsetToCommit } from "./group/group-member.ts";
import { EARLIEST, offsetsFor } from "./list-offsets.ts";
import { indexByPartition } from "./topic-partition.ts";

/**
 * Remembers topic ids across rebalances, because deleting a topic often causes one. All records of
 * a recreated topic are newer than the subscription, so "latest" must not skip them.
 */
export class RecreatedTopics {
  readonly #lastIds = new Map<string, string>();
  /** For each recreated topic, the last state of each partition that was assigned since. */
  readonly #recreated = new Map<string, Map<number, AssignedPartition>>();

  /** Records a new partition. Returns whether it is of a recreated topic, and still unread. */
  isUnread(assigned: AssignedPartition): boolean {
    const { topic, topicId, partition } = assigned;
    if (topicId === undefined) return false;
    if (topicId !== (this.#lastIds.get(topic) ?? topicId)) this.#recreated.set(topic, new Map());
    this.#lastIds.set(topic, topicId);

    const partitions = this.#recreated.get(topic);
    if (partitions === undefined || wasRead(partitions.get(partition))) return false;
    partitions.set(partition, assigned);
    return true;
  }

  /** Forgets the topics that are no longer subscribed to. */
  retain(isSubscribed: (topic: string) => boolean): void {
    for (const topic of this.#lastIds.keys()) {
      if (isSubscribed(topic)) continue;
      this.#lastIds.delete(topic);
      this.#recreated.delete(topic);
    }
  }
}

function wasRead(assigned: AssignedPartition | undefined): boolean {
  return (
    assigned !== undefined &&
    assigned.logStartOffset >= 0 &&
    assigned.done > assigned.logStartOffset
  );
}

/**
 * Returns the start of each recreated partition that its next owner would start at the end. An
 * offset that is committed on another cluster is kept, because it may have been mirrored.
 */
export async function restartOffsets(
  cluster: Cluster,
  settings: ConsumerSettings,
  partitions: readonly AssignedPartition[],
): Promise<OffsetToCommit[]> {
  if (settings.autoOffsetReset !== "latest") return [];

  const recreated = partitions
    .filter(({ isRecreated, topic }) => isRecreated && settings.earliestTopics?.has(topic) !== true)
    .filter(({ topic, partition }) => cluster.metadata.partition(topic, partition) !== undefined);
  const moved = recreated.filter(({ hasChangedCluster }) => hasChangedCluster);
  const findCommitted = indexByPartition(await fetchCommitted(cluster, settings, moved));

  // A mirror may have deleted its first records already.
  const queries = moved
    .filter((each) => findCommitted(each) === undefined)
    .map(({ topic, partition }) => ({ topic, partition, timestamp: EARLIEST }));
  const lookup = { isCommittedOnly: false, timeoutMs: settings.defaultApiTimeoutMs };
  const starts = queries.length === 0 ? [] : await offsetsFor(cluster, queries, lookup);

  return [
    ...starts.map(({ topic, partition, offset }) => ({ topic, partition, offset })),
    ...recreated
      .filter(({ hasChangedCluster }) => !hasChangedCluster)
      .map(({ topic, partition }) => ({ topic, partition, offset: 0 })),
  ];
}
