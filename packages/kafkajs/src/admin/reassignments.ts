import {
  alterPartitionReassignmentsCall,
  listPartitionReassignmentsCall,
} from "@naru/client/parts";
import type {
  ListPartitionReassignmentsResponse,
  PartitionReassignment,
} from "../../types/index.js";
import type { ClusterLink } from "../cluster/cluster-link.ts";
import { numberOf } from "../cluster/cluster-options.ts";
import { check, checkEach, formatArgument } from "../errors/check.ts";
import {
  KafkaJSAggregateError,
  KafkaJSAlterPartitionReassignmentsError,
} from "../errors/error-classes.ts";
import { protocolError, throwFirstError } from "../errors/translate.ts";
import { requestController, CONTROLLER_TIMEOUT_MS, type ArgumentOf } from "./brokers.ts";
import { checkTopicList } from "./topics.ts";

export async function alterPartitionReassignments(
  link: ClusterLink,
  { topics: requested, timeout }: ArgumentOf<"alterPartitionReassignments">,
): Promise<void> {
  checkTopicList(requested);
  for (const each of requested) checkReassignment(each);

  const topics = requested.map(({ topic, partitionAssignment }) => ({
    name: topic,
    partitions: partitionAssignment.map(({ partition, replicas }) => ({
      partitionIndex: partition,
      replicas,
    })),
  }));

  const [response] = await requestController(
    link,
    alterPartitionReassignmentsCall,
    { topics, timeoutMs: numberOf(timeout, CONTROLLER_TIMEOUT_MS) },
    (result) => [result],
  );
  const { errorCode, responses } = response!;
  if (errorCode !== 0) throw new KafkaJSAlterPartitionReassignmentsError(protocolError(errorCode));

  const errors = responses.flatMap(({ name, partitions }) =>
    partitions
      .filter((each) => each.errorCode !== 0)
      .map(
        (each) =>
          new KafkaJSAlterPartitionReassignmentsError(
            protocolError(each.errorCode),
            name,
            each.partitionIndex,
          ),
      ),
  );
  if (errors.length > 0)
    throw new KafkaJSAggregateError("Errors altering partition reassignments", errors);
}

export async function listPartitionReassignments(
  link: ClusterLink,
  { topics: requested, timeout }: ArgumentOf<"listPartitionReassignments"> = {},
): Promise<ListPartitionReassignmentsResponse> {
  checkTopicList(requested ?? []);
  const topics = requested?.map(({ topic, partitions }) => {
    const errorPrefix = `Invalid partition array: ${String(partitions)} for topic: ${topic}`;
    check(Array.isArray(partitions), errorPrefix);
    checkEach(
      partitions,
      isIndex,
      `${errorPrefix}. The partition indices have to be a valid number greater than 0.`,
    );
    return { name: topic, partitionIndexes: partitions };
  });

  const responses = await requestController(
    link,
    listPartitionReassignmentsCall,
    { topics: topics ?? null, timeoutMs: numberOf(timeout, CONTROLLER_TIMEOUT_MS) },
    (result) => [result],
  );
  throwFirstError(responses);

  // KafkaJS returns `name` and `partition`, but declares `topic` and `partitionIndex`. Support
  // both.
  return {
    topics: responses[0]!.topics.map(({ name, partitions }) =>
      withAlias(
        {
          name,
          partitions: partitions.map(
            ({ partitionIndex, replicas, addingReplicas, removingReplicas }) =>
              withAlias(
                {
                  partition: partitionIndex,
                  replicas: [...replicas],
                  addingReplicas: [...addingReplicas],
                  removingReplicas: [...removingReplicas],
                },
                "partitionIndex",
                partitionIndex,
              ),
          ),
        },
        "topic",
        name,
      ),
    ),
  };
}

/** Adds a non-enumerable field, which deep equality and JSON ignore. */
function withAlias<Fields, Name extends string, Value>(
  fields: Fields,
  name: Name,
  value: Value,
): Fields & Record<Name, Value> {
  return Object.defineProperty(fields, name, { value }) as never;
}

function checkReassignment({ topic, partitionAssignment }: PartitionReassignment): void {
  check(
    Array.isArray(partitionAssignment),
    `Invalid partitions array: ${formatArgument(partitionAssignment)} for topic: ${topic}`,
  );
  for (const { partition, replicas } of partitionAssignment) {
    check(isIndex(partition), `Invalid partitions index: ${partition} for topic: ${topic}`);
    const errorPrefix = `Invalid replica assignment: ${String(replicas)} for topic: ${topic} on partition: ${partition}`;
    check(Array.isArray(replicas), errorPrefix);
    checkEach(replicas, isIndex, `${errorPrefix}. Replicas must be a non negative number`);
  }
}

function isIndex(value: unknown): boolean {
  return typeof value === "number" && value >= 0;
}
