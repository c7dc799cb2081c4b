import { randomUuid } from "@naru/protocol";
import { DiskError, isDiskError, silentLogger, type Runtime } from "@naru/runtime";
// Imported statically, because a test may have faked the timers by the time a broker starts.
import { completeRuntime, nodeRuntime, withMemoryDisk } from "@naru/runtime/node";
import { FetchSessionCache } from "../apis/fetch-session-cache.ts";
import { RootLogger } from "../apis/root-logger.ts";
import { apiTable, requestTable } from "../apis/table.ts";
import type { LogConfig } from "../log/log-config.ts";
import { isCombinedNode } from "../config/combined-node.ts";
import { hasRemoteController } from "../config/config-checks.ts";
import { forgetJournalLoss, isJournalLost } from "../log/journal/replay-journal.ts";
import type { ParsedBrokerConfig } from "../config/parse-broker-config.ts";
import { featuresWithStreams, servedFeatures } from "../metadata/feature-levels.ts";
import { elrEnabled } from "../metadata/features-image.ts";
import type { MetadataDelta } from "../metadata/metadata-delta.ts";
import { LOST_DIRECTORY } from "../metadata/partition-image.ts";
import type { NetworkLimits } from "../network/network-limits.ts";
import { SocketServer } from "../network/socket-server.ts";
import { advertisedListeners } from "./advertised-listeners.ts";
import { BrokerLifecycle } from "./broker-lifecycle.ts";
import {
  readBrokerOptions,
  usesMemory,
  reportUnknownSettings,
  type BrokerOptions,
} from "./broker-options.ts";
import { BrokerServices } from "./broker-services.ts";
import type { Broker } from "./broker.ts";
import { openCombinedNode, type ControllerLauncher } from "./combined-node/open-combined-node.ts";
import { closeCoordinators, coordinatorsOf } from "./coordinators.ts";
import { readLastIncarnation, writeIncarnation } from "./data-folder/synced-incarnations.ts";
import { findDamage, isReplicated, outdatedReplicas } from "./find-damage.ts";
import { Housekeeping } from "./housekeeping.ts";
import { localStateOf, type LocalState } from "./local-state.ts";
import { logConfigOf } from "./log-settings.ts";
import { nameOf } from "./logs.ts";
import { misplacedReplicas } from "./misplaced-replicas.ts";
import { listenerAddressOf, networkLimitsOf } from "./network-settings.ts";
import { openBrokerOnlyNode } from "./open-broker-only-node.ts";
import { dataPathOf, openData, type OpenedData } from "./opened-data.ts";
import { ProducerIds } from "./producer-ids.ts";
import { publishedController } from "./published-controller.ts";
import { closeReplication } from "./replication.ts";
import { RunningBroker, type BrokerParts } from "./running-broker.ts";
import { createFirstUsers } from "./security/first-users.ts";
import { NodeSecurity } from "./security/node-security.ts";
import { withSuperuser } from "./security/test-security.ts";
import type { NodeMetrics } from "../metrics/node-metrics.ts";
import { measureBroker } from "./measure-broker.ts";
import { openMetricsEndpoint } from "./metrics-endpoint.ts";
import { intercepted, type HookedBrokerOptions, type TestHooks } from "./test-hooks.ts";

type AdvertisedListeners = Awaited<ReturnType<typeof advertisedListeners>>;

const MEMORY_FOLDER = "/naru-in-memory";

/**
 * Starts a broker in this process and resolves when it is ready for clients. Without `dataDir`, the
 * broker keeps all data in memory. Several brokers can run side by side, each on its own free port.
 *
 * Rejects with a ConfigError that lists all invalid settings, or with an error from opening the
 * data directory.
 *
 * @example
 * ```ts
 * import { startBroker } from "naru/broker";
 *
 * await using broker = await startBroker({ memory: true });
 * console.log(broker.bootstrapServers); // 127.0.0.1 and a free port
 * ```
 */
