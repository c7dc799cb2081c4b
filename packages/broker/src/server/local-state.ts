import { advise, componentLogger, type Logger, type Runtime } from "@naru/runtime";
import { heapLimitBytes } from "@naru/runtime/node";
import { isCombinedNode } from "../config/combined-node.ts";
import { hasRemoteController } from "../config/config-checks.ts";
import type { ParsedBrokerConfig } from "../config/parse-broker-config.ts";
import { topicPattern } from "../config/topic-pattern.ts";
import { DiskReserve } from "../log/disk-reserve.ts";
import { HotTail } from "../log/hot-tail.ts";
import { ProducerLimit } from "../log/producer-limit.ts";
import { SavedRecords } from "../log/saved-records.ts";
import { WriteScheduler } from "../log/write-scheduler.ts";
import type { MetadataDelta } from "../metadata/metadata-delta.ts";
import { Replicas } from "../partition/replicas.ts";
import type { ReplicaId } from "../replication/assign-directory.ts";
import { FollowerTruncation } from "../replication/follower-truncation.ts";
import { BackupRequests } from "./backup/backup-requests.ts";
import { clusterNodeError, hasOtherBrokers } from "./backup/check-single-broker.ts";
import { ClusterConfigs } from "./cluster-configs.ts";
import { DiskWatch } from "./disk-watch.ts";
import { logPartitionChanges } from "./log-partition-changes.ts";
import { Logs, nameOf } from "./logs.ts";
import { MetadataPublisher } from "./metadata-publisher.ts";
import type { OpenedData } from "./opened-data.ts";
import { applyBrokerChanges, createReplication, type Replication } from "./replication.ts";
import type { NodeSecurity } from "./security/node-security.ts";
import { createThrottle } from "./throttles.ts";
import { TotalRetention } from "../partition/total-retention.ts";
import type { NodeMetrics } from "../metrics/node-metrics.ts";
import { logClusterChanges } from "./log-cluster-changes.ts";
import { warnOnListenerConflicts } from "./listener-conflicts.ts";

export interface LocalStateOptions {
  readonly runtime: Runtime;
  readonly logger: Logger;
  readonly settings: ParsedBrokerConfig;
  readonly security: NodeSecurity;
  readonly metrics?: NodeMetrics | undefined;
  readonly data: OpenedData;
  readonly isInMemory: boolean;
  readonly identity: () => { readonly brokerId: number; readonly brokerEpoch: number };
  readonly onFailure: (error: unknown) => void;
}

/** A broker's logs and replicas, and the components that apply metadata to them. */
export interface LocalState {
  readonly configs: ClusterConfigs;
  readonly logs: Logs;
  readonly replicas: Replicas;
  readonly publisher: MetadataPublisher;
  readonly replication: Replication;
  readonly totalRetention: TotalRetention | undefined;
  readonly backups: BackupRequests | undefined;
}

/** Creates and wires the components, without opening any log. */
export function createLocalState(options: LocalStateOptions): LocalState {
  const { runtime, logger, settings, data, identity, onFailure } = options;
  const { directory, controller } = data;
  const { nodeId } = directory;
  const { clock } = runtime;
  const { diskWatch = new DiskWatch(clock) } = data;

  const { staticConfig } = settings.layers;
  const configs = new ClusterConfigs({ staticConfig, nodeId, image: controller.image });
  const onUnwritable = (replica: ReplicaId, reason: string): void => {
    options.metrics?.storage.markUnwritable();
    replication.offline.resign(replica, reason);
  };
  diskWatch.onHanging = (reason) => {
    options.metrics?.storage.markUnwritable();
    replication.offline.resignAll(reason);
  };
  const logs = createLogs(options, configs, onUnwritable);

  const replicas = new Replicas();
  const replication: Replication = createReplication({
    runtime,
    logger: componentLogger(logger, "replication"),
    controller,
    replicas,
    identity,
    listenerName: settings.listeners.interBrokerListenerName,
    security: options.security.listeners.toBrokers,
    image: () => controller.image,
    config: () => configs.broker,
    followerThrottle: createThrottle("follower", { clock, configs }),
    truncation: createTruncation(options, configs, logs),
    offline: {
      directoryId: directory.directoryId,
      image: () => publisher.image,
      topicConfig: (name) => configs.topic(name),
      isEmptied: (replica) => logs.emptiedMarkers.has(replica),
      probeDisk: () => isDiskWritable(data, logs),
    },
  });

  const metadataLogger = componentLogger(logger, "metadata");
  const publisher: MetadataPublisher = new MetadataPublisher({
    clock,
    logger: metadataLogger,
    nodeId,
    replicas,
    logs,
    diskWatch,
    configs,
    acksAllFlush: settings.config.naruAcksAllFlush === "page-cache" ? "page-cache" : "disk",
    topicMetrics: options.metrics?.topics,
    fetchers: replication.fetchers,
    onCaughtUp: (partition) => replication.isrChanges.scheduleEvaluation(partition),
    onUnwritable,
    onFailure,
  });

  publisher.onPublished((delta) => {
    applyBrokerChanges(replication, delta);
    replication.offline.onMetadataUpdate(delta);

    // An embedded controller logs these changes itself.
    if (hasRemoteController(settings.config)) logChanges(delta, metadataLogger, nodeId);
  });

  const totalRetention = createTotalRetention(options, { configs, logs, replicas, publisher });
  const backups = createBackupRequests(options, logs);
  return { configs, logs, replicas, publisher, replication, totalRetention, backups };
}

