import type { Clock, Logger } from "@naru/runtime";
import { CoordinatorTopicCreation } from "../apis/coordinator-topic-creation.ts";
import { transactionTopic } from "../apis/transaction-topic-creation.ts";
import type { ControllerChannel } from "../controller/controller-channel.ts";
import {
  TransactionCoordinator,
  type MarkerWriter,
} from "../coordinator/transaction/transaction-coordinator.ts";
import type { BrokerConfig } from "../config/broker-config.ts";
import { transactionVersionOf } from "../metadata/features-image.ts";
import { TRANSACTION_TOPIC } from "../metadata/internal-topics.ts";
import type { Replicas } from "../partition/replicas.ts";
import { followLeadership } from "./shard-leadership.ts";
import type { MetadataPublisher } from "./metadata-publisher.ts";
import type { OtherBrokers } from "./other-brokers.ts";
import { addPartitionsRemotely } from "./add-partitions-remotely.ts";

export interface TransactionLeadershipOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly replicas: Replicas;
  readonly publisher: MetadataPublisher;
  readonly markers: MarkerWriter;
  readonly otherBrokers: OtherBrokers;
  readonly controller: ControllerChannel;
  readonly config: () => BrokerConfig;
  readonly onFailure: (error: unknown) => void;
  newProducerId(): number | undefined;
}

/**
 * Creates the transaction coordinator, with one shard per state partition that the broker leads.
 */
export function transactionCoordinatorOf(
  options: TransactionLeadershipOptions,
): TransactionCoordinator {
  const { clock, logger, replicas, publisher, markers, otherBrokers, controller, config } = options;
  const topicCreation = new CoordinatorTopicCreation(
    { controller, logger, config },
    transactionTopic,
  );

  const coordinator = new TransactionCoordinator({
    clock,
    logger,
    markers,
    onFailure: options.onFailure,
    newProducerId: () => options.newProducerId(),
    partitionCount: () => publisher.image.topics.byName(TRANSACTION_TOPIC)?.partitions.size,
    createTopic: () => void topicCreation.create(),
    partitionExists: ({ topic, partition }) =>
      publisher.image.topics.byName(topic)?.partitions.has(partition) === true,
    forwardToCoordinator: (partition, request) =>
      addPartitionsRemotely({ otherBrokers, image: publisher.image }, partition, request),
    config: () => {
      const brokerConfig = config();
      return {
        transactionVersion: transactionVersionOf(publisher.image.features),
        idExpirationMs: brokerConfig.transactionalIdExpirationMs,
        abortTimedOutIntervalMs: brokerConfig.transactionAbortTimedOutTransactionCleanupIntervalMs,
        removeExpiredIntervalMs: brokerConfig.transactionRemoveExpiredTransactionCleanupIntervalMs,
      };
    },
  });
  const { shards } = coordinator;
  const loadBytes = (): number => config().transactionStateLogLoadBufferSize;
  publisher.onPublished((delta) => followLeadership(delta, { shards, replicas, clock, loadBytes }));
  return coordinator;
}
