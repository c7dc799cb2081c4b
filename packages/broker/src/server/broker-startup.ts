import { randomUuid } from "@naru/protocol";
import { advise } from "@naru/runtime";
import { FetchSessionCache } from "../apis/fetch-session-cache.ts";
import type { RootLogger } from "../apis/root-logger.ts";
import { apiTable, requestTable } from "../apis/table.ts";
import { isCombinedNode } from "../config/combined-node.ts";
import { hasRemoteController } from "../config/config-checks.ts";
import type { ParsedBrokerConfig } from "../config/parse-broker-config.ts";
import type { ControllerChannel } from "../controller/controller-channel.ts";
import { clearJournalLoss, isJournalLost } from "../log/journal/replay-journal.ts";
import { featuresWithStreams, supportedFeatureRanges } from "../metadata/feature-levels.ts";
import { elrEnabled } from "../metadata/features-image.ts";
import type { MetadataDelta } from "../metadata/metadata-delta.ts";
import { LOST_DIRECTORY } from "../metadata/partition-image.ts";
import type { TopicsImage } from "../metadata/topics-image.ts";
import type { NodeMetrics } from "../metrics/node-metrics.ts";
import type { NetworkLimits } from "../network/network-limits.ts";
import { SocketServer } from "../network/socket-server.ts";
import { advertisedListeners, type AdvertisedListener } from "./advertised-listeners.ts";
import { BrokerLifecycle } from "./broker-lifecycle.ts";
import { BrokerServices } from "./broker-services.ts";
import type { Broker } from "./broker.ts";
import { ClusterGrowth } from "./cluster-growth.ts";
import { readRestoreTime } from "./backup/restore-time.ts";
import { openCombinedNode, type ControllerLauncher } from "./combined-node/open-combined-node.ts";
import { closeCoordinators, createCoordinators, type Coordinators } from "./coordinators.ts";
import type { DataDirectory, FoundPartition } from "./data-directory/data-directory.ts";
import { replaceHardLinks } from "./data-directory/replace-hard-links.ts";
import { recordStaticCompaction } from "./data-directory/static-compaction.ts";
import { readLastIncarnation, writeIncarnation } from "./data-directory/synced-incarnations.ts";
import { findDamage, isReplicated, markEmptiedReplicas, outdatedReplicas } from "./find-damage.ts";
import { Housekeeping } from "./housekeeping.ts";
import { createLocalState, type LocalState } from "./local-state.ts";
import { logConfigOf } from "./log-settings.ts";
import { nameOf, type Logs } from "./logs.ts";
import { checkCopiesExist, restoreTopicIds } from "./lost-topic-ids.ts";
import { registerBrokerMetrics } from "./register-metrics.ts";
import { misplacedReplicas } from "./misplaced-replicas.ts";
import { listenerAddressOf, networkLimitsOf } from "./network-settings.ts";
import { openBrokerOnlyNode } from "./open-broker-only-node.ts";
import { describeStartup, openData, type OpenedData } from "./opened-data.ts";
import { ProducerIds } from "./producer-ids.ts";
import { withMetadataWait } from "./published-controller.ts";
import { closeReplication } from "./replication.ts";
import { RunningBroker, type BrokerComponents, type BrokerEnvironment } from "./running-broker.ts";
import { createFirstUsers } from "./security/first-users.ts";
import { withTestHooks, type TestHooks } from "./test-hooks.ts";
import { createStartupTopics } from "./startup-topics.ts";

interface BrokerStartupOptions extends BrokerEnvironment {
  readonly logger: RootLogger;
  readonly settings: ParsedBrokerConfig;
  readonly metrics: NodeMetrics | undefined;
  readonly testHooks: TestHooks | undefined;
  readonly controllerLauncher: ControllerLauncher | undefined;
  readonly hasRandomProducerIds: boolean | undefined;
}

