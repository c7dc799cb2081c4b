import { randomUuid } from "@naru/protocol";
import type { Logger, Runtime } from "@naru/runtime";
import type { BrokerConfig } from "../config/broker-config.ts";
import type { ControllerChannel } from "../controller/controller-channel.ts";
import type { GroupConfig, MigrationPolicy } from "../coordinator/group/group-config.ts";
import { GroupCoordinator } from "../coordinator/group/group-coordinator.ts";
import type { ShareStatePersister } from "../coordinator/share/share-state-persister.ts";
import { OFFSETS_TOPIC } from "../metadata/internal-topics.ts";
import type { Replicas } from "../partition/replicas.ts";
import type { ClusterConfigs } from "./cluster-configs.ts";
import { GroupTopics, changedTopics } from "./group-topics.ts";
import { followLeadership } from "./shard-leadership.ts";
import type { MetadataPublisher } from "./metadata-publisher.ts";
import type { OtherBrokers } from "./other-brokers.ts";
import { latestOffsets } from "./share/latest-offsets.ts";
import { randomUuidV4 } from "./random-uuid.ts";

export interface GroupLeadershipOptions {
  readonly runtime: Pick<Runtime, "clock" | "random">;
  readonly logger: Logger;
  readonly replicas: Replicas;
  readonly publisher: MetadataPublisher;
  readonly configs: ClusterConfigs;
  readonly controller: Pick<ControllerChannel, "catchUp">;
  readonly nodeId: number;
  readonly restoredAtMs: number;
  readonly otherBrokers: OtherBrokers;
  readonly shareState: ShareStatePersister;
}

/**
 * Creates the group coordinator, with one shard per offsets topic partition that the broker leads.
 */
export function groupCoordinatorOf(options: GroupLeadershipOptions): GroupCoordinator {
  const { logger, replicas, publisher, configs } = options;
  const { clock } = options.runtime;
  const random = options.runtime.random.fork("groups");
  const topics = new GroupTopics();
  let cached = configCacheEntry(options);

  const coordinator = new GroupCoordinator({
    clock,
    logger,
    newUuid: () => randomUuidV4(random),
    newShortUuid: () => randomUuid(random),
    topics: () => topics.view(publisher.image),
    consumerGroupConfig: (groupId) => configs.consumerGroup(groupId),
    shareGroupConfig: (groupId) => configs.shareGroup(groupId),
    shareState: options.shareState,
    catchUp: () => options.controller.catchUp(),
    latestOffsets: async (topicId, partitions) => {
      const topic = publisher.image.topics.byId(topicId);
      return topic === undefined ? new Map() : latestOffsets(options, topic, partitions);
    },
    partitionCount: () => publisher.image.topics.byName(OFFSETS_TOPIC)?.partitions.size,
    config: () => {
      if (cached.brokerConfig !== configs.broker) cached = configCacheEntry(options);
      return cached.config;
    },
  });

  const { shards } = coordinator;
  const loadBytes = (): number => configs.broker.offsetsLoadBufferSize;
  const commitTimeoutMs = (): number => configs.broker.offsetsCommitTimeoutMs;
  publisher.onPublished((delta) => {
    topics.applyDelta(delta);
    followLeadership(delta, { shards, replicas, clock, loadBytes, commitTimeoutMs });
    const { deleted } = delta.topics;
    if (deleted.length > 0) coordinator.onTopicsDeleted(new Set(deleted.map(({ name }) => name)));
    coordinator.onTopicsChanged(changedTopics(delta));
  });

  return coordinator;
}

/** Caches the group config, which every request reads, by the identity of the broker config. */
function configCacheEntry(options: GroupLeadershipOptions): {
  brokerConfig: BrokerConfig;
  config: GroupConfig;
} {
  return { brokerConfig: options.configs.broker, config: groupConfigOf(options) };
}

function groupConfigOf({ configs, restoredAtMs }: GroupLeadershipOptions): GroupConfig {
  const config = configs.broker;
  const [firstAssignor = "uniform", ...otherAssignors] = config.groupConsumerAssignors;
  // Kafka accepts the policy in lower case, too.
  const policy = config.groupConsumerMigrationPolicy;
  return {
    initialRebalanceDelayMs: config.groupInitialRebalanceDelayMs,
    groupSizeMax: config.groupMaxSize,
    offsetMetadataBytesMax: config.offsetMetadataMaxBytes,
    offsetsRetentionMs: (topic) => configs.offsetsRetentionMs(topic),
    restoredAtMs,
    offsetsRetentionCheckIntervalMs: config.offsetsRetentionCheckIntervalMs,
    consumerGroupSizeMax: config.groupConsumerMaxSize,
    consumerAssignors: [firstAssignor, ...otherAssignors],
    consumerRegexRefreshIntervalMs: config.groupConsumerRegexRefreshIntervalMs,
    consumerMigrationPolicy: policy.toUpperCase() as MigrationPolicy,
    shareGroupSizeMax: config.groupShareMaxSize,
    shareInitializeRetryIntervalMs: config.groupShareInitializeRetryIntervalMs,
  };
}
