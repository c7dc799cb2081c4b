import { createPartitionsCall, createTopicsCall, deleteTopicsCall } from "@naru/client/parts";
import { codeOf, errorByCode, isRetriable } from "@naru/protocol";
import { metadataCall, type MetadataResponse } from "@naru/protocol/messages/metadata";
import type { Admin, ITopicConfig } from "../../types/index.js";
import type { ClusterLink } from "../cluster/cluster-link.ts";
import { numberOf } from "../cluster/cluster-options.ts";
import { describeTopics } from "../cluster/topic-metadata.ts";
import { check, checkArray, checkEach, isText } from "../errors/check.ts";
import {
  KafkaJSAggregateError,
  KafkaJSCreateTopicError,
  KafkaJSTimeout,
} from "../errors/error-classes.ts";
import { protocolError, throwFirstError } from "../errors/translate.ts";
import {
  requestController,
  CONTROLLER_TIMEOUT_MS,
  PROPAGATION_MS,
  waitUntilVisible,
  type ArgumentOf,
} from "./brokers.ts";

/** KafkaJS's default for `waitForLeaders`. */
const LEADER_WAIT_MS = 10_000;

export async function listTopics(link: ClusterLink): Promise<string[]> {
  return (await describeTopics(link)).topicMetadata.map(({ topic }) => topic);
}

export async function fetchTopicMetadata(
  link: ClusterLink,
  { topics = [] }: { topics?: string[] } = {},
): ReturnType<Admin["fetchTopicMetadata"]> {
  for (const topic of topics) checkTopic(topic);
  const { topicMetadata } = await describeTopics(link, topics);
  return {
    topics: topicMetadata.map(({ topic: name, partitionMetadata: partitions }) => ({
      name,
      partitions,
    })),
  };
}

export async function createTopics(
  link: ClusterLink,
  { topics, timeout, validateOnly = false, waitForLeaders = true }: ArgumentOf<"createTopics">,
): Promise<boolean> {
  checkTopicList(topics);
  for (const topic of topics) checkConfigEntries(topic);

  const request = {
    validateOnly,
    timeoutMs: numberOf(timeout, CONTROLLER_TIMEOUT_MS),
    topics: topics.map(
      ({ topic, numPartitions, replicationFactor, replicaAssignment = [], configEntries }) => ({
        name: topic,
        numPartitions: numberOf(numPartitions, -1),
        replicationFactor: numberOf(replicationFactor, -1),
        assignments: replicaAssignment.map(({ partition, replicas }) => ({
          partitionIndex: partition,
          brokerIds: replicas,
        })),
        configs: configEntries ?? [],
      }),
    ),
  };
  const results = await requestController(
    link,
    createTopicsCall,
    request,
    (response) => response.topics,
  );

  const failed = results
    .filter(({ errorCode }) => errorCode !== 0)
    .toSorted((a, b) => a.name.localeCompare(b.name));
  if (failed.some(({ errorCode }) => errorCode !== codeOf("TOPIC_ALREADY_EXISTS"))) {
    throw new KafkaJSAggregateError(
      "Topic creation errors",
      failed.map(
        ({ errorCode, name }) => new KafkaJSCreateTopicError(protocolError(errorCode), name),
      ),
    );
  }

  const created = results
    .filter(({ errorCode }) => errorCode === 0 && !validateOnly)
    .map(({ name }) => name);
  if (
    waitForLeaders &&
    !(await waitForAllBrokers(link, created, numberOf(timeout, LEADER_WAIT_MS), hasLeaders))
  ) {
    throw new KafkaJSTimeout("Timed out while waiting for topic leaders");
  }
  return failed.length === 0;
}

