import type { Clock, Logger } from "@naru/runtime";
import { ShareCoordinator } from "../../coordinator/share/share-coordinator.ts";
import { SHARE_STATE_TOPIC } from "../../metadata/internal-topics.ts";
import type { Replicas } from "../../partition/replicas.ts";
import type { ClusterConfigs } from "../cluster-configs.ts";
import type { MetadataPublisher } from "../metadata-publisher.ts";
import { followLeadership } from "../shard-leadership.ts";

export interface ShareLeadershipOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly replicas: Replicas;
  readonly publisher: MetadataPublisher;
  readonly configs: ClusterConfigs;
}

/** Creates the share coordinator, with a shard for each state partition that this broker leads. */
export function shareCoordinatorOf(options: ShareLeadershipOptions): ShareCoordinator {
  const { clock, logger, replicas, publisher, configs } = options;
  const coordinator = new ShareCoordinator({
    clock,
    logger,
    updatesPerSnapshot: configs.broker.shareCoordinatorSnapshotUpdateRecordsPerSnapshot,
    pruneIntervalMs: configs.broker.shareCoordinatorStateTopicPruneIntervalMs,
    coldSnapshotIntervalMs: configs.broker.shareCoordinatorColdPartitionSnapshotIntervalMs,
    partitionCount: () => publisher.image.topics.byName(SHARE_STATE_TOPIC)?.partitions.size,
    partitionExists: ({ topicId, partition }) =>
      publisher.image.topics.byId(topicId)?.partitions.has(partition) === true,
    prune: (index, beforeOffset) => void prune(options, { index, beforeOffset }),
  });

  const { shards } = coordinator;
  const loadBytes = (): number => configs.broker.shareCoordinatorLoadBufferSize;
  const commitTimeoutMs = (): number => configs.broker.shareCoordinatorWriteTimeoutMs;
  publisher.onPublished((delta) => {
    followLeadership(delta, { shards, replicas, clock, loadBytes, commitTimeoutMs });
    const { deleted } = delta.topics;
    if (deleted.length > 0) coordinator.onTopicsDeleted(new Set(deleted.map(({ id }) => id)));
  });

  return coordinator;
}

async function prune(
  { replicas, logger }: ShareLeadershipOptions,
  { index, beforeOffset }: { readonly index: number; readonly beforeOffset: number },
): Promise<void> {
  const partition = replicas.byName(SHARE_STATE_TOPIC, index);
  if (partition === undefined || partition.log.logStartOffset >= beforeOffset) return;
  try {
    // The new snapshots must reach the disk first, even if acknowledgements do not wait for syncs.
    await partition.log.sync();
    if (partition.isLeader) partition.log.raiseLogStartOffset(beforeOffset);
  } catch (error) {
    logger.warn(
      `${SHARE_STATE_TOPIC}-${index}: pruning failed and will be retried: ${String(error)}`,
    );
  }
}