export async function startBroker(asked: BrokerOptions = {}): Promise<Broker> {
  const given = completeRuntime(asked.runtime ?? nodeRuntime());
  const options = { ...asked, security: withSuperuser(asked.security, given.random) };
  const isInMemory = usesMemory(options);
  const parsed = readBrokerOptions(isInMemory ? inMemory(options) : options);
  const logger = new RootLogger(options.logger ?? silentLogger);
  const { testHooks, controllerLauncher, ...own }: HookedBrokerOptions = asked;
  reportUnknownSettings(own, parsed, testHooks);
  for (const note of parsed.notes) logger.warn(note);
  const runtime = isInMemory ? withMemoryDisk(given) : given;
  const metricsEndpoint = await openMetricsEndpoint(runtime, logger, parsed);
  const { metrics, settings } = metricsEndpoint ?? { settings: parsed };
  let start: BrokerStart | undefined;
  try {
    const security = new NodeSecurity({
      runtime: given,
      logger: logger.forComponent("security"),
      settings,
      metrics,
    });
    start = new BrokerStart({
      runtime,
      logger,
      settings,
      security,
      metrics,
      testHooks,
      controllerLauncher,
    });
    return await start.run({
      isInMemory,
      metricsEndpoint,
      users: options,
      ownsRuntime: options.runtime === undefined,
    });
  } catch (error) {
    await start?.undo();
    await metricsEndpoint?.close();
    if (options.runtime === undefined) await runtime.workers.close();
    throw withFullDiskAdvice(error, dataPathOf(settings.config));
  }
}

function withFullDiskAdvice(cause: unknown, path: string): unknown {
  if (!isDiskError(cause) || cause.code !== "ENOSPC") return cause;
  const hint = `To delete old records while the broker is stopped, run: naru free-space --data-dir ${path}`;
  return new DiskError(`${cause.message} ${hint}`, {
    code: "ENOSPC",
    path: cause.path,
    hint,
    cause,
  });
}

/**
 * Test-friendly defaults for memory mode, which the user's config overrides. Groups rebalance
 * without delay, and timestamps from a fake clock may be years ahead of the broker's.
 */
const memoryConfigs = {
  "log.message.timestamp.after.max.ms": "9223372036854775807",
  "group.initial.rebalance.delay.ms": "0",
  "group.consumer.assignment.interval.ms": "0",
  "group.consumer.min.heartbeat.interval.ms": "100",
  "group.consumer.heartbeat.interval.ms": "100",
  "group.share.assignment.interval.ms": "0",
  "group.share.min.heartbeat.interval.ms": "100",
  "group.share.heartbeat.interval.ms": "100",
} as const;

function inMemory(options: BrokerOptions): BrokerOptions {
  const suited = Object.entries(memoryConfigs).map(([key, value]) => ({
    key,
    value,
    source: "memory mode",
  }));
  const configEntries = [...suited, ...(options.configEntries ?? [])];
  return { ...options, configEntries, dataDir: MEMORY_FOLDER };
}

function describeStart({
  nodeId,
  clusterId,
  path,
  isNew,
  cleanShutdown,
}: OpenedData["folder"]): string {
  const starting = `Starting broker ${nodeId} of cluster ${clusterId}`;
  if (isNew) return `${starting} in the new data directory ${path}.`;
  return cleanShutdown === undefined
    ? `${starting}. Recovering the logs in ${path} after an unclean shutdown.`
    : `${starting}. Loading the logs in ${path} after a clean shutdown.`;
}

/** Runs the startup steps, and tracks what they open so that a failed startup can close it. */
class BrokerStart {
  readonly #runtime: Runtime;
  readonly #logger: RootLogger;
  readonly #settings: ParsedBrokerConfig;
  readonly #security: NodeSecurity;
  readonly #metrics: NodeMetrics | undefined;
  readonly #testHooks: TestHooks | undefined;
  readonly #controllerLauncher: ControllerLauncher | undefined;
  readonly #undo: (() => void | Promise<void>)[] = [];
  /** Callbacks that cancel pending waits when the startup fails. */
  readonly #stopWaiting: (() => void)[] = [];
  #running: RunningBroker | undefined;
  #failure: unknown;
  /** The broker epoch is -1 until the broker is registered. */
  #identity: () => { readonly brokerId: number; readonly brokerEpoch: number };

