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
  readonly others: OtherBrokers;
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

export function coordinatorsOf(options: CoordinatorsOptions): Coordinators {
  const { replicas, producerIds, configs, publisher, nodeId, others } = options;
  const { clock } = options.runtime;
  const shareCoordinator = shareCoordinatorOf({
    ...options,
    clock,
    logger: componentLogger(options.logger, "share-coordinator"),
  });
  const creation = new CoordinatorTopicCreation(
    { ...options, config: () => configs.broker },
    shareStateTopic,
  );
  const shareState = new ClusterShareState({
    clock,
    nodeId,
    others,
    local: shareCoordinator,
    image: () => publisher.image,
    createTopic: () => creation.create(),
  });
  const groups = groupCoordinatorOf({
    ...options,
    shareState,
    logger: componentLogger(options.logger, "group-coordinator"),
  });
  const markers = new PartitionMarkers({ replicas, groups, clock });
  const newProducerId = (): number | undefined => producerIds.take();
  const transactions = transactionCoordinatorOf({
    ...options,
    logger: componentLogger(options.logger, "transaction-coordinator"),
    clock,
    config: () => configs.broker,
    markers: new ClusterMarkers({
      clock,
      nodeId,
      own: markers,
      others,
      image: () => publisher.image,
    }),
    newProducerId,
  });
  return {
    groups,
    transactions,
    markers,
    shareCoordinator,
    shareState,
    deadLetters: new DeadLetterWriter({
      clock,
      logger: options.logger,
      topics: new ClusterDeadLetterTopics({ ...options, clock }),
      configOf: (groupId) => configs.shareGroup(groupId),
    }),
    latestOffsets: (topic, partitions) => latestOffsets(options, topic, partitions),
  };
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
