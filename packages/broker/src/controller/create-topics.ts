/**
 * The controller's handling of CreateTopics. Validation has two levels:
 *
 *   request   more than 10,000 partitions or records: all topics are rejected
 *   topic     an existing topic, an invalid name, a colliding name ('a.b' and 'a_b' have the same
 *             metric name), the configuration, the replicas. The first error is returned
 *
 * The order of the checks and the messages match Kafka, because clients and users depend on them.
 * `validateOnly` runs all checks but writes nothing.
 */
import { ZERO_UUID, codeOf, randomUuid, type ApiError } from "@naru/protocol";
import type {
  CreateTopicsRequestCreatableTopicDraft,
  CreateTopicsRequestDraft,
  CreateTopicsResponse,
  CreateTopicsResponseCreatableTopicResult,
} from "@naru/protocol/messages/create-topics";
import { describeTopicConfigs } from "../config/describe-configs.ts";
import { isListed } from "../config/listed-configs.ts";
import { FULL_REPLICATION, hasGrown } from "../config/replication-defaults.ts";
import { validateTopicConfigs } from "../config/validate-topic-configs.ts";
import { configResourceTypes } from "../metadata/configs-image.ts";
import { deadLettersEnabled } from "../metadata/features-image.ts";
import { isInternalTopic } from "../metadata/internal-topics.ts";
import type { MetadataRecordDraft } from "../metadata/metadata-record.ts";
import { draftRecord } from "../metadata/metadata-record.ts";
import { isAuthorizedOnClusterOrTopic } from "../security/access.ts";
import type { ControllerStep, ControllerView } from "./controller-step.ts";
import { RECORDS_PER_REQUEST_MAX, layersOf } from "./controller-step.ts";
import type { Assignment } from "./new-partitions.ts";
import {
  automaticAssignment,
  manualAssignmentError,
  newPartitionRecords,
} from "./new-partitions.ts";
import { repeatedIn } from "./repeated.ts";
import { collidingTopic, invalidTopicName, topicIgnoringCase } from "./topic-names.ts";

type TopicDraft = CreateTopicsRequestCreatableTopicDraft;
type TopicResult = CreateTopicsResponseCreatableTopicResult;

/** The topics of a request that have been accepted so far. */
interface AcceptedTopics {
  readonly records: MetadataRecordDraft[];
  /** The topic names, keyed by their lower-case form. */
  readonly names: Map<string, string>;
  /** Caches described configurations by overrides, which most topics of a request share. */
  readonly descriptions: Map<string, TopicResult["configs"]>;
}

/** The metadata log's topic name. It is not in the topics image, so it needs its own check. */
export const CLUSTER_METADATA_TOPIC = "__cluster_metadata";

/**
 * Creates topics, with Kafka's validation order and messages. A rejected topic does not affect the
 * others.
 */
export function createTopics(
  view: ControllerView,
  request: CreateTopicsRequestDraft,
): ControllerStep<CreateTopicsResponse> {
  const repeated = repeatedIn(request.topics.map((topic) => topic.name));
  const { caller } = view;
  const uniqueTopics = request.topics.filter((topic) => !repeated.has(topic.name));
  const unauthorized = new Set(
    uniqueTopics.filter(({ name }) => !isAuthorizedOnClusterOrTopic(caller, "CREATE", name)),
  );
  const authorizedTopics = uniqueTopics.filter((topic) => !unauthorized.has(topic));
  const partitions = authorizedTopics.reduce((sum, topic) => sum + partitionCount(view, topic), 0);

  const records: MetadataRecordDraft[] = [];
  const accepted: AcceptedTopics = { records, names: new Map(), descriptions: new Map() };
  const topics: TopicResult[] = [];
  for (const topic of authorizedTopics) {
    const error: ApiError | undefined =
      partitions > RECORDS_PER_REQUEST_MAX
        ? {
            error: "POLICY_VIOLATION",
            message: "Excessively large number of partitions per request.",
          }
        : (topicError(view, topic) ?? caseCollision(view, topic.name, accepted));
    const assignment = error ?? assignmentFor(view, topic);
    if ("error" in assignment) topics.push(failedResult(topic.name, assignment));
    else topics.push(createTopic(view, topic, assignment, accepted));
  }

  for (const name of repeated) {
    topics.push(failedResult(name, { error: "INVALID_REQUEST", message: "Duplicate topic name." }));
  }
  for (const { name } of unauthorized) {
    topics.push(
      failedResult(name, { error: "TOPIC_AUTHORIZATION_FAILED", message: "Authorization failed." }),
    );
  }

  if (records.length > RECORDS_PER_REQUEST_MAX) {
    const names = request.topics.map(({ name }) => name);
    return {
      records: [],
      response: { throttleTimeMs: 0, topics: names.map(tooManyRecordsResult) },
    };
  }
  return {
    records: request.validateOnly === true ? [] : records,
    response: { throttleTimeMs: caller.throttleTimeMs, topics },
  };
}