  constructor(options: {
    runtime: Runtime;
    logger: RootLogger;
    settings: ParsedBrokerConfig;
    security: NodeSecurity;
    metrics: NodeMetrics | undefined;
    testHooks: TestHooks | undefined;
    controllerLauncher: ControllerLauncher | undefined;
  }) {
    this.#controllerLauncher = options.controllerLauncher;
    this.#testHooks = options.testHooks;
    this.#metrics = options.metrics;
    this.#security = options.security;
    this.#runtime = options.runtime;
    this.#logger = options.logger;
    this.#settings = options.settings;
    const brokerId = options.settings.config.nodeId;
    this.#identity = () => ({ brokerId, brokerEpoch: -1 });
  }

  async run(
    how: Pick<BrokerParts, "isInMemory" | "ownsRuntime" | "users" | "metricsEndpoint">,
  ): Promise<Broker> {
    const runtime = this.#runtime;
    const logger = this.#logger;
    const security = this.#security;
    const data = await this.#openData();
    const state = this.#localState(data, how);
    const { configs, logs, replicas, publisher, replication } = state;
    const incarnationId = randomUuid(runtime.random);
    const lifecycle = this.#lifecycle(data, state, incarnationId);
    this.#identity = () => lifecycle.identity;
    const producerIds = new ProducerIds(data.controller, () => lifecycle.identity);
    const { others, deadLetterLeaders } = replication;
    const { nodeId } = data.folder;
    const onFailure = (error: unknown): void => this.#fail(error);
    const local = { runtime, logger, replicas, publisher, configs, others, nodeId, onFailure };
    const controller = publishedController(data.controller, publisher);
    const coordinators = coordinatorsOf({ ...local, producerIds, controller, deadLetterLeaders });
    this.#undo.push(() => closeCoordinators(coordinators));
    const services = new BrokerServices({
      nodeId,
      clusterId: data.folder.clusterId,
      clock: runtime.clock,
      logger,
      controller,
      publisher,
      configs,
      replicas,
      producerIds,
      ...coordinators,
      kraftVersion: data.kraftVersion,
      security,
      disk: runtime.disk,
      logDir: data.folder.path,
    });
    this.#stopWaiting.push(() => lifecycle.stop());
    this.#throwIfFailed();
    const server = await this.#listen(services);
    this.#undo.push(() => server.close(0));
    logs.connectionCount = () => server.stats.connections;
    publisher.onPublished(() => server.updateLimits(this.#limits(services)));
    const { listeners } = this.#settings;
    const advertised = await advertisedListeners(listeners, server.endpoints, runtime.network);
    await this.#recoverAndRegister(data, state, { lifecycle, advertised, incarnationId });
    await this.#serveLogs(data, state);
    this.#waitForController("unfence this broker");
    await Promise.all([
      lifecycle.unfence().then(() => lifecycle.untilListed()),
      // Prefetch producer ids, so that new producers can start during a controller outage.
      hasRemoteController(configs.broker) ? producerIds.untilAvailable() : undefined,
      createFirstUsers({ runtime, controller, config: configs.broker }, how.users),
    ]);
    await publisher.whenPublished(data.controller.image.offset);
    this.#throwIfFailed();
    publisher.onPublished((delta) => lifecycle.published(delta));
    const parts = { ...local, ...how, data, logs, replication, lifecycle, coordinators, security };
    return this.#serve({ ...parts, server, advertised, sharePartitions: services.sharePartitions });
  }

  /** Starts to accept requests and to run periodic tasks. */
  #serve(started: Omit<BrokerParts, "housekeeping">): Broker {
    const { runtime, logger, logs, data, publisher, configs, replicas, server } = started;
    const { nodeId } = data.folder;
    server.open();
    const housekeeping = new Housekeeping({
      clock: runtime.clock,
      logger: this.#logger.forComponent("log"),
      logs,
      folder: data.folder,
      publisher,
      config: () => configs.broker,
      catchingUp: () => replicas.outOfSync(nodeId),
      onFailure: (error) => this.#fail(error),
    });
    const parts = { ...started, housekeeping };
    this.#running = new RunningBroker(parts);
    if (this.#metrics !== undefined) measureBroker(this.#metrics, parts);
    const count = [...replicas.all()].length;
    // Scripts wait for Apache Kafka's log message "Kafka Server started".
    logger.info(
      `Kafka Server started: broker ${nodeId} is accepting requests and hosts ${count} replica(s).`,
    );
    return this.#running;
  }

  #localState(data: OpenedData, { isInMemory }: { isInMemory: boolean }): LocalState {
    const state = localStateOf({
      runtime: this.#runtime,
      logger: this.#logger,
      settings: this.#settings,
      security: this.#security,
      metrics: this.#metrics,
      data,
      isInMemory,
      identity: () => this.#identity(),
      onFailure: (error) => this.#fail(error),
    });
    const { logs, publisher, replication } = state;
    this.#undo.push(() => logs.close({ clean: false }));
    this.#undo.push(() => closeReplication(replication));
    this.#undo.push(() => publisher.close());
    this.#stopWaiting.push(() => void publisher.close());
    return state;
  }

  /** Opens the data directory, with an embedded, combined or remote controller. */
  async #openData(): Promise<OpenedData> {
    const { config } = this.#settings;
    const isRemote = hasRemoteController(config);
    const options = {
      runtime: this.#runtime,
      logger: this.#logger.forComponent(isRemote ? "metadata" : "controller"),
      settings: this.#settings,
      security: this.#security,
      metrics: this.#metrics,
      onFailure: (error: unknown) => this.#fail(error),
    };
    const data = await (isCombinedNode(config)
      ? openCombinedNode(options, this.#controllerLauncher)
      : (isRemote ? openBrokerOnlyNode : openData)(options));
    this.#undo.push(() => data.folder.release());
    this.#undo.push(() => data.close());
    this.#logger.info(describeStart(data.folder));
    return data;
  }

  /**
   * Checks the logs, registers the broker, and takes its damaged replicas offline. The evidence of
   * damage stays on disk until the controller has committed that.
   */
  async #recoverAndRegister(
    { folder, controller }: OpenedData,
    { logs, configs }: LocalState,
    next: { lifecycle: BrokerLifecycle; advertised: AdvertisedListeners; incarnationId: string },
  ): Promise<void> {
    const { lifecycle, advertised, incarnationId } = next;
    const { config } = this.#settings;
    const { disk } = this.#runtime;
    const { brokers, features, topics } = controller.image;
    const read = readLastIncarnation(disk, folder, brokers.get(folder.nodeId));
    // A directory that holds the controller's own log cannot be older than the metadata.
    const last = { ...read, isUnknown: read.isUnknown && hasRemoteController(config) };
    const configOf = (topic: string): LogConfig => logConfigOf(configs.topic(topic));
    this.#metrics?.enter("recovering");
    await logs.replayJournal();
    const { damaged, unchecked } = await findDamage({
      logger: this.#logger,
      isJournalLost: isJournalLost(disk, folder.path),
      folder,
      logs,
      topics,
      last,
      configOf,
    });
    // A single node without ELR skips the file, as its controller ignores how the broker stopped.
    const isInCluster = hasRemoteController(config) || brokers.size > 1 || elrEnabled(features);
    const own = { incarnationId, isSynced: config.naruAcksAllFlush === "disk" };
    if (isInCluster && !last.isUnknown) await writeIncarnation(disk, folder, own, last);
    const isClean = last.isSynced && damaged.length === 0;
    this.#waitForController("register this broker");
    await lifecycle.register(advertised, isClean ? last.registered?.epoch : -1);
    this.#undo.push(() => lifecycle.stop());
    await lifecycle.untilInMetadata();
    this.#metrics?.waitFor(undefined);
    const offline = [...new Set([...damaged, ...unchecked])].filter(isReplicated);
    const names = new Set(offline.map(nameOf));
    const moved = misplacedReplicas(controller.image, folder.nodeId);
    await lifecycle.assignReplicas(LOST_DIRECTORY, offline);
    await lifecycle.assignReplicas(
      folder.directoryId,
      moved.filter((each) => !names.has(nameOf(each))),
    );
    this.#throwIfFailed();
    if (last.isUnknown) await writeIncarnation(disk, folder, own, last);
    await forgetJournalLoss(disk, folder.path);
  }