/** Runs the startup steps, and tracks what they open so that a failed startup can close it. */
export class BrokerStartup {
  readonly #options: BrokerStartupOptions;
  readonly #cleanupSteps: (() => void | Promise<void>)[] = [];
  /** Callbacks that cancel pending waits when the startup fails. */
  readonly #cancellations: (() => void)[] = [];
  #broker: RunningBroker | undefined;
  #failure: unknown;
  /** The broker epoch is -1 until the broker is registered. */
  #identity: () => { readonly brokerId: number; readonly brokerEpoch: number };

  constructor(options: BrokerStartupOptions) {
    this.#options = options;
    const brokerId = options.settings.config.nodeId;
    this.#identity = () => ({ brokerId, brokerEpoch: -1 });
  }

  async run(): Promise<Broker> {
    const { runtime, settings, users } = this.#options;

    const data = await this.#openData();
    const state = this.#createLocalState(data);
    const { configs, logs, publisher } = state;

    const incarnationId = randomUuid(runtime.random);
    const lifecycle = this.#createLifecycle(data, state, incarnationId);
    this.#identity = () => lifecycle.identity;

    const producerIds = new ProducerIds(data.controller, () => lifecycle.identity);
    const controller = withMetadataWait(data.controller, publisher);
    const coordinators = this.#createCoordinators(data, state, controller, producerIds);
    const services = this.#createServices(data, state, controller, producerIds, coordinators);
    this.#cancellations.push(() => lifecycle.stop());
    this.#throwIfFailed();

    // Bind before registering, because the advertised listeners need the ports.
    const server = await this.#bindListeners(services);
    this.#cleanupSteps.push(() => server.close(0));
    logs.connectionCount = () => server.stats.connections;
    publisher.onPublished(() => server.updateLimits(this.#networkLimits(services)));
    const { listeners } = settings;
    const advertised = await advertisedListeners(listeners, server.endpoints, runtime.network);

    await this.#recoverAndRegister(data, state, lifecycle, advertised, incarnationId);
    await this.#startReplicas(data, state);

    this.#reportWaitForController("unfence this broker");
    await Promise.all([
      lifecycle.unfence().then(() => lifecycle.untilListed()),
      // Prefetch producer ids, so that new producers can start during a controller outage.
      hasRemoteController(configs.broker) ? producerIds.untilAvailable() : undefined,
      createFirstUsers({ runtime, controller, config: configs.broker }, users),
    ]);
    await createStartupTopics(configs.broker.naruCreateTopics, controller, this.#options.logger);
    await publisher.whenPublished(data.controller.image.offset);
    this.#throwIfFailed();
    publisher.onPublished((delta) => lifecycle.onMetadataUpdate(delta));
    ClusterGrowth.watch(publisher, { logger: this.#options.logger, controller, configs });

    server.open();
    const housekeeping = this.#startHousekeeping(data, state);

    return this.#finish({
      data,
      state,
      lifecycle,
      coordinators,
      sharePartitions: services.sharePartitions,
      server,
      advertised,
      housekeeping,
    });
  }

  /** Closes everything that a failed `run` has opened, in reverse order. */
  async cleanUp(): Promise<void> {
    for (const step of this.#cleanupSteps.toReversed()) {
      try {
        await step();
      } catch (error) {
        this.#options.logger.warn(`Cleanup after a failed startup also failed: ${String(error)}`);
      }
    }
  }

  /** Opens the data directory, with an embedded, combined or remote controller. */
  async #openData(): Promise<OpenedData> {
    const { runtime, logger, settings, security, metrics, controllerLauncher } = this.#options;
    const isRemote = hasRemoteController(settings.config);
    const options = {
      runtime,
      logger: logger.forComponent(isRemote ? "metadata" : "controller"),
      settings,
      security,
      metrics,
      hasRandomProducerIds: this.#options.hasRandomProducerIds,
      onFailure: (error: unknown) => this.#fail(error),
    };

    let data: OpenedData;
    if (isCombinedNode(settings.config)) data = await openCombinedNode(options, controllerLauncher);
    else if (isRemote) data = await openBrokerOnlyNode(options);
    else data = await openData(options);
    this.#cleanupSteps.push(() => data.directory.release());
    this.#cleanupSteps.push(() => data.close());
    await recordStaticCompaction(runtime.disk, data.directory, settings.config);

    logger.info(describeStartup(data));
    return data;
  }

  #createLocalState(data: OpenedData): LocalState {
    const { runtime, logger, settings, security, metrics, isInMemory } = this.#options;
    const state = createLocalState({
      runtime,
      logger,
      settings,
      security,
      metrics,
      data,
      isInMemory,
      identity: () => this.#identity(),
      onFailure: (error) => this.#fail(error),
    });

    const { logs, publisher, replication } = state;
    this.#cleanupSteps.push(() => logs.close({ clean: false }));
    this.#cleanupSteps.push(() => closeReplication(replication));
    this.#cleanupSteps.push(() => publisher.close());
    this.#cancellations.push(() => void publisher.close());

    return state;
  }

  #createLifecycle(
    { directory, controller }: OpenedData,
    { publisher, configs }: LocalState,
    incarnationId: string,
  ): BrokerLifecycle {
    const { runtime, logger, settings } = this.#options;
    const { config } = settings;
    const features = config.naruAllowStreamsVersion ? featuresWithStreams : supportedFeatureRanges;

    return new BrokerLifecycle({
      clock: runtime.clock,
      logger,
      controller,
      identity: {
        brokerId: directory.nodeId,
        clusterId: directory.clusterId,
        incarnationId,
        features: [...features].map(([name, { min, max }]) => ({
          name,
          minSupportedVersion: min,
          maxSupportedVersion: max,
        })),
        rack: config.brokerRack,
        logDirs: [directory.directoryId],
      },
      heartbeatIntervalMs: config.brokerHeartbeatIntervalMs,
      registrationTimeoutMs: config.initialBrokerRegistrationTimeoutMs,
      hasControlledShutdown: config.controlledShutdownEnable,
      onReplaced: (error) => this.#fail(error),
      isCordoned: () => configs.broker.cordonedLogDirs.length > 0,
      appliedOffset: () => publisher.image.offset,
    });
  }

