import type { BrokerAddress, SecurityOptions } from "@naru/connection";
import type { Logger, Runtime } from "@naru/runtime";
import type { BrokerConfig } from "../config/broker-config.ts";
import type { ControllerChannel } from "../controller/controller-channel.ts";
import type { MetadataDelta } from "../metadata/metadata-delta.ts";
import type { MetadataImage } from "../metadata/metadata-image.ts";
import type { Replicas } from "../partition/replicas.ts";
import { OtherBrokers } from "./other-brokers.ts";
import { IsrChanges } from "../replication/isr-changes.ts";
import type { FollowerTruncation } from "../replication/follower-truncation.ts";
import { OfflineReplicas, type OfflineReplicasOptions } from "../replication/offline-replicas.ts";
import { ReplicaFetchers } from "../replication/replica-fetchers.ts";
import type { ReplicationThrottle } from "../partition/replication-throttle.ts";
import { ThrottledFetches } from "../replication/throttled-fetches.ts";

export interface ReplicationOptions {
  readonly runtime: Runtime;
  /** Returns the TLS and SASL settings for a new connection. */
  readonly security?: (() => SecurityOptions) | undefined;
  readonly logger: Logger;
  readonly followerThrottle: ReplicationThrottle;
  readonly controller: Pick<ControllerChannel, "request">;
  readonly replicas: Replicas;
  /** The name of the inter-broker listener. */
  readonly listenerName: string;
  readonly identity: () => { readonly brokerId: number; readonly brokerEpoch: number };
  readonly image: () => MetadataImage;
  readonly config: () => BrokerConfig;
  readonly truncation: FollowerTruncation;
  readonly offline: Pick<
    OfflineReplicasOptions,
    "directoryId" | "image" | "topicConfig" | "isEmptied" | "probeDisk"
  >;
}

/** The replication components: replica fetchers, ISR changes and inter-broker connections. */
export interface Replication {
  readonly fetchers: ReplicaFetchers;
  readonly isrChanges: IsrChanges;
  readonly otherBrokers: OtherBrokers;
  /** Separate connections, so that a Produce that waits for replicas delays no other request. */
  readonly deadLetterLeaders: OtherBrokers;
  readonly offline: OfflineReplicas;
}

export function createReplication(options: ReplicationOptions): Replication {
  const { runtime, security, logger, controller, replicas, image, identity, config } = options;
  const { clock } = runtime;
  const nodeId = identity().brokerId;
  const addressOf = (id: number): BrokerAddress =>
    interBrokerAddress(image(), id, options.listenerName);

  const fetchers = new ReplicaFetchers({
    runtime,
    security,
    logger,
    nodeId,
    config,
    addressOf,
    truncation: options.truncation,
    throttled: new ThrottledFetches(options.followerThrottle),
    brokerEpoch: () => identity().brokerEpoch,
  });

  const timeoutMs = (): number => config().replicaSocketTimeoutMs;
  const isFenced = (id: number): boolean => image().brokers.get(id)?.fenced === true;
  const connectionOptions = { runtime, security, nodeId, addressOf, isFenced, timeoutMs };
  const otherBrokers = new OtherBrokers(connectionOptions);
  const deadLetterLeaders = new OtherBrokers({ ...connectionOptions, purpose: "dead-letters" });

  const isrChanges = new IsrChanges({
    clock,
    logger,
    controller,
    identity,
    config,
    brokers: () => image().brokers,
    partitions: () => replicas.all(),
  });

  const offline = new OfflineReplicas({
    clock,
    logger,
    controller,
    identity,
    replicas,
    otherBrokers,
    directoryId: options.offline.directoryId,
    image: options.offline.image,
    topicConfig: options.offline.topicConfig,
    isEmptied: options.offline.isEmptied,
    probeDisk: options.offline.probeDisk,
  });

  return { fetchers, isrChanges, otherBrokers, deadLetterLeaders, offline };
}

/** Returns the address at which brokers reach another broker. Throws when there is none. */
function interBrokerAddress(
  { brokers }: MetadataImage,
  nodeId: number,
  listenerName: string,
): BrokerAddress {
  const endpoints = brokers.get(nodeId)?.endpoints;
  if (endpoints === undefined) throw new Error(`Broker ${nodeId} is not registered.`);

  const endpoint = endpoints.find(({ name }) => name === listenerName);
  if (endpoint !== undefined) return endpoint;

  throw new Error(
    `Broker ${nodeId} has no listener ${listenerName}, only ${endpoints.map(({ name }) => name).join(", ")}. ` +
      "Set the same inter.broker.listener.name on all brokers, and add it to their listeners.",
  );
}

/** Stops replication and closes the inter-broker connections. */
export async function closeReplication({
  fetchers,
  isrChanges,
  otherBrokers,
  deadLetterLeaders,
  offline,
}: Replication): Promise<void> {
  offline.close();
  isrChanges.close();
  otherBrokers.close();
  deadLetterLeaders.close();
  await fetchers.close();
}

/** Closes the connections to fenced brokers, and rechecks all ISRs. */
export function applyBrokerChanges(
  { isrChanges, otherBrokers, deadLetterLeaders }: Replication,
  { brokers, image }: MetadataDelta,
): void {
  for (const id of brokers.filter((each) => image.brokers.get(each)?.fenced !== false)) {
    otherBrokers.disconnect(id);
    deadLetterLeaders.disconnect(id);
  }

  if (brokers.length > 0) isrChanges.evaluateAll();
}
