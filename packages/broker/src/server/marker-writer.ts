import { buildEndTransactionBatch, type ErrorName } from "@naru/protocol";
import type { Clock } from "@naru/runtime";
import type { GroupCoordinator } from "../coordinator/group/group-coordinator.ts";
import type { EndMarker } from "../coordinator/runtime/coordinator-log.ts";
import type { TopicPartition } from "../coordinator/transaction/partition-set.ts";
import type { MarkerWriter } from "../coordinator/transaction/transaction-coordinator.ts";
import { OFFSETS_TOPIC } from "../metadata/internal-topics.ts";
import { ACKS_ALL } from "../partition/append-request.ts";
import type { Replicas } from "../partition/replicas.ts";

export interface PartitionMarkersOptions {
  readonly replicas: Replicas;
  readonly groups: Pick<GroupCoordinator, "endTransaction">;
  readonly clock: Clock;
}

/** Writes transaction markers to the partitions that this broker leads. */
export class PartitionMarkers implements MarkerWriter {
  readonly #options: PartitionMarkersOptions;

  constructor(options: PartitionMarkersOptions) {
    this.#options = options;
  }

  write(marker: EndMarker, target: TopicPartition, done: (error: ErrorName) => void): void {
    const { replicas, groups, clock } = this.#options;
    const partition = replicas.byName(target.topic, target.partition);
    if (partition === undefined) return done("UNKNOWN_TOPIC_OR_PARTITION");
    if (target.topic === OFFSETS_TOPIC) {
      // The group coordinator writes this marker, in order with its own records, and applies it.
      groups.endTransaction(target.partition, marker, (error) => done(toLeaderError(error)));
      return;
    }

    if (!partition.isLeader) return done("NOT_LEADER_OR_FOLLOWER");

    const { outcome, coordinatorEpoch, producerId, producerEpoch, transactionVersion } = marker;
    const end = { type: outcome, coordinatorEpoch };
    partition.append({
      bytes: buildEndTransactionBatch(end, clock.nowMs(), { producerId, producerEpoch }),
      requiredAcks: ACKS_ALL,
      origin: "coordinator",
      transactionVersion,
      done: (error) => done(error),
    });
  }
}

/**
 * Maps coordinator errors to the partition leader errors that a transaction coordinator expects.
 */
function toLeaderError(error: ErrorName): ErrorName {
  switch (error) {
    case "COORDINATOR_NOT_AVAILABLE":
    case "COORDINATOR_LOAD_IN_PROGRESS":
    case "NOT_COORDINATOR":
      return "NOT_LEADER_OR_FOLLOWER";
    default:
      return error;
  }
}
