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

/** The broker as its APIs see it. A handler names the members that it needs with `Pick`. */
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
  /** Limits what this broker sends to replicas that catch up. */
  readonly leaderThrottle: ReplicationThrottle;
  /** `replica.selector.class`: whether consumers are sent to a follower in their rack. */
  readonly selectsReplicaByRack: boolean;
  /** The cluster metadata, as far as this broker has replayed it. */
  image(): MetadataImage;
  /** The metadata that clients discover. It omits new partitions until their logs exist here. */
  advertisedImage(): MetadataImage;
  /** The finalized level of kraft.version, which the image does not hold; 0 when there is none. */
  kraftVersion(): number;
  config(): BrokerConfig;
  shareGroupConfig(groupId: string): ShareGroupConfig;
  /** Where the values of `config` come from. */
  configLayers(): BrokerConfigLayers;
  /** Why a listener cannot take the key and trust stores of these layers; undefined when it can. */
  checkStores(layers: BrokerConfigLayers, listenerName: string): string | undefined;
  logDirs(): Iterable<LogDirView>;
  verificationSettings(): VerificationSettings;
  /** `fetch.max.bytes`: the most that one Fetch response holds, whatever the client allows. */
  fetchMaxBytes(): number;
  /** The next producer id, from the block that the controller gave this broker. */
  nextProducerId(): Promise<number | ErrorName>;
  /** Resolves when the broker has a producer id to give out, or cannot get one now. */
  producerIdAtHand(): Promise<void>;
}

/** How the broker verifies that a partition belongs to a transaction. */
export interface VerificationSettings {
  /** `transaction.partition.verification.enable`. */
  readonly isEnabled: boolean;
  /** `add.partitions.to.txn.retry.backoff.ms`. */
  readonly retryBackoffMs: number;
  /** `add.partitions.to.txn.retry.backoff.max.ms`: the retries stop after this time. */
  readonly retryMaxMs: number;
}

/** One folder of `log.dirs` and the replicas in it. */
export interface LogDirView {
  readonly path: string;
  /** KAFKA_STORAGE_ERROR for a folder that has failed. */
  readonly error: ErrorName;
  /** Whether it takes no new replicas (KIP-1066). */
  readonly isCordoned?: boolean;
  /** Of the volume; -1 when it cannot be known. */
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