  #createCoordinators(
    { directory }: OpenedData,
    { configs, replicas, publisher, replication }: LocalState,
    controller: ControllerChannel,
    producerIds: ProducerIds,
  ): Coordinators {
    const { runtime, logger } = this.#options;
    const coordinators = createCoordinators({
      runtime,
      logger,
      nodeId: directory.nodeId,
      restoredAtMs: readRestoreTime(runtime.disk, directory.path),
      controller,
      publisher,
      configs,
      replicas,
      producerIds,
      otherBrokers: replication.otherBrokers,
      deadLetterLeaders: replication.deadLetterLeaders,
      onFailure: (error) => this.#fail(error),
    });

    this.#cleanupSteps.push(() => closeCoordinators(coordinators));
    return coordinators;
  }

  #createServices(
    { directory, kraftVersion }: OpenedData,
    { configs, replicas, publisher }: LocalState,
    controller: ControllerChannel,
    producerIds: ProducerIds,
    coordinators: Coordinators,
  ): BrokerServices {
    const { runtime, logger, security } = this.#options;

    return new BrokerServices({
      nodeId: directory.nodeId,
      clusterId: directory.clusterId,
      clock: runtime.clock,
      logger,
      controller,
      publisher,
      configs,
      replicas,
      producerIds,
      coordinators,
      kraftVersion,
      security,
      disk: runtime.disk,
      logDir: directory.path,
    });
  }

  /** Binds the listeners. No request is read until `SocketServer.open` is called. */
  #bindListeners(services: BrokerServices): Promise<SocketServer> {
    const { runtime, logger, settings, security, metrics, testHooks } = this.#options;

    const fetchSessions = new FetchSessionCache({
      clock: runtime.clock,
      random: runtime.random.fork("fetch-sessions"),
      slots: services.config().maxIncrementalFetchSessionCacheSlots,
    });
    const apis = apiTable(services, fetchSessions);

    return SocketServer.listen({
      runtime,
      logger,
      listeners: settings.listeners.listeners.map(listenerAddressOf),
      table: requestTable(testHooks ? withTestHooks(apis, services, testHooks) : apis),
      limits: this.#networkLimits(services),
      security,
      observer: metrics?.requests,
      backlog: services.config().socketListenBacklogSize,
      startsPaused: true,
      onBug: (error) => this.#fail(error),
    });
  }

  #networkLimits(services: BrokerServices): NetworkLimits {
    const { listeners } = this.#options.settings;
    return networkLimitsOf(services.config(), { listeners, layers: services.configLayers() });
  }

  /**
   * Checks the logs, registers the broker, and takes its damaged replicas offline. The evidence of
   * damage stays on disk until the controller has committed that.
   */
  async #recoverAndRegister(
    { directory, controller }: OpenedData,
    { logs, configs }: LocalState,
    lifecycle: BrokerLifecycle,
    advertised: readonly AdvertisedListener[],
    incarnationId: string,
  ): Promise<void> {
    const { runtime, logger, settings, metrics } = this.#options;
    const { config } = settings;
    const { disk } = runtime;
    const { brokers, features, topics } = controller.image;

    const stored = readLastIncarnation(disk, directory, brokers.get(directory.nodeId));
    // A directory that holds the controller's own log cannot be older than the metadata.
    const lastIncarnation = {
      ...stored,
      isUnknown: stored.isUnknown && hasRemoteController(config),
    };

    metrics?.setState("recovering");
    await logs.replayJournal();
    const logsWithoutTopicId = await this.#repairTopicIds(directory, logs, topics);
    checkCopiesExist(logsWithoutTopicId, topics, directory.nodeId);

    const { damaged, unchecked } = await findDamage({
      logger,
      isJournalLost: isJournalLost(disk, directory.path),
      directory,
      logs,
      topics,
      lastIncarnation,
      configOf: (topic) => logConfigOf(configs.topic(topic)),
    });

    // A single node without ELR skips the file, as its controller ignores how the broker stopped.
    const isInCluster = hasRemoteController(config) || brokers.size > 1 || elrEnabled(features);
    const current = { incarnationId, isSynced: config.naruAcksAllFlush === "disk" };
    if (isInCluster && !lastIncarnation.isUnknown)
      await writeIncarnation(disk, directory, current, lastIncarnation);

    const isClean = lastIncarnation.isSynced && damaged.length === 0;
    this.#reportWaitForController("register this broker");
    await lifecycle.register(advertised, isClean ? lastIncarnation.registered?.epoch : -1);
    this.#cleanupSteps.push(() => lifecycle.stop());
    await lifecycle.untilInMetadata();
    metrics?.setWaitingFor(undefined);
    // The other replicas may have registered with the same damage in the meantime.
    checkCopiesExist(logsWithoutTopicId, controller.image.topics, directory.nodeId);

    const offline = [...new Set([...damaged, ...unchecked])].filter(isReplicated);
    const offlineNames = new Set(offline.map(nameOf));
    const misplaced = misplacedReplicas(controller.image, directory.nodeId);
    await lifecycle.assignReplicas(LOST_DIRECTORY, offline);
    await lifecycle.assignReplicas(
      directory.directoryId,
      misplaced.filter((replica) => !offlineNames.has(nameOf(replica))),
    );
    this.#throwIfFailed();

    if (lastIncarnation.isUnknown)
      await writeIncarnation(disk, directory, current, lastIncarnation);
    await clearJournalLoss(disk, directory.path);
  }

  /** Repairs the `partition.metadata` files, and returns the logs whose topic is still unknown. */
  async #repairTopicIds(
    directory: DataDirectory,
    { reserve, checkpoints }: Logs,
    topics: TopicsImage,
  ): Promise<FoundPartition[]> {
    const { runtime, logger, settings } = this.#options;
    const { disk } = runtime;
    const partitionDirs = directory.partitions();

    await replaceHardLinks(partitionDirs, { disk, logger, reserve });

    const hasEmbeddedController = !hasRemoteController(settings.config);
    const evidence = { disk, logger, directory, checkpoints, topics, hasEmbeddedController };
    return await restoreTopicIds(partitionDirs, evidence);
  }

  /**
   * Starts the replicas as leaders and followers. Must run after the registration. Before it, the
   * metadata may still name this broker as a leader, and it would append in its previous leader
   * epoch, at offsets that its followers already have.
   */
  async #startReplicas(
    { directory, controller }: OpenedData,
    { logs, publisher, configs }: LocalState,
  ): Promise<void> {
    // Buffer the commits that arrive while the data directory is being cleaned up.
    const buffered: MetadataDelta[] = [];
    let onDelta = (delta: MetadataDelta): void => void buffered.push(delta);
    this.#cleanupSteps.push(controller.subscribe((delta) => onDelta(delta)));
    const { topics, brokers } = buffered[0]!.image;

    await logs.cleanUpDirectories(topics);
    await markEmptiedReplicas(this.#options.runtime.disk, { directory, logs, topics });
    await logs.delete(
      outdatedReplicas({
        directory,
        topics,
        configOf: (topic) => logConfigOf(configs.topic(topic)),
      }),
    );
    if (hasRemoteController(configs.broker) || brokers.size > 1) {
      await logs.checkpoints.writeIfSpace(["highWatermark", "recoveryPoint"]);
    }

    onDelta = (delta) => publisher.enqueueDelta(delta);
    for (const delta of buffered.splice(0)) onDelta(delta);
    await publisher.whenPublished(controller.image.offset);
    await logs.endRecovery();
    this.#throwIfFailed();

    const recovery = logs.describeRecovery();
    if (recovery !== undefined) this.#options.logger.warn(recovery);
    for (const override of configs.describeDynamicOverrides())
      advise(this.#options, "NARU_CONFIGURATION", override);
  }

  #startHousekeeping(
    { directory, checkMetadataExists }: OpenedData,
    { configs, logs, replicas, publisher, totalRetention, backups }: LocalState,
  ): Housekeeping {
    const { runtime, logger } = this.#options;

    return new Housekeeping({
      clock: runtime.clock,
      logger: logger.forComponent("log"),
      logs,
      directory,
      publisher,
      totalRetention,
      backups,
      config: () => configs.broker,
      checkFilesExist: () => {
        logs.checkFilesExist();
        checkMetadataExists?.();
      },
      outOfSyncLogs: () => replicas.outOfSyncNames(directory.nodeId),
      onFailure: (error) => this.#fail(error),
    });
  }

  /** Hands the components over to a running broker, which handles all later failures. */
  #finish(components: BrokerComponents): Broker {
    const { runtime, logger, metrics } = this.#options;

    this.#broker = new RunningBroker(this.#options, components);
    if (metrics !== undefined) registerBrokerMetrics(metrics, components, runtime.clock);

    const { nodeId } = components.data.directory;
    const replicaCount = [...components.state.replicas.all()].length;
    // Scripts wait for Apache Kafka's log message "Kafka Server started".
    logger.info(
      `Kafka Server started: broker ${nodeId} is accepting requests and hosts ${replicaCount} replica(s).`,
    );

    return this.#broker;
  }

  #reportWaitForController(action: string): void {
    const { settings, metrics } = this.#options;
    if (hasRemoteController(settings.config))
      metrics?.setWaitingFor(`the controller to ${action}.`);
  }

  #fail(error: unknown): void {
    this.#failure ??= error;
    if (this.#broker !== undefined) this.#broker.fail(error);
    else for (const cancel of this.#cancellations) cancel();
  }

  #throwIfFailed(): void {
    if (this.#failure !== undefined) throw this.#failure;
  }
}