  /**
   * Starts serving the logs. Must run after the registration. Before it, the metadata may still
   * name this broker as a leader, and it would append in its previous leader epoch, at offsets that
   * its followers already have.
   */
  async #serveLogs(
    { controller, folder }: OpenedData,
    { logs, publisher, configs }: LocalState,
  ): Promise<void> {
    // Buffer the commits that arrive while the data directory is being cleaned up.
    const waiting: MetadataDelta[] = [];
    let take = (delta: MetadataDelta): void => void waiting.push(delta);
    this.#undo.push(controller.subscribe((delta) => take(delta)));
    const { topics, brokers } = waiting[0]!.image;
    await logs.tidy(topics);
    const configOf = (topic: string): LogConfig => logConfigOf(configs.topic(topic));
    await logs.delete(outdatedReplicas({ folder, topics, configOf }));
    if (hasRemoteController(configs.broker) || brokers.size > 1) {
      await logs.checkpoints.writeIfSpace(["highWatermark", "recoveryPoint"]);
    }
    take = (delta) => publisher.take(delta);
    for (const delta of waiting.splice(0)) take(delta);
    await publisher.whenPublished(controller.image.offset);
    await logs.endRecovery();
    this.#throwIfFailed();
    for (const line of [logs.describeRecovery(), configs.describeOverriddenMinIsr()]) {
      if (line !== undefined) this.#logger.warn(line);
    }
  }

  async undo(): Promise<void> {
    for (const step of this.#undo.toReversed()) {
      try {
        await step();
      } catch (error) {
        this.#logger.warn(`Cleanup after a failed startup also failed: ${String(error)}`);
      }
    }
  }

  #lifecycle(
    data: OpenedData,
    { publisher, configs }: LocalState,
    incarnationId: string,
  ): BrokerLifecycle {
    const { config } = this.#settings;
    const { folder } = data;
    const features = config.naruAllowStreamsVersion ? featuresWithStreams : servedFeatures;
    return new BrokerLifecycle({
      clock: this.#runtime.clock,
      logger: this.#logger,
      controller: data.controller,
      identity: {
        brokerId: folder.nodeId,
        clusterId: folder.clusterId,
        incarnationId,
        features: [...features].map(([name, { min, max }]) => ({
          name,
          minSupportedVersion: min,
          maxSupportedVersion: max,
        })),
        rack: config.brokerRack,
        logDirs: [folder.directoryId],
      },
      heartbeatIntervalMs: config.brokerHeartbeatIntervalMs,
      registrationTimeoutMs: config.initialBrokerRegistrationTimeoutMs,
      hasControlledShutdown: config.controlledShutdownEnable,
      onReplaced: (error) => this.#fail(error),
      isCordoned: () => configs.broker.cordonedLogDirs.length > 0,
      appliedOffset: () => publisher.image.offset,
    });
  }

  #listen(services: BrokerServices): Promise<SocketServer> {
    const { runtime, logger } = { runtime: this.#runtime, logger: this.#logger };
    const fetchSessions = new FetchSessionCache({
      clock: runtime.clock,
      random: runtime.random.fork("fetch-sessions"),
      slots: services.config().maxIncrementalFetchSessionCacheSlots,
    });
    const apis = apiTable(services, fetchSessions);
    return SocketServer.listen({
      runtime,
      logger,
      listeners: this.#settings.listeners.listeners.map(listenerAddressOf),
      table: requestTable(this.#testHooks ? intercepted(apis, services, this.#testHooks) : apis),
      limits: this.#limits(services),
      security: this.#security,
      observer: this.#metrics?.requests,
      backlog: services.config().socketListenBacklogSize,
      isHeld: true,
      onBug: (error) => this.#fail(error),
    });
  }

  #limits(services: BrokerServices): NetworkLimits {
    return networkLimitsOf(services.config(), {
      ...this.#settings,
      layers: services.configLayers(),
    });
  }

  #waitForController(action: string): void {
    if (hasRemoteController(this.#settings.config))
      this.#metrics?.waitFor(`the controller to ${action}.`);
  }

  #fail(error: unknown): void {
    this.#failure ??= error;
    if (this.#running !== undefined) this.#running.fail(error);
    else for (const stop of this.#stopWaiting) stop();
  }

  #throwIfFailed(): void {
    if (this.#failure !== undefined) throw this.#failure;
  }
}