/** Topics and configs also count as records, so even 10,000 partitions exceed the limit. */
function tooManyRecordsResult(name: string): TopicResult {
  const message = "Unable to perform excessively large batch operation.";
  return failedResult(name, { error: "POLICY_VIOLATION", message });
}

function partitionCount({ config }: ControllerView, topic: TopicDraft): number {
  if (topic.assignments.length > 0) return topic.assignments.length;
  return topic.numPartitions === -1 ? config.defaultPartitions : Math.max(0, topic.numPartitions);
}

/** Validates a topic's name and configuration. Returns the first error, or undefined. */
function topicError({ image }: ControllerView, topic: TopicDraft): ApiError | undefined {
  const { name } = topic;
  if (name === CLUSTER_METADATA_TOPIC) {
    const message = `Creation of internal topic ${name} is prohibited.`;
    return { error: "INVALID_REQUEST", message };
  }
  if (image.topics.byName(name) !== undefined) {
    return { error: "TOPIC_ALREADY_EXISTS", message: `Topic '${name}' already exists.` };
  }

  const nameError = invalidTopicName(name);
  if (nameError !== undefined) return { error: "INVALID_TOPIC_EXCEPTION", message: nameError };
  const other = collidingTopic(name, image.topics);
  if (other !== undefined) {
    const message = `Topic '${name}' collides with existing topic: ${other}`;
    return { error: "INVALID_TOPIC_EXCEPTION", message };
  }

  const withoutValue = topic.configs.filter((config) => config.value === null);
  const message =
    withoutValue.length > 0
      ? `Null value not supported for topic configs: ${withoutValue.map((config) => config.name).join(",")}`
      : validateTopicConfigs(configsOf(topic), keysToCheckForSupport(topic))[0];
  return message === undefined ? undefined : { error: "INVALID_CONFIG", message };
}

/** Two topics whose names differ only in case would write to the same log directories. */
function caseCollision(
  { config, image }: ControllerView,
  name: string,
  { names }: AcceptedTopics,
): ApiError | undefined {
  if (config.isCaseInsensitive !== true) return undefined;
  const other = topicIgnoringCase(name, image.topics) ?? names.get(name.toLowerCase());
  if (other === undefined) return undefined;
  const message =
    `Topic '${name}' collides with existing topic: ${other}. ` +
    "The file system of the data directory is case-insensitive. Choose another name.";
  return { error: "INVALID_TOPIC_EXCEPTION", message };
}

/**
 * Returns the keys whose values must be supported. Omits `compression.type=uncompressed` on
 * internal topics, which Kafka sets on `__transaction_state`. It has no effect there, because
 * coordinators never compress their records.
 */
function keysToCheckForSupport({ name, configs }: TopicDraft): string[] {
  const configsToCheck = configs.filter(
    (config) =>
      !(
        isInternalTopic(name) &&
        config.name === "compression.type" &&
        config.value === "uncompressed"
      ),
  );
  return configsToCheck.map((config) => config.name);
}

/** Returns the topic's overrides. If a key is repeated, the last value wins. */
function configsOf(topic: TopicDraft): Map<string, string> {
  return new Map(topic.configs.map(({ name, value }) => [name, value ?? ""]));
}

function assignmentFor(view: ControllerView, topic: TopicDraft): Assignment | ApiError {
  if (topic.assignments.length > 0) return manualAssignment(view, topic);
  const { numPartitions, replicationFactor } = topic;
  if (replicationFactor < -1 || replicationFactor === 0) {
    const message = "Replication factor must be larger than 0, or -1 to use the default value.";
    return { error: "INVALID_REPLICATION_FACTOR", message };
  }
  if (numPartitions < -1 || numPartitions === 0) {
    const message = "Number of partitions was set to an invalid non-positive value.";
    return { error: "INVALID_PARTITIONS", message };
  }
  const partitions = partitionCount(view, topic);
  return replicationFactor === -1
    ? defaultAssignment(view, partitions)
    : automaticAssignment(view, { partitions, replicationFactor });
}

