import type { ErrorName } from "@naru/protocol";
import type { Clock, Disk } from "@naru/runtime";
import type {
  ApiBroker,
  LogDirView,
  ReplicaSizeView,
  VerificationSettings,
} from "../apis/api-broker.ts";
import type { RootLogger } from "../apis/root-logger.ts";
import type { ControllerChannel } from "../controller/controller-channel.ts";
import type { GroupCoordinator } from "../coordinator/group/group-coordinator.ts";
import type {
  MarkerWriter,
  TransactionCoordinator,
} from "../coordinator/transaction/transaction-coordinator.ts";
import type { BrokerConfig } from "../config/broker-config.ts";
import type { BrokerConfigLayers } from "../config/config-layers.ts";
import type { ShareGroupConfig } from "../config/share-group-config.ts";
import type { ShareCoordinator } from "../coordinator/share/share-coordinator.ts";
import type { ShareStatePersister } from "../coordinator/share/share-state-persister.ts";
import type { MetadataImage } from "../metadata/metadata-image.ts";
import { SharePartitions } from "../share-partition/share-partitions.ts";
import type { Replicas } from "../partition/replicas.ts";
import type { ClusterConfigs } from "./cluster-configs.ts";
import type { Coordinators } from "./coordinators.ts";
import type { MetadataPublisher } from "./metadata-publisher.ts";
import type { ProducerIds } from "./producer-ids.ts";
import type { NodeSecurity } from "./security/node-security.ts";
import type { ReplicationThrottle } from "../partition/replication-throttle.ts";
import { createThrottle } from "./throttles.ts";

export interface BrokerServicesOptions {
  readonly nodeId: number;
  readonly clusterId: string;
  readonly clock: Clock;
  readonly logger: RootLogger;
  readonly controller: ControllerChannel;
  readonly publisher: MetadataPublisher;
  readonly configs: ClusterConfigs;
  readonly replicas: Replicas;
  readonly producerIds: ProducerIds;
  readonly coordinators: Coordinators;
  readonly kraftVersion: () => number;
  readonly security: NodeSecurity;
  readonly disk: Disk;
  readonly logDir: string;
}

/** Implements `ApiBroker` on top of the broker's components. */
export class BrokerServices implements ApiBroker {
  readonly nodeId: number;
  readonly clusterId: string;
  readonly clock: Clock;
  readonly logger: RootLogger;
  readonly controller: ControllerChannel;
  readonly replicas: Replicas;
  readonly groups: GroupCoordinator;
  readonly transactions: TransactionCoordinator;
  readonly markers: MarkerWriter;
  readonly shareCoordinator: ShareCoordinator;
  readonly shareState: ShareStatePersister;
  readonly latestOffsets: ApiBroker["latestOffsets"];
  readonly sharePartitions: SharePartitions;
  readonly leaderThrottle: ReplicationThrottle;
  readonly selectsReplicaByRack: boolean;
  readonly #options: BrokerServicesOptions;

  constructor(options: BrokerServicesOptions) {
    this.#options = options;
    this.nodeId = options.nodeId;
    this.clusterId = options.clusterId;
    this.clock = options.clock;
    this.logger = options.logger;
    this.controller = options.controller;
    this.replicas = options.replicas;

    const { coordinators } = options;
    this.groups = coordinators.groups;
    this.transactions = coordinators.transactions;
    this.markers = coordinators.markers;
    this.shareCoordinator = coordinators.shareCoordinator;
    this.shareState = coordinators.shareState;
    this.latestOffsets = coordinators.latestOffsets;

    this.sharePartitions = new SharePartitions({
      clock: options.clock,
      logger: options.logger,
      persister: coordinators.shareState,
      deadLetters: coordinators.deadLetters,
      sessionsMax: options.configs.broker.groupShareMaxShareSessions,
      catchUp: () => options.controller.catchUp(),
      configOf: (groupId) => this.shareGroupConfig(groupId),
    });
    this.leaderThrottle = createThrottle("leader", options);
    this.selectsReplicaByRack = options.configs.broker.replicaSelectorClass !== null;
  }

  image(): MetadataImage {
    return this.#options.publisher.image;
  }

  advertisedImage(): MetadataImage {
    return this.#options.publisher.advertisedImage;
  }

  kraftVersion(): number {
    return this.#options.kraftVersion();
  }

  config(): BrokerConfig {
    return this.#options.configs.broker;
  }

  shareGroupConfig(groupId: string): ShareGroupConfig {
    return this.#options.configs.shareGroup(groupId);
  }

  configLayers(): BrokerConfigLayers {
    return this.#options.configs.layers;
  }

  checkStores(layers: BrokerConfigLayers, listenerName: string): string | undefined {
    return this.#options.security.checkStores(layers, listenerName);
  }

  verificationSettings(): VerificationSettings {
    const config = this.config();
    return {
      isEnabled: config.transactionPartitionVerificationEnable,
      retryBackoffMs: config.addPartitionsToTxnRetryBackoffMs,
      retryMaxMs: config.addPartitionsToTxnRetryBackoffMaxMs,
    };
  }

  fetchMaxBytes(): number {
    return this.#options.configs.broker.fetchMaxBytes;
  }

  nextProducerId(): Promise<number | ErrorName> {
    return this.#options.producerIds.next();
  }

  untilProducerIdAvailable(): Promise<void> {
    return this.#options.producerIds.untilAvailable();
  }

  logDirs(): Iterable<LogDirView> {
    return [
      {
        path: this.#options.logDir,
        error: "NONE",
        isCordoned: this.config().cordonedLogDirs.length > 0,
        ...this.#options.disk.space(this.#options.logDir),
        replicas: replicaSizes(this.replicas),
      },
    ];
  }
}

function* replicaSizes(replicas: Replicas): Iterable<ReplicaSizeView> {
  for (const { topic, index, log } of replicas.all()) {
    yield {
      topic,
      partition: index,
      sizeBytes: log.sizeBytes,
      logEndOffset: log.logEndOffset,
      highWatermark: log.highWatermark,
    };
  }
}