export async function createPartitions(
  link: ClusterLink,
  { topicPartitions, validateOnly = false, timeout }: ArgumentOf<"createPartitions">,
): Promise<void> {
  checkTopicList(topicPartitions, "topic partitions");
  check(topicPartitions.length > 0, "Empty topic partitions array");

  const topics = topicPartitions.map(({ topic: name, count, assignments = [] }) => ({
    name,
    count: numberOf(count, -1),
    assignments: assignments.length === 0 ? null : assignments.map((brokerIds) => ({ brokerIds })),
  }));
  throwFirstError(
    await requestController(
      link,
      createPartitionsCall,
      { topics, validateOnly, timeoutMs: numberOf(timeout, CONTROLLER_TIMEOUT_MS) },
      ({ results }) => results,
    ),
  );
  if (validateOnly) return;

  const counts = new Map(topics.map(({ name, count }) => [name, count]));
  await waitForAllBrokers(
    link,
    [...counts.keys()],
    PROPAGATION_MS,
    ({ name, partitions }) => partitions.length >= counts.get(name!)!,
  );
}

export async function deleteTopics(
  link: ClusterLink,
  { topics, timeout }: ArgumentOf<"deleteTopics">,
): Promise<void> {
  checkArray(topics, "Invalid topics array");
  checkEach(topics, isText, "Invalid topics array, the names must be a valid string");

  const results = await requestController(
    link,
    deleteTopicsCall,
    { topics, timeoutMs: numberOf(timeout, CONTROLLER_TIMEOUT_MS) },
    ({ responses }) => responses,
  );
  // KafkaJS throws this after its retries. Retrying cannot help, as the controller knows all
  // topics.
  if (
    results.find(({ errorCode }) => errorCode !== 0)?.errorCode ===
    codeOf("UNKNOWN_TOPIC_OR_PARTITION")
  ) {
    throw link.retry.retriesExceededError(protocolError("UNKNOWN_TOPIC_OR_PARTITION"));
  }
  throwFirstError(results);

  await waitForAllBrokers(link, topics, PROPAGATION_MS, ({ errorCode }) => errorCode !== 0);
}

export function checkTopic(topic: string): void {
  check(topic && isText(topic), `Invalid topic ${topic}`);
}

/** Throws unless the list is an array that names each topic once. */
export function checkTopicList(list: readonly { topic: string }[], description = "topics"): void {
  const errorPrefix = `Invalid ${description} array`;
  checkArray(list, errorPrefix);
  const names = list.map(({ topic }) => topic);
  checkEach(names, isText, `${errorPrefix}, the topic names have to be a valid string`);
  check(
    new Set(names).size === names.length,
    `${errorPrefix}, it cannot have multiple entries for the same topic`,
  );
}

function checkConfigEntries({ topic, configEntries }: ITopicConfig): void {
  const errorPrefix = `Invalid configEntries for topic "${topic}"`;
  const entries = configEntries ?? [];
  check(Array.isArray(entries), `${errorPrefix}, must be an array`);
  for (const [index, entry] of entries.entries()) {
    check(entry && typeof entry === "object", `${errorPrefix}. Entry ${index} must be an object`);
    checkEach(
      ["name", "value"] as const,
      (field) => isText(entry[field]),
      (field) => `${errorPrefix}. Entry ${index} must have a valid "${field}" property`,
    );
  }
}

type DescribedTopic = MetadataResponse["topics"][number];

/**
 * A non-retriable error ends the wait, as for a topic that the client may create but not describe.
 */
function hasLeaders({ errorCode, partitions }: DescribedTopic): boolean {
  return !isRetriable(errorByCode(errorCode)) && partitions.every(({ leaderId }) => leaderId >= 0);
}

/**
 * Waits until every broker's metadata for the topics satisfies a check. Returns false on timeout.
 */
async function waitForAllBrokers(
  link: ClusterLink,
  names: readonly string[],
  timeoutMs: number,
  isReady: (topic: DescribedTopic) => boolean,
): Promise<boolean> {
  const { cluster } = link;
  if (cluster === undefined || names.length === 0) return true;
  const request = { topics: names.map((name) => ({ name })), allowAutoTopicCreation: false };
  const waitForBroker = (nodeId: number) =>
    waitUntilVisible(link, timeoutMs, async () =>
      (await cluster.requestNode(nodeId, metadataCall, request)).topics.every(isReady),
    );
  return (await Promise.all(Array.from(cluster.metadata.brokers.keys(), waitForBroker))).every(
    Boolean,
  );
}