function defaultAssignment(view: ControllerView, partitions: number): Assignment | ApiError {
  const { brokers } = view.image;
  const replicationFactor =
    view.config.defaultReplicationFactor ?? (hasGrown(brokers) ? FULL_REPLICATION : 1);
  const assignment = automaticAssignment(view, { partitions, replicationFactor });
  if (!("error" in assignment) || replicationFactor === 1) return assignment;

  const advice =
    `The controller's default.replication.factor is ${replicationFactor}. Start more brokers, ` +
    "lower that setting, or specify a replication factor for the topic.";
  return { ...assignment, message: `${assignment.message} ${advice}` };
}

function manualAssignment({ image }: ControllerView, topic: TopicDraft): Assignment | ApiError {
  const messagePrefix = "A manual partition assignment was specified, but";
  if (topic.replicationFactor !== -1) {
    return {
      error: "INVALID_REQUEST",
      message: `${messagePrefix} replication factor was not set to -1.`,
    };
  }
  if (topic.numPartitions !== -1) {
    return {
      error: "INVALID_REQUEST",
      message: `${messagePrefix} numPartitions was not set to -1.`,
    };
  }

  const assigned = new Map<number, readonly number[]>();
  let replicationFactor: number | undefined;
  for (const { partitionIndex: partition, brokerIds } of topic.assignments) {
    if (assigned.has(partition)) {
      const message = `Found multiple manual partition assignments for partition ${partition}`;
      return { error: "INVALID_REPLICA_ASSIGNMENT", message };
    }
    const error = manualAssignmentError(image, brokerIds, { partition, replicationFactor });
    if (error !== undefined) return error;
    replicationFactor = brokerIds.length;
    assigned.set(partition, brokerIds);
  }

  const assignment = Array.from(assigned.keys(), (_, partition) => assigned.get(partition));
  if (assignment.every((replicas) => replicas !== undefined)) return assignment;
  const message = "partitions should be a consecutive 0-based integer sequence";
  return { error: "INVALID_REPLICA_ASSIGNMENT", message };
}

function createTopic(
  view: ControllerView,
  topic: TopicDraft,
  assignment: Assignment,
  { records, names, descriptions }: AcceptedTopics,
): TopicResult {
  const { name } = topic;
  // Brokers create internal topics as themselves, and a default quota must not delay that.
  const quotaError = isInternalTopic(name)
    ? undefined
    : view.caller.chargeMutations(assignment.length, view.nowMs);
  if (quotaError !== undefined) return failedResult(name, quotaError);

  names.set(name.toLowerCase(), name);
  const topicId = randomUuid(view.random);
  const configs = configsOf(topic);
  records.push(draftRecord("TopicRecord", 0, { name, topicId }));
  for (const [key, value] of configs) {
    const resource = { resourceType: configResourceTypes.TOPIC, resourceName: name };
    records.push(draftRecord("ConfigRecord", 0, { ...resource, name: key, value }));
  }
  // Avoids push(...records), which fails with too many arguments. There may be 10,000 records.
  for (const record of newPartitionRecords(view.image, topicId, { first: 0, assignment })) {
    records.push(record);
  }

  if (!view.caller.access.allows("DESCRIBE_CONFIGS", "TOPIC", name)) {
    const topicConfigErrorCode = codeOf("TOPIC_AUTHORIZATION_FAILED");
    return {
      ...failedResult(name, { error: "NONE", message: null }),
      topicId,
      topicConfigErrorCode,
    };
  }

  const overrides = JSON.stringify([...configs]);
  const described = descriptions.get(overrides) ?? describeConfigs(view, configs);
  descriptions.set(overrides, described);
  return {
    name,
    topicId,
    errorCode: codeOf("NONE"),
    errorMessage: null,
    topicConfigErrorCode: codeOf("NONE"),
    numPartitions: assignment.length,
    replicationFactor: assignment[0]!.length,
    configs: described,
  };
}

function describeConfigs(
  view: ControllerView,
  configs: Map<string, string>,
): TopicResult["configs"] {
  const { features } = view.image;
  const cluster = { ...features, hasDeadLetters: deadLettersEnabled(features) };
  return describeTopicConfigs(configs, layersOf(view))
    .filter((config) => isListed(config, cluster))
    .map(({ name, value, readOnly, configSource, isSensitive }) => ({
      name,
      // Unlike DescribeConfigs, CreateTopics returns values as the client wrote them.
      value: isSensitive ? null : (configs.get(name) ?? value),
      readOnly,
      configSource,
      isSensitive,
    }))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

function failedResult(name: string, { error, message }: ApiError): TopicResult {
  return {
    name,
    topicId: ZERO_UUID,
    errorCode: codeOf(error),
    errorMessage: message,
    topicConfigErrorCode: codeOf("NONE"),
    numPartitions: -1,
    replicationFactor: -1,
    configs: [],
  };
}
