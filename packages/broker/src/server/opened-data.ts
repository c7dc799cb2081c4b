import { advise, type Logger, type Runtime } from "@naru/runtime";
import { randomFirstBlock } from "../controller/allocate-producer-ids.ts";
import type { ControllerChannel } from "../controller/controller-channel.ts";
import { EmbeddedController } from "../controller/embedded-controller.ts";
import type { ElectionIntervals } from "../controller/periodic-elections.ts";
import type { BrokerConfig } from "../config/broker-config.ts";
import { ACLS_NOT_ENFORCED, controllerSettingsOf } from "../config/controller-settings.ts";
import type { ParsedBrokerConfig } from "../config/parse-broker-config.ts";
import { UncleanElections } from "../metadata/elections.ts";
import { featuresOfNewControllers } from "../metadata/feature-levels.ts";
import { openControllerListener, type ControllerListener } from "./controller-listener.ts";
import { readBootstrapRecords } from "./data-directory/bootstrap-checkpoint.ts";
import { recordSettings } from "./data-directory/controller-settings-file.ts";
import { DataDirectory } from "./data-directory/data-directory.ts";
import type { VoterEndpoint } from "./data-directory/format-directory.ts";
import { recordAuthorizer } from "./data-directory/last-authorizer.ts";
import { reconcileHistory } from "./data-directory/reconcile-history.ts";
import { logPartitionChanges } from "./log-partition-changes.ts";
import { MetadataLog } from "./metadata-log/metadata-log.ts";
import { metadataLogConfigOf } from "./metadata-log/metadata-snapshots.ts";
import { listenerAddressOf } from "./network-settings.ts";
import type { NodeSecurity } from "./security/node-security.ts";
import { warnOnListenerConflicts } from "./listener-conflicts.ts";
import { checkOwnsMetadata } from "./data-directory/known-controllers.ts";
import type { NodeMetrics } from "../metrics/node-metrics.ts";
import { ControllerMetrics } from "../metrics/controller-metrics.ts";
import { logClusterChanges } from "./log-cluster-changes.ts";
import type { DiskWatch } from "./disk-watch.ts";
import { checkClusterId } from "./check-cluster-id.ts";
import { unsupportedFinalizedFeatures } from "../metadata/features-image.ts";
import type { MetadataDelta } from "../metadata/metadata-delta.ts";

/** An open data directory, and the node's channel to the controller. */
export interface OpenedData {
  readonly directory: DataDirectory;
  readonly controller: ControllerChannel;
  readonly kraftVersion: () => number;
  readonly uncleanElections: UncleanElections;
  /** Absent with an embedded controller, which could not commit a handover on the same disk. */
  readonly diskWatch?: DiskWatch;
  /** The address of the embedded controller, if it has a listener. */
  readonly controllerEndpoint?: VoterEndpoint | undefined;
  /** Throws if the active segment of the embedded controller was removed. */
  readonly checkMetadataExists?: () => void;
  /** Returns the end offset of the embedded controller's log. */
  readonly metadataEndOffset?: () => number;
  /** Closes gracefully, waiting for in-flight controller requests. */
  close(): Promise<void>;
  /** Closes immediately, after a failure. */
  abandon(): Promise<void>;
}

interface OpenDataOptions {
  readonly runtime: Runtime;
  readonly logger: Logger;
  readonly settings: ParsedBrokerConfig;
  readonly security: NodeSecurity;
  readonly metrics?: NodeMetrics | undefined;
  readonly hasRandomProducerIds?: boolean | undefined;
  onFailure(error: unknown): void;
}

/** Returns the path of the data directory, without a trailing slash. */
export function dataPathOf({ logDirs }: BrokerConfig): string {
  return logDirs[0]!.replace(/(?<=.)\/+$/, "");
}

/**
 * Locks the data directory, formats it if it is new, replays the metadata log, and starts the
 * embedded controller and its listener, if it has one.
 */
export async function openData(options: OpenDataOptions): Promise<OpenedData> {
  const { runtime, logger, settings, security } = options;
  const { config } = settings;
  const path = dataPathOf(config);

  const voterEndpoint = await voterEndpointOf(options);
  const directory = await openDirectory(options, path, voterEndpoint);

  let metadataLog: MetadataLog | undefined;
  let controller: EmbeddedController | undefined;
  let listener: ControllerListener | undefined;
  const close = async (): Promise<void> => {
    await listener?.close();
    security.close();
    await controller?.close();
    await metadataLog?.restoreIfRemoved();
    metadataLog?.close();
  };
  const abandon = async (): Promise<void> => {
    await listener?.close();
    security.close();
    void controller?.close();
    await metadataLog?.restoreIfRemoved();
    metadataLog?.close();
  };

  try {
    metadataLog = await MetadataLog.open({
      runtime,
      logger,
      path,
      nodeId: config.nodeId,
      voterEndpoint,
      directoryId: directory.directoryId,
      wasClean: directory.cleanShutdown !== undefined,
      config: metadataLogConfigOf(config),
    });

    controller = await startEmbeddedController(options, directory, metadataLog);
    await security.start(controller, { disk: runtime.disk, path: directory.path });
    await recordStart(options, directory);

    if (voterEndpoint !== undefined) {
      listener = await openControllerListener({
        ...options,
        clusterId: directory.clusterId,
        controller,
        metadataLog,
        voterEndpoint,
      });
    }
  } catch (error) {
    await abandon();
    directory.release();
    throw error;
  }

  const { kraftVersion } = metadataLog.quorum;
  return {
    directory,
    controller,
    controllerEndpoint: listener?.endpoint,
    kraftVersion: () => kraftVersion,
    uncleanElections: trackUncleanElections(controller),
    checkMetadataExists: () => metadataLog.checkExists(),
    metadataEndOffset: () => metadataLog.endOffset,
    close,
    abandon,
  };
}

