import { componentLogger, type Logger, type Runtime } from "@naru/runtime";
import type { GroupCoordinator } from "../coordinator/group/group-coordinator.ts";
import type {
  MarkerWriter,
  TransactionCoordinator,
} from "../coordinator/transaction/transaction-coordinator.ts";
import type { Replicas } from "../partition/replicas.ts";
import type { ClusterConfigs } from "./cluster-configs.ts";
import { ClusterMarkers } from "./cluster-markers.ts";
import { groupCoordinatorOf } from "./group-leadership.ts";
import { PartitionMarkers } from "./marker-writer.ts";
import type { MetadataPublisher } from "./metadata-publisher.ts";
import type { OtherBrokers } from "./other-brokers.ts";
import type { ProducerIds } from "./producer-ids.ts";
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
}

/** The group and transaction coordinators of this broker, and their access to its partitions. */
export interface Coordinators {
  readonly groups: GroupCoordinator;
  readonly transactions: TransactionCoordinator;
  /** For the partitions that this broker leads. */
  readonly markers: MarkerWriter;
}

export function coordinatorsOf(options: CoordinatorsOptions): Coordinators {
  const { replicas, producerIds, configs, publisher, nodeId, others } = options;
  const { clock } = options.runtime;
  const groups = groupCoordinatorOf({
    ...options,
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
  return { groups, transactions, markers };
}

/** Answers waiting requests, and ends all timers. */
export function closeCoordinators({ groups, transactions }: Coordinators): void {
  groups.shards.close();
  transactions.shards.close();
}