/** A test write on a disk that hangs may complete after minutes, which is no recovery. */
async function isDiskWritable({ directory, diskWatch }: OpenedData, logs: Logs): Promise<boolean> {
  if (logs.reserve?.isReached === true || !(await directory.isWritable())) return false;
  return diskWatch?.isHanging !== true;
}

function logChanges(delta: MetadataDelta, logger: Logger, nodeId: number): void {
  logClusterChanges(delta, logger);
  warnOnListenerConflicts(delta, logger);
  logPartitionChanges(delta, logger, nodeId);
}

/** Returns undefined for a broker in memory, which no command can reach. */
function createBackupRequests(
  { runtime, logger, settings, data, isInMemory }: LocalStateOptions,
  logs: Logs,
): BackupRequests | undefined {
  if (isInMemory) return undefined;

  const { path, nodeId } = data.directory;
  return new BackupRequests({
    runtime,
    logger: componentLogger(logger, "log"),
    path,
    logs,
    checkIsSingleBroker() {
      if (hasRemoteController(settings.config) || hasOtherBrokers(data.controller.image, nodeId))
        throw clusterNodeError(path);
    },
  });
}

/** Returns undefined if `naru.retention.total.bytes` sets no limit. */
function createTotalRetention(
  { runtime, logger, settings: { config }, data, metrics }: LocalStateOptions,
  {
    configs,
    logs,
    replicas,
    publisher,
  }: Pick<LocalState, "configs" | "logs" | "replicas" | "publisher">,
): TotalRetention | undefined {
  if (config.naruRetentionTotalBytes === -1) return undefined;

  const exemption = defaultExemptionOf(configs);
  if (exemption !== undefined) {
    advise(
      { logger },
      "NARU_CONFIGURATION",
      `naru.retention.total.bytes does not limit topics with the default settings, because ${exemption}. ` +
        "It applies only to topics with one replica, cleanup.policy=delete, and a retention.ms other than -1.",
    );
  }

  const retention = new TotalRetention({
    clock: runtime.clock,
    disk: runtime.disk,
    logger: componentLogger(logger, "log"),
    path: data.directory.path,
    reserve: logs.reserve,
    replicas,
    limitBytes: config.naruRetentionTotalBytes,
    exclude: topicPattern(config.naruRetentionTotalExclude)!,
  });
  publisher.onPublished(() => retention.capSegments());
  if (metrics !== undefined) metrics.storage.totalRetention = retention;
  return retention;
}

/** Returns why the size limit does not apply to a topic without settings of its own. */
function defaultExemptionOf({ broker }: ClusterConfigs): string | undefined {
  const { logRetentionMs, logCleanupPolicy, defaultReplicationFactor } = broker;

  if (logRetentionMs < 0) return "log.retention.ms is -1";
  if (logCleanupPolicy.includes("compact")) return "log.cleanup.policy includes compact";
  if (defaultReplicationFactor > 1)
    return `default.replication.factor is ${defaultReplicationFactor}`;
  return undefined;
}

function createLogs(
  { runtime, logger, settings, data, isInMemory, metrics, onFailure }: LocalStateOptions,
  configs: ClusterConfigs,
  onUnwritable: (replica: ReplicaId, reason: string) => void,
): Logs {
  const { config } = settings;
  const { directory } = data;
  const flushesToDisk = config.naruAcksAllFlush === "disk";
  const backgroundBytesMin = isInMemory ? Infinity : config.naruBackgroundWriteMinBytes;

  const tail = new HotTail(config.naruHotTailBytes);
  const reserve = new DiskReserve({
    disk: runtime.disk,
    logger: componentLogger(logger, "log"),
    path: directory.path,
    tail,
    configuredBytes: config.naruDiskReserveBytes,
    isCombinedNode: isCombinedNode(config),
  });
  if (metrics !== undefined) metrics.storage.reserve = reserve;

  return new Logs({
    runtime: data.diskWatch?.watch(runtime) ?? runtime,
    logger: componentLogger(logger, "log"),
    directory,
    tail,
    reserve,
    writeScheduler: new WriteScheduler(runtime.clock, { backgroundBytesMin }),
    decompressedBatchBytesMax: config.naruDecompressedBatchMaxBytes,
    recoveryThreads: configs.broker.numRecoveryThreadsPerDataDir,
    flushesToDisk,
    journalBytes: flushesToDisk && !isInMemory ? config.naruJournalBytes : 0,
    producerLimit: new ProducerLimit({
      clock: runtime.clock,
      logger: componentLogger(logger, "log"),
      entriesMax: config.naruProducerEntriesMax,
      heapLimitBytes,
    }),
    savedRecords: new SavedRecords({
      runtime,
      path: directory.path,
      bytesMax: config.naruSavedRecordsMaxBytes,
      retentionMs: config.naruSavedRecordsRetentionMs,
      reserve,
    }),
    onSync: metrics?.storage.onSync,
    onDiskFailure: onFailure,
    onUnwritable,
  });
}

function createTruncation(
  { logger, data }: LocalStateOptions,
  configs: ClusterConfigs,
  logs: Logs,
): FollowerTruncation {
  return new FollowerTruncation({
    logger: componentLogger(logger, "replication"),
    savedRecords: logs.savedRecords,
    shorten: ({ topic, index }, offset, work) =>
      logs.checkpoints.capWhileTruncating(nameOf({ topic, partition: index }), offset, work),
    isLossAllowed: ({ topic, topicId, index, log }) =>
      configs.topic(topic).uncleanLeaderElectionEnable ||
      data.uncleanElections.epochOf(topicId, index) > log.latestEpoch,
  });
}
