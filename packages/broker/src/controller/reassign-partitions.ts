/**
 * AlterPartitionReassignments (KIP-455): starts or cancels partition reassignments. A reassignment
 * that only removes replicas can complete immediately. One that adds replicas completes when they
 * have caught up (see `reassignment.ts`).
 */
import { codeOf, type ApiError } from "@naru/protocol";
import type {
  AlterPartitionReassignmentsRequestDraft,
  AlterPartitionReassignmentsResponse,
} from "@naru/protocol/messages/alter-partition-reassignments";
import type { MetadataRecordDraft } from "../metadata/metadata-record.ts";
import type { PartitionImage } from "../metadata/partition-image.ts";
import type { TopicImage } from "../metadata/topics-image.ts";
import { electionRules } from "./broker-changes.ts";
import type { ControllerStep, ControllerView } from "./controller-step.ts";
import { defaultDirectory } from "./directories.ts";
import { manualReplicasError } from "./new-partitions.ts";
import {
  partitionChange,
  partitionChangeRecord,
  type PartitionTarget,
} from "./partition-change.ts";
import { isReassigning, originalReplicas, startReassignment } from "./reassignment.ts";

/** The requested reassignment of one partition. Null `replicas` cancels the reassignment. */
interface RequestedReassignment {
  readonly topic: string;
  readonly partitionId: number;
  readonly replicas: readonly number[] | null;
  readonly mayChangeReplicaCount: boolean;
}

/** Starts or cancels the requested reassignments. */
export function reassignPartitions(
  view: ControllerView,
  request: AlterPartitionReassignmentsRequestDraft,
): ControllerStep<AlterPartitionReassignmentsResponse> {
  const { topics, allowReplicationFactorChange = true } = request;
  const records: MetadataRecordDraft[] = [];
  const reassign = (requested: RequestedReassignment): ApiError => {
    const step = reassignOne(view, requested);
    if ("error" in step) return step;
    records.push(...step.records);
    return { error: "NONE", message: null };
  };

  const responses = topics.map(({ name, partitions }) => ({
    name,
    partitions: partitions.map(({ partitionIndex, replicas = null }) => {
      const mayChangeReplicaCount = allowReplicationFactorChange;
      const reassignment = {
        topic: name,
        partitionId: partitionIndex,
        replicas,
        mayChangeReplicaCount,
      };
      const { error, message } = reassign(reassignment);
      return { partitionIndex, errorCode: codeOf(error), errorMessage: message };
    }),
  }));

  const response = {
    throttleTimeMs: 0,
    allowReplicationFactorChange,
    errorCode: codeOf("NONE"),
    errorMessage: null,
    responses,
  };
  return { records, response };
}

function reassignOne(
  view: ControllerView,
  requested: RequestedReassignment,
): ApiError | { readonly records: readonly MetadataRecordDraft[] } {
  const notFoundError = (message: string): ApiError => ({
    error: "UNKNOWN_TOPIC_OR_PARTITION",
    message,
  });

  const topic = view.image.topics.byName(requested.topic);
  if (topic === undefined) return notFoundError(`Unable to find a topic named ${requested.topic}.`);
  const partition = topic.partitions.get(requested.partitionId);
  if (partition === undefined) {
    return notFoundError(`Unable to find partition ${requested.topic}:${requested.partitionId}.`);
  }

  const target =
    requested.replicas === null
      ? targetOfCancel(view, { topic, partition, requested })
      : targetOfReassignment(view, partition, { ...requested, replicas: requested.replicas });
  if ("error" in target) return target;

  const rules = electionRules(view, { topic, partition });
  const change = partitionChange(partition, target, rules);
  if (change === undefined) return { records: [] };

  const partitionRef = { topicId: topic.id, partitionId: requested.partitionId };
  return { records: [partitionChangeRecord(partitionRef, change)] };
}

function targetOfReassignment(
  view: ControllerView,
  partition: PartitionImage,
  requested: RequestedReassignment & { readonly replicas: readonly number[] },
): PartitionTarget | ApiError {
  const { replicas, mayChangeReplicaCount } = requested;
  const error = manualReplicasError(view.image, replicas);
  if (error !== undefined) return error;
  const count = partition.replicas.length - partition.removing.length;
  if (!mayChangeReplicaCount && replicas.length !== count) {
    const message = `The replication factor is changed from ${count} to ${replicas.length}`;
    return { error: "INVALID_REPLICATION_FACTOR", message };
  }
  const newPlacement = startReassignment(partition, replicas);
  const directories = directoriesOf(view, partition, newPlacement.replicas);
  return { isr: partition.isr, placement: { ...newPlacement, directories } };
}

/**
 * Returns the target state for cancelling a reassignment, which restores the original replicas. One
 * of them must be in the ISR, unless unclean election is enabled.
 */
function targetOfCancel(
  view: ControllerView,
  {
    topic,
    partition,
    requested,
  }: {
    readonly topic: TopicImage;
    readonly partition: PartitionImage;
    readonly requested: RequestedReassignment;
  },
): PartitionTarget | ApiError {
  if (!isReassigning(partition)) return { error: "NO_REASSIGNMENT_IN_PROGRESS", message: null };

  const replicas = originalReplicas(partition);
  const isr = partition.isr.filter((id) => replicas.includes(id));
  const allowsUnclean = electionRules(view, { topic, partition }).uncleanElection;
  if (isr.length === 0 && !allowsUnclean) {
    const message =
      `Unable to revert partition assignment for ${requested.topic}:${requested.partitionId} because ` +
      "it would require an unclean leader election.";
    return { error: "INVALID_REPLICA_ASSIGNMENT", message };
  }

  const directories = directoriesOf(view, partition, replicas);
  return {
    isr: isr.length === 0 ? replicas.slice(0, 1) : isr,
    placement: { replicas, directories, adding: [], removing: [] },
  };
}

/** Existing replicas keep their directory, and new ones get their broker's default directory. */
function directoriesOf(
  { image }: ControllerView,
  partition: PartitionImage,
  replicas: readonly number[],
): string[] {
  return replicas.map((id) => {
    const currentDirectory = partition.directories[partition.replicas.indexOf(id)];
    return currentDirectory ?? defaultDirectory(image.brokers.get(id));
  });
}
