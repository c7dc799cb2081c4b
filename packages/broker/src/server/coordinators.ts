import { componentLogger, type Logger, type Runtime } from "@naru/runtime";
import type { ApiBroker } from "../apis/api-broker.ts";
import { CoordinatorTopicCreation } from "../apis/coordinator-topic-creation.ts";
import { shareStateTopic } from "../apis/share-state-topic-creation.ts";
import type { ControllerChannel } from "../controller/controller-channel.ts";
import type { ShareCoordinator } from "../coordinator/share/share-coordinator.ts";
import type { GroupCoordinator } from "../coordinator/group/group-coordinator.ts";
import type {
  MarkerWriter,
  TransactionCoordinator,
} from "../coordinator/transaction/transaction-coordinator.ts";
import type { Replicas } from "../partition/replicas.ts";
import { DeadLetterWriter } from "../share-partition/dead-letters/dead-letter-writer.ts";
import type { ClusterConfigs } from "./cluster-configs.ts";
import { ClusterMarkers } from "./cluster-markers.ts";
import { groupCoordinatorOf } from "./group-leadership.ts";
import { PartitionMarkers } from "./marker-writer.ts";
import type { MetadataPublisher } from "./metadata-publisher.ts";
import type { OtherBrokers } from "./other-brokers.ts";
import type { ProducerIds } from "./producer-ids.ts";
import { ClusterDeadLetterTopics } from "./share/cluster-dead-letter-topics.ts";
import { ClusterShareState } from "./share/cluster-share-state.ts";
import { latestOffsets } from "./share/latest-offsets.ts";
import { shareCoordinatorOf } from "./share/share-leadership.ts";
import { transactionCoordinatorOf } from "./transaction-leadership.ts";

export interface CoordinatorsOptions {
  readonly runtime: Pick<Runtime, "clock" | "random">;
  readonly logger: Logger;
  readonly replicas: Replicas;
  readonly publisher: MetadataPublisher;
  readonly producerIds: ProducerIds;
  readonly configs: ClusterConfigs;
  readonly nodeId: number;
  readonly restoredAtMs: number;
  readonly otherBrokers: OtherBrokers;
  readonly deadLetterLeaders: OtherBrokers;
  readonly controller: ControllerChannel;
  readonly onFailure: (error: unknown) => void;
}

/** The coordinators of this broker, and their access to its partitions. */
export interface Coordinators {
  readonly groups: GroupCoordinator;
  readonly transactions: TransactionCoordinator;
  /** Writes markers to the partitions that this broker leads. */
  readonly markers: MarkerWriter;
  readonly shareCoordinator: ShareCoordinator;
  readonly shareState: ClusterShareState;
  readonly deadLetters: DeadLetterWriter;
  readonly latestOffsets: ApiBroker["latestOffsets"];
}

export function createCoordinators(options: CoordinatorsOptions): Coordinators {
  const { runtime, logger, nodeId, controller, publisher, configs, replicas, otherBrokers } =
    options;
  const { producerIds, onFailure } = options;
  const { clock } = runtime;

  const shareCoordinator = shareCoordinatorOf({
    clock,
    logger: componentLogger(logger, "share-coordinator"),
    replicas,
    publisher,
    configs,
  });
  const shareState = createShareState(options, shareCoordinator);

  const groups = groupCoordinatorOf({
    runtime,
    logger: componentLogger(logger, "group-coordinator"),
    nodeId,
    restoredAtMs: options.restoredAtMs,
    controller,
    publisher,
    configs,
    replicas,
    otherBrokers,
    shareState,
  });

  const markers = new PartitionMarkers({ replicas, groups, clock });
  const transactions = transactionCoordinatorOf({
    clock,
    logger: componentLogger(logger, "transaction-coordinator"),
    controller,
    publisher,
    replicas,
    otherBrokers,
    config: () => configs.broker,
    markers: new ClusterMarkers({
      clock,
      nodeId,
      localWriter: markers,
      otherBrokers,
      image: () => publisher.image,
    }),
    newProducerId: () => producerIds.tryNext(),
    onFailure,
  });

  return {
    groups,
    transactions,
    markers,
    shareCoordinator,
    shareState,
    deadLetters: createDeadLetterWriter(options),
    latestOffsets: (topic, partitions) => latestOffsets(options, topic, partitions),
  };
}

function createShareState(
  { runtime, logger, nodeId, controller, publisher, configs, otherBrokers }: CoordinatorsOptions,
  local: ShareCoordinator,
): ClusterShareState {
  const topicCreation = new CoordinatorTopicCreation(
    { controller, logger, config: () => configs.broker },
    shareStateTopic,
  );

  return new ClusterShareState({
    clock: runtime.clock,
    nodeId,
    otherBrokers,
    local,
    image: () => publisher.image,
    createTopic: () => topicCreation.create(),
  });
}

function createDeadLetterWriter(options: CoordinatorsOptions): DeadLetterWriter {
  const { logger, configs } = options;
  const { clock } = options.runtime;
  const topics = new ClusterDeadLetterTopics({
    clock,
    nodeId: options.nodeId,
    controller: options.controller,
    publisher: options.publisher,
    configs,
    replicas: options.replicas,
    deadLetterLeaders: options.deadLetterLeaders,
  });

  return new DeadLetterWriter({
    clock,
    logger,
    topics,
    configOf: (groupId) => configs.shareGroup(groupId),
  });
}

/** Completes the pending requests of all coordinators, and cancels their timers. */
export function closeCoordinators(coordinators: Coordinators): void {
  const { groups, transactions, shareCoordinator, shareState } = coordinators;
  coordinators.deadLetters.close();
  shareState.close();
  shareCoordinator.shards.close();
  groups.shards.close();
  transactions.shards.close();
}