/** Returns the log line that names the node and the state of its directory. */
export function describeStartup({ directory }: OpenedData): string {
  const { nodeId, clusterId, path, isUnused, cleanShutdown } = directory;
  const prefix = `Starting broker ${nodeId} of cluster ${clusterId}`;

  if (isUnused) return `${prefix} in the new data directory ${path}.`;
  return cleanShutdown === undefined
    ? `${prefix}. Recovering the logs in ${path} after an unclean shutdown.`
    : `${prefix}. Loading the logs in ${path} after a clean shutdown.`;
}

async function recordStart(
  { runtime: { disk }, settings: { config, layers } }: OpenDataOptions,
  directory: DataDirectory,
): Promise<void> {
  await recordSettings(disk, directory, controllerSettingsOf(layers.staticConfig));
  await recordAuthorizer(disk, directory, config.authorizerClassName);
}

function trackUncleanElections(controller: EmbeddedController): UncleanElections {
  const elections = new UncleanElections();
  controller.subscribe((delta) => elections.applyDelta(delta));
  return elections;
}

function openDirectory(
  { runtime, logger, settings }: OpenDataOptions,
  path: string,
  voterEndpoint: VoterEndpoint | undefined,
): Promise<DataDirectory> {
  const { config } = settings;
  const isBroker = config.processRoles.includes("broker");

  return DataDirectory.open({
    runtime,
    logger,
    path,
    nodeId: config.nodeId,
    voterEndpoint,
    features: isBroker ? undefined : featuresOfNewControllers,
    newClusterId: config.naruClusterId,
    approve: async (meta) => {
      if (meta === undefined) return;
      checkClusterId(config, { owner: path, clusterId: meta.clusterId });
      checkOwnsMetadata(runtime.disk, path, { ...meta, isBroker });
      await reconcileHistory({ runtime, logger, path, nodeId: config.nodeId });
    },
  });
}

async function voterEndpointOf({
  runtime,
  settings,
}: OpenDataOptions): Promise<VoterEndpoint | undefined> {
  const { advertisedController } = settings.listeners;
  if (advertisedController === undefined) return undefined;

  const { name, host, port } = listenerAddressOf(advertisedController);
  return { name, host: host === "" ? await runtime.network.canonicalHostName() : host, port };
}

async function startEmbeddedController(
  options: OpenDataOptions,
  directory: DataDirectory,
  log: MetadataLog,
): Promise<EmbeddedController> {
  const { runtime, logger } = options;
  const { config, layers } = options.settings;
  const producerIds =
    options.hasRandomProducerIds === true ? [randomFirstBlock(runtime.random)] : [];

  const controller = await EmbeddedController.start({
    runtime,
    logger,
    log,
    directoryId: directory.directoryId,
    bootstrapRecords:
      log.image.features.metadataVersion === 0
        ? [...readBootstrapRecords(runtime.disk, directory.path), ...producerIds]
        : [],
    onFailure: (error) => options.onFailure(error),
    config: {
      nodeId: config.nodeId,
      clusterId: directory.clusterId,
      sessionTimeoutMs: config.brokerSessionTimeoutMs,
      deleteTopicEnable: config.deleteTopicEnable,
      defaultPartitions: config.numPartitions,
      defaultReplicationFactor: layers.staticConfig.has("default.replication.factor")
        ? config.defaultReplicationFactor
        : undefined,
      isCaseInsensitive: runtime.disk.stat(`${directory.path}/META.PROPERTIES`) !== undefined,
      staticConfigs: layers.staticConfig,
    },
    elections: electionIntervals(config),
    guard: options.security,
  });

  if (controller.image.acls.size > 0 && !options.security.hasAuthorizer)
    advise({ logger }, "NARU_ACLS_NOT_ENFORCED", ACLS_NOT_ENFORCED);

  controller.subscribe((delta) => logUnsupportedMetadata(delta, logger));
  controller.subscribe((delta) => logClusterChanges(delta, logger));
  controller.subscribe((delta) => logPartitionChanges(delta, logger));
  controller.subscribe((delta) => warnOnListenerConflicts(delta, logger));
  options.metrics?.sources.push(new ControllerMetrics({ nodeId: config.nodeId, controller, log }));

  return controller;
}

function electionIntervals(config: BrokerConfig): ElectionIntervals {
  const balanceMs = config.leaderImbalanceCheckIntervalSeconds * 1_000;
  return {
    preferredMs: config.autoLeaderRebalanceEnable ? balanceMs : undefined,
    uncleanMs: config.uncleanLeaderElectionIntervalMs,
  };
}

/** Logs the features in the metadata that Naru does not support, at startup and on a change. */
function logUnsupportedMetadata({ image, featuresChanged }: MetadataDelta, logger: Logger): void {
  const unsupported = featuresChanged ? [...unsupportedFinalizedFeatures(image.features)] : [];
  if (unsupported.length > 0) {
    const names = unsupported.map(([name, level]) => `${name}=${level}`).join(", ");
    advise(
      { logger },
      "NARU_CONFIGURATION",
      `The cluster metadata has features that Naru does not support: ${names}. Their data is ` +
        "preserved, and they are not advertised to clients.",
    );
  }
}
