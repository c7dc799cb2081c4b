import { randomUuid } from "@naru/protocol";
import { silentLogger, type Runtime } from "@naru/runtime";
// Loaded with this module, not at the first start: by then a test may have faked the timers.
import { nodeRuntime, withMemoryDisk } from "@naru/runtime/node";
import { FetchSessionCache } from "../apis/fetch-session-cache.ts";
import { RootLogger } from "../apis/root-logger.ts";
import { apiTable, requestTable } from "../apis/table.ts";
import { HotTail } from "../log/hot-tail.ts";
import { WriteTurn } from "../log/write-turn.ts";
import { isBrokerAlone } from "../config/config-checks.ts";
import type { ParsedBrokerConfig } from "../config/parse-broker-config.ts";
import { servedFeatures } from "../metadata/feature-levels.ts";
import { elrEnabled } from "../metadata/features-image.ts";
import type { NetworkLimits } from "../network/network-limits.ts";
import { SocketServer, type ListenerAddress } from "../network/socket-server.ts";
import { Replicas } from "../partition/replicas.ts";
import { advertisedListeners } from "./advertised-listeners.ts";
import { BrokerLifecycle } from "./broker-lifecycle.ts";
import { namesFolder, readBrokerOptions, type BrokerOptions } from "./broker-options.ts";
import { BrokerServices } from "./broker-services.ts";
import type { Broker } from "./broker.ts";
import { ClusterConfigs } from "./cluster-configs.ts";
import { closeCoordinators, coordinatorsOf } from "./coordinators.ts";
import { beginIncarnation } from "./data-folder/synced-incarnations.ts";
import { Housekeeping } from "./housekeeping.ts";
import { Logs } from "./logs.ts";
import { MetadataPublisher } from "./metadata-publisher.ts";
import { listenerAddressOf, networkLimitsOf } from "./network-settings.ts";
import { joinCluster } from "./remote-controller/join-cluster.ts";
import { openData, type OpenedData } from "./opened-data.ts";
import { ProducerIds } from "./producer-ids.ts";
import { publishedController } from "./published-controller.ts";
import { closeReplication, followBrokers, replicationOf, type Replication } from "./replication.ts";
import { RunningBroker, type BrokerParts } from "./running-broker.ts";
import { createFirstUsers } from "./security/first-users.ts";
import { NodeSecurity } from "./security/node-security.ts";
import { withSuperuser } from "./security/test-security.ts";
import { throttleOf } from "./throttles.ts";

const MEMORY_FOLDER = "/naru-in-memory";

/**
 * Starts a broker in this process and resolves once clients may produce to it. Without `dataDir` it
 * keeps everything in memory; several run side by side, each on a free port of its own.
 *
 * Rejects with a ConfigError that lists all wrong settings, or with the error of the data folder.
 */
export async function startBroker(asked: BrokerOptions = {}): Promise<Broker> {
  const given = asked.runtime ?? nodeRuntime();
  const options = { ...asked, security: withSuperuser(asked.security, given.random) };
  const isInMemory = options.memory ?? (options.dataDir === undefined && !namesFolder(options));
  const settings = readBrokerOptions(isInMemory ? inMemory(options) : options);
  const logger = new RootLogger(options.logger ?? silentLogger);
  for (const note of settings.notes) logger.warn(note);
  const security = new NodeSecurity({ runtime: given, logger, settings });
  const runtime = isInMemory ? withMemoryDisk(given) : given;
  const start = new BrokerStart({ runtime, logger, settings, security });
  try {
    return await start.run({
      isInMemory,
      users: options,
      ownsRuntime: options.runtime === undefined,
    });
  } catch (error) {
    await start.undo();
    if (options.runtime === undefined) await runtime.workers.close();
    throw error;
  }
}

/**
 * Defaults for tests, which the user's own keys override: a group does not wait for more members,
 * and a fake clock may be years ahead of the broker's.
 */
