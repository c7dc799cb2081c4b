/**
 * The controller's handling of CreatePartitions. The partition count can only increase, because
 * removing a partition would lose its records. New partitions get the current replica count of
 * partition 0, even during a reassignment.
 */
import { codeOf, type ApiError } from "@naru/protocol";
import type {
  CreatePartitionsRequestCreatePartitionsTopicDraft,
  CreatePartitionsRequestDraft,
  CreatePartitionsResponse,
} from "@naru/protocol/messages/create-partitions";
import { isInternalTopic } from "../metadata/internal-topics.ts";
import type { MetadataRecordDraft } from "../metadata/metadata-record.ts";
import type { TopicImage } from "../metadata/topics-image.ts";
import { isAuthorized } from "../security/access.ts";
import type { ControllerStep, ControllerView } from "./controller-step.ts";
import { RECORDS_PER_REQUEST_MAX } from "./controller-step.ts";
import type { Assignment } from "./new-partitions.ts";
import {
  automaticAssignment,
  manualAssignmentError,
  newPartitionRecords,
} from "./new-partitions.ts";
import { repeatedIn } from "./repeated.ts";

type TopicDraft = CreatePartitionsRequestCreatePartitionsTopicDraft;

/** Adds partitions to topics. */
export function createPartitions(
  view: ControllerView,
  request: CreatePartitionsRequestDraft,
): ControllerStep<CreatePartitionsResponse> {
  const repeated = repeatedIn(request.topics.map((topic) => topic.name));
  const records: MetadataRecordDraft[] = [];
  const results: CreatePartitionsResponse["results"] = [];
  const addResult = (name: string, error: ApiError | undefined): void => {
    const errorMessage = error?.message ?? null;
    results.push({ name, errorCode: codeOf(error?.error ?? "NONE"), errorMessage });
  };

  for (const name of repeated) {
    addResult(name, { error: "INVALID_REQUEST", message: "Duplicate topic name." });
  }
  for (const requested of request.topics) {
    if (repeated.has(requested.name)) continue;
    if (!isAuthorized(view.caller, "ALTER", "TOPIC", requested.name)) {
      addResult(requested.name, { error: "TOPIC_AUTHORIZATION_FAILED", message: null });
      continue;
    }

    const topic = view.image.topics.byName(requested.name);
    const assignment = topic === undefined ? unknownTopic : assignmentFor(view, topic, requested);
    if ("error" in assignment) {
      addResult(requested.name, assignment);
      continue;
    }

    const isTooLarge = records.length + assignment.length > RECORDS_PER_REQUEST_MAX;
    const error = isTooLarge
      ? tooManyPartitions
      : view.caller.chargeMutations(assignment.length, view.nowMs);
    addResult(requested.name, error);
    if (error !== undefined) continue;

    const first = topic!.partitions.size;
    records.push(...newPartitionRecords(view.image, topic!.id, { first, assignment }));
  }

  return {
    records: request.validateOnly ? [] : records,
    response: { throttleTimeMs: view.caller.throttleTimeMs, results },
  };
}

/** Kafka has no message for this error. */
const unknownTopic: ApiError = { error: "UNKNOWN_TOPIC_OR_PARTITION", message: null };

/** Kafka returns UNKNOWN_SERVER_ERROR here. Naru reuses Kafka's CreateTopics error instead. */
const tooManyPartitions: ApiError = {
  error: "POLICY_VIOLATION",
  message: "Excessively large number of partitions per request.",
};

function assignmentFor(
  view: ControllerView,
  topic: TopicImage,
  requested: TopicDraft,
): Assignment | ApiError {
  const currentCount = topic.partitions.size;
  const additional = requested.count - currentCount;
  if (additional === 0) {
    return {
      error: "INVALID_PARTITIONS",
      message: `Topic already has ${currentCount} partition(s).`,
    };
  }
  if (additional < 0) {
    const message =
      `The topic ${topic.name} currently has ${currentCount} partition(s); ` +
      `${requested.count} would not be an increase.`;
    return { error: "INVALID_PARTITIONS", message };
  }
  if (isInternalTopic(topic.name)) {
    const message =
      `Partitions cannot be added to the internal topic ${topic.name}. Groups and transactional ids ` +
      "are mapped to its partitions by their number, so coordinators would no longer find their state.";
    return { error: "INVALID_TOPIC_EXCEPTION", message };
  }

  const replicationFactor = topic.partitions.get(0)?.replicas.length ?? 1;
  const { assignments } = requested;
  if (assignments === null) {
    if (additional > RECORDS_PER_REQUEST_MAX) return tooManyPartitions;
    return automaticAssignment(view, { partitions: additional, replicationFactor });
  }

  if (assignments.length !== additional) {
    const message =
      `Attempted to add ${additional} additional partition(s), but only ` +
      `${assignments.length} assignment(s) were specified.`;
    return { error: "INVALID_REPLICA_ASSIGNMENT", message };
  }
  for (const [index, { brokerIds }] of assignments.entries()) {
    const target = { partition: currentCount + index, replicationFactor };
    const error = manualAssignmentError(view.image, brokerIds, target);
    if (error !== undefined) return error;
  }
  return assignments.map(({ brokerIds }) => brokerIds);
}
