/**
 * Replica assignment and records for new partitions. Replicas may be placed on fenced brokers as
 * long as one replica is active. The active replicas form the ISR, and the first of them becomes
 * leader in epoch 0.
 */
import type { ApiError } from "@naru/protocol";
import { isActive, isCordoned } from "../metadata/brokers-image.ts";
import { PARTITION_RECORD_VERSION } from "../metadata/feature-levels.ts";
import type { MetadataImage } from "../metadata/metadata-image.ts";
import type { MetadataRecordDraft } from "../metadata/metadata-record.ts";
import { draftRecord } from "../metadata/metadata-record.ts";
import type { ControllerView } from "./controller-step.ts";
import { defaultDirectory } from "./directories.ts";
import type { Placement } from "./place-replicas.ts";
import { placeReplicas } from "./place-replicas.ts";

/** The replicas of each new partition, in order. */
export type Assignment = readonly (readonly number[])[];

/** Assigns replicas automatically, or returns an error if too few brokers are available. */
export function automaticAssignment(
  view: ControllerView,
  placement: Placement,
): Assignment | ApiError {
  const { replicationFactor } = placement;
  // A broker that has finished its shutdown is fenced, and receives replicas as it does in Kafka.
  const usable = [...view.image.brokers.values()].filter(
    (broker) => (broker.fenced || !broker.inControlledShutdown) && !isCordoned(broker),
  );
  const placed = placeReplicas(placement, usable, view.random);
  const reason =
    typeof placed === "string"
      ? placed
      : placed.every((replicas) => hasActiveReplica(view.image, replicas))
        ? undefined
        : "All brokers are currently fenced or in controlled shutdown.";
  if (reason === undefined) return placed as Assignment;
  const message = `Unable to replicate the partition ${replicationFactor} time(s): ${reason}`;
  return { error: "INVALID_REPLICATION_FACTOR", message };
}

const ERROR_PREFIX = "The manual partition assignment includes";

function invalidAssignment(message: string): ApiError {
  return { error: "INVALID_REPLICA_ASSIGNMENT", message };
}

/** Validates a manual replica list. Rejects an empty list, and repeated or unknown brokers. */
export function manualReplicasError(
  image: MetadataImage,
  replicas: readonly number[],
): ApiError | undefined {
  if (replicas.length === 0) return invalidAssignment(`${ERROR_PREFIX} an empty replica list.`);
  const sorted = replicas.toSorted((a, b) => a - b);
  for (const [index, id] of sorted.entries()) {
    if (!image.brokers.has(id)) {
      return invalidAssignment(`${ERROR_PREFIX} broker ${id}, but no such broker is registered.`);
    }
    if (index > 0 && sorted[index - 1] === id) {
      return invalidAssignment(`${ERROR_PREFIX} the broker ${id} more than once.`);
    }
  }
  return undefined;
}

/** Validates the manual assignment of one new partition. */
export function manualAssignmentError(
  image: MetadataImage,
  replicas: readonly number[],
  target: { readonly partition: number; readonly replicationFactor: number | undefined },
): ApiError | undefined {
  const error = manualReplicasError(image, replicas);
  if (error !== undefined) return error;

  const expected = target.replicationFactor ?? replicas.length;
  if (replicas.length !== expected) {
    return invalidAssignment(
      `${ERROR_PREFIX} a partition with ${replicas.length} replica(s), but this is not consistent with ` +
        `previous partitions, which have ${expected} replica(s).`,
    );
  }

  if (hasActiveReplica(image, replicas)) return undefined;
  return invalidAssignment(
    "All brokers specified in the manual partition assignment for partition " +
      `${target.partition} are fenced or in controlled shutdown.`,
  );
}

/** Returns the records for new partitions. The first active replica of each is its leader. */
export function newPartitionRecords(
  image: MetadataImage,
  topicId: string,
  partitions: { readonly first: number; readonly assignment: Assignment },
): MetadataRecordDraft[] {
  return partitions.assignment.map((replicas, index) => {
    const isr = replicas.filter((id) => isActive(image.brokers, id));
    return draftRecord("PartitionRecord", PARTITION_RECORD_VERSION, {
      partitionId: partitions.first + index,
      topicId,
      replicas,
      isr,
      removingReplicas: [],
      addingReplicas: [],
      leader: isr[0]!,
      leaderRecoveryState: 0,
      leaderEpoch: 0,
      partitionEpoch: 0,
      directories: replicas.map((id) => defaultDirectory(image.brokers.get(id))),
    });
  });
}

function hasActiveReplica(image: MetadataImage, replicas: readonly number[]): boolean {
  return replicas.some((id) => isActive(image.brokers, id));
}
