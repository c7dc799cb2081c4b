import type { ErrorName } from "@naru/protocol";
import type { Clock } from "@naru/runtime";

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
import type { TopicImage } from "../metadata/topics-image.ts";
import type { SharePartitions } from "../share-partition/share-partitions.ts";
import type { Replicas } from "../partition/replicas.ts";
import type { RootLogger } from "./root-logger.ts";
import type { ReplicationThrottle } from "../partition/replication-throttle.ts";

/** The broker's interface for API handlers. Each handler selects what it needs with `Pick`. */
export interface ApiBroker {
  readonly nodeId: number;
  readonly clusterId: string;
  readonly clock: Clock;
  readonly logger: RootLogger;
  readonly controller: ControllerChannel;
  /** The partitions that have a replica on this broker. */
  readonly replicas: Pick<Replicas, "byName" | "byId" | "topicNameOf">;
  readonly groups: GroupCoordinator;
  readonly transactions: TransactionCoordinator;
  /** Writes transaction markers into partitions that this broker leads. */
  readonly markers: MarkerWriter;
  /** The share state that this broker coordinates. */
  readonly shareCoordinator: ShareCoordinator;
  /** The share sessions, and the share partitions that this broker leads. */
  readonly sharePartitions: SharePartitions;
  /** The share state of the whole cluster. */
  readonly shareState: ShareStatePersister;
  /** Returns the high watermarks of partitions, whichever brokers lead them. */
  readonly latestOffsets: (
    topic: TopicImage,
    partitions: readonly number[],
  ) => Promise<ReadonlyMap<number, number | ErrorName>>;
  /** Throttles replication traffic to followers that are catching up. */
  readonly leaderThrottle: ReplicationThrottle;
  /** `replica.selector.class`: whether consumers are redirected to a follower in their rack. */
  readonly selectsReplicaByRack: boolean;
  /** Returns the latest metadata image that this broker has replayed. */
  image(): MetadataImage;
  /** Returns the image served to clients, which omits new partitions until their logs exist. */
  advertisedImage(): MetadataImage;
  /** Returns the finalized kraft.version, or 0 if there is none. It is not part of the image. */
  kraftVersion(): number;
  config(): BrokerConfig;
  shareGroupConfig(groupId: string): ShareGroupConfig;
  /** Returns the configuration sources from which `config` is resolved. */
  configLayers(): BrokerConfigLayers;
  /** Validates a listener's key and trust stores. Returns an error message if they are invalid. */
  checkStores(layers: BrokerConfigLayers, listenerName: string): string | undefined;
  logDirs(): Iterable<LogDirView>;
  verificationSettings(): VerificationSettings;
  /** `fetch.max.bytes`: the maximum size of a Fetch response, regardless of the client's limit. */
  fetchMaxBytes(): number;
  /** Returns the next producer id from the block that the controller allocated to this broker. */
  nextProducerId(): Promise<number | ErrorName>;
  /** Resolves when a producer id is available, or when allocating a block has failed. */
  untilProducerIdAvailable(): Promise<void>;
}

/** Settings for verifying that a partition is part of a transaction. */
export interface VerificationSettings {
  /** `transaction.partition.verification.enable`. */
  readonly isEnabled: boolean;
  /** `add.partitions.to.txn.retry.backoff.ms`. */
  readonly retryBackoffMs: number;
  /** `add.partitions.to.txn.retry.backoff.max.ms`: the retries stop after this time. */
  readonly retryMaxMs: number;
}

/** A log directory and its replicas. */
export interface LogDirView {
  readonly path: string;
  /** KAFKA_STORAGE_ERROR if the directory is offline. */
  readonly error: ErrorName;
  /** Whether the directory is excluded from new replica placements (KIP-1066). */
  readonly isCordoned?: boolean;
  /** Size of the volume, or -1 if unknown. */
  readonly totalBytes: number;
  readonly usableBytes: number;
  readonly replicas: Iterable<ReplicaSizeView>;
}

export interface ReplicaSizeView {
  readonly topic: string;
  readonly partition: number;
  readonly sizeBytes: number;
  readonly logEndOffset: number;
  readonly highWatermark: number;
}