const memoryConfigs = {
  "log.message.timestamp.after.max.ms": "9223372036854775807",
  "group.initial.rebalance.delay.ms": "0",
  "group.consumer.assignment.interval.ms": "0",
  "group.consumer.min.heartbeat.interval.ms": "100",
  "group.consumer.heartbeat.interval.ms": "100",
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

/** The steps of a start. It keeps what was opened, so that a failed start can close it again. */
class BrokerStart {
  readonly #runtime: Runtime;
  readonly #logger: RootLogger;
  readonly #settings: ParsedBrokerConfig;
  readonly #security: NodeSecurity;
  readonly #undo: (() => void | Promise<void>)[] = [];
  /** Ends the waits of a start that has failed. */
  readonly #stopWaiting: (() => void)[] = [];
  #running: RunningBroker | undefined;
  #failure: unknown;
  /** Known once the broker is registered. */
  #identity: () => { readonly brokerId: number; readonly brokerEpoch: number };

  constructor(options: {
    runtime: Runtime;
    logger: RootLogger;
    settings: ParsedBrokerConfig;
    security: NodeSecurity;
  }) {
    this.#security = options.security;
    this.#runtime = options.runtime;
    this.#logger = options.logger;
    this.#settings = options.settings;
    const brokerId = options.settings.config.nodeId;
    this.#identity = () => ({ brokerId, brokerEpoch: -1 });
  }

  async run(how: Pick<BrokerParts, "isInMemory" | "ownsRuntime" | "users">): Promise<Broker> {
    const runtime = this.#runtime;
    const logger = this.#logger;
    const security = this.#security;
    const data = await this.#openData();
    const { configs, logs, replicas, publisher, replication } = this.#localState(data);
    this.#undo.push(() => logs.close({ clean: false }));
    this.#undo.push(() => closeReplication(replication));
    this.#undo.push(() => publisher.close());
    this.#stopWaiting.push(() => void publisher.close());
    const lifecycle = await this.#lifecycle(data, { publisher, configs });
    this.#identity = () => lifecycle.identity;
    const producerIds = new ProducerIds(data.controller, () => lifecycle.identity);
    const { others } = replication;
    const { nodeId } = data.folder;
    const local = { runtime, logger, replicas, publisher, configs, others, nodeId };
    const coordinators = coordinatorsOf({ ...local, producerIds });
    this.#undo.push(() => closeCoordinators(coordinators));
    const controller = publishedController(data.controller, publisher);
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
    const server = await this.#listen(services);
    this.#undo.push(() => server.close(0));
    publisher.onPublished(() => server.updateLimits(this.#limits(services)));
    const advertised = await this.#takePlace(lifecycle, server);
    await this.#openLogs(data, { logs, publisher, configs });
    await lifecycle.assignReplicas(data.folder.directoryId);
    await Promise.all([
      lifecycle.unfence(),
      // So that new producers can write while the controller is away.
      isBrokerAlone(configs.broker) ? producerIds.atHand() : undefined,
      createFirstUsers({ runtime, controller, config: configs.broker }, how.users),
    ]);
    await publisher.whenPublished(data.controller.image.offset);
    this.#throwIfFailed();
    publisher.onPublished((delta) => lifecycle.published(delta));
    server.open();

    const housekeeping = new Housekeeping({
      clock: runtime.clock,
      logger,
      logs,
      folder: data.folder,
      publisher,
      config: () => configs.broker,
      onFailure: (error) => this.#fail(error),
    });
    const parts = { ...local, ...how, data, logs, replication, lifecycle, coordinators, security };
    this.#running = new RunningBroker({ ...parts, housekeeping, server, advertised });
    return this.#running;
  }

  /** With its controller in this process, or in another. */
  async #openData(): Promise<OpenedData> {
    const open = isBrokerAlone(this.#settings.config) ? joinCluster : openData;
    const data = await open({
      runtime: this.#runtime,
      logger: this.#logger,
      settings: this.#settings,
      security: this.#security,
      onFailure: (error) => this.#fail(error),
    });
    this.#undo.push(() => data.folder.release());
    this.#undo.push(() => data.close());
    return data;
  }

  /** Registers the broker, and resolves to how clients reach it. */
  async #takePlace(
    lifecycle: BrokerLifecycle,
    server: SocketServer,
  ): Promise<readonly ListenerAddress[]> {
    const { listeners } = this.#settings;
    const { network } = this.#runtime;
    const advertised = await advertisedListeners(listeners, server.endpoints, network);
    await lifecycle.register(advertised);
    this.#undo.push(() => lifecycle.stop());
    await lifecycle.untilInMetadata();
    this.#throwIfFailed();
    return advertised;
  }

  /**
   * Comes after the registration. Before it the metadata may name this broker as a leader, and it
   * would append in the epoch of its earlier life, at offsets that its followers have already.
   */
  async #openLogs(
    { controller }: OpenedData,
    {
      logs,
      publisher,
      configs,
    }: { logs: Logs; publisher: MetadataPublisher; configs: ClusterConfigs },
  ): Promise<void> {
    await logs.tidy(controller.image.topics);
    this.#undo.push(controller.subscribe((delta) => publisher.take(delta)));
    await publisher.whenPublished(controller.image.offset);
    await logs.endRecovery();
    this.#throwIfFailed();
    for (const line of [logs.describeRecovery(), configs.describeOverruled()]) {
      if (line !== undefined) this.#logger.warn(line);
    }
  }

  async undo(): Promise<void> {
    for (const step of this.#undo.toReversed()) {
      try {
        await step();
      } catch (error) {
        this.#logger.warn(`After a failed start: ${String(error)}`);
      }
    }
  }

  #localState(data: OpenedData): {
    configs: ClusterConfigs;
    logs: Logs;
    replicas: Replicas;
    publisher: MetadataPublisher;
    replication: Replication;
  } {
    const { config, layers } = this.#settings;
    const { nodeId } = data.folder;
    const configs = new ClusterConfigs({
      fixed: layers.fixed,
      nodeId,
      image: data.controller.image.configs,
    });
    const onFailure = (error: unknown): void => this.#fail(error);
    const logs = new Logs({
      runtime: this.#runtime,
      logger: this.#logger,
      folder: data.folder,
      tail: new HotTail(config.naruHotTailBytes),
      turn: new WriteTurn(this.#runtime.clock),
      decompressedBatchBytesMax: config.naruDecompressedBatchMaxBytes,
      recoveryThreads: configs.broker.numRecoveryThreadsPerDataDir,
      onDiskFailure: onFailure,
    });
    const replicas = new Replicas();
    const acksAllFlush = config.naruAcksAllFlush === "page-cache" ? "page-cache" : "disk";
    const replication = replicationOf({
      runtime: this.#runtime,
      logger: this.#logger,
      controller: data.controller,
      replicas,
      listenerName: this.#settings.listeners.interBrokerListenerName,
      security: this.#security.listeners.toBrokers,
      identity: () => this.#identity(),
      image: () => data.controller.image,
      config: () => configs.broker,
      followerThrottle: throttleOf("follower", { clock: this.#runtime.clock, configs }),
      onTruncated: () => logs.checkpointRecoveryPoints(),
    });
    const publisher = new MetadataPublisher({
      clock: this.#runtime.clock,
      nodeId,
      replicas,
      logs,
      configs,
      acksAllFlush,
      fetchers: replication.fetchers,
      onCaughtUp: (partition) => replication.isrChanges.mayGrow(partition),
      logger: this.#logger,
      onFailure,
    });
    publisher.onPublished((delta) => followBrokers(replication, delta));
    return { configs, logs, replicas, publisher, replication };
  }

  async #lifecycle(
    data: OpenedData,
    { publisher, configs }: { publisher: MetadataPublisher; configs: ClusterConfigs },
  ): Promise<BrokerLifecycle> {
    const { config } = this.#settings;
    const { folder } = data;
    const { brokers, features } = data.controller.image;
    const incarnationId = randomUuid(this.#runtime.random);
    // A lone node without ELR saves the syncs: its controller does not ask how it has stopped.
    const mayBeAsked = isBrokerAlone(config) || elrEnabled(features);
    const previousBrokerEpoch = await beginIncarnation(this.#runtime.disk, folder, {
      incarnationId,
      isSynced: mayBeAsked && config.naruAcksAllFlush === "disk",
      registered: brokers.get(folder.nodeId),
    });
    return new BrokerLifecycle({
      clock: this.#runtime.clock,
      logger: this.#logger,
      controller: data.controller,
      identity: {
        brokerId: folder.nodeId,
        clusterId: folder.clusterId,
        incarnationId,
        features: [...servedFeatures].map(([name, { min, max }]) => ({
          name,
          minSupportedVersion: min,
          maxSupportedVersion: max,
        })),
        rack: config.brokerRack,
        logDirs: [folder.directoryId],
        previousBrokerEpoch,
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
      table: requestTable(apis),
      limits: this.#limits(services),
      security: this.#security,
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

  #fail(error: unknown): void {
    this.#failure ??= error;
    if (this.#running !== undefined) this.#running.fail(error);
    else for (const stop of this.#stopWaiting) stop();
  }

  #throwIfFailed(): void {
    if (this.#failure !== undefined) throw this.#failure;
  }
}
