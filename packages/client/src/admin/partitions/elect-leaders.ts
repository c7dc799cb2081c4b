import { errorByCode } from "@naru/protocol";
import { electLeadersCall } from "@naru/protocol/messages/elect-leaders";
import type { Cluster } from "../../cluster/cluster.ts";
import type { TopicPartition } from "../../consumer/topic-partition.ts";
import { errorOf, throwErrorOf } from "../calls/item-results.ts";
import { callRouted, valuesOrThrow } from "../calls/batched-call.ts";
import { byTopic, nameOfPartition } from "../calls/by-topic.ts";
import { requestTimeoutMs, type AdminCallOptions } from "../calls/call-options.ts";
import { controller, requestAt } from "../calls/routing.ts";

/** Version 1 added unclean elections (KIP-460). */
const electionTypes = { preferred: 0, unclean: 1 } as const;
/**
 * `preferred` elects the first replica in the assignment. `unclean` elects an out-of-sync replica
 * if no in-sync replica is available, which loses the records that it does not have.
 */
export type ElectionType = keyof typeof electionTypes;

/** The result of a leader election for one partition. */
export interface ElectedLeader extends TopicPartition {
  /** False if the partition already had the correct leader. */
  readonly isElected: boolean;
}

export interface ElectionRequest {
  readonly type: ElectionType;
  /** Undefined selects all partitions that need an election. */
  readonly partitions: readonly TopicPartition[] | undefined;
}

/**
 * Elects leaders. If no partitions are given, failures are indexed by their order in the response.
 */
export async function electLeaders(
  cluster: Cluster,
  request: ElectionRequest,
  options: AdminCallOptions,
): Promise<ElectedLeader[]> {
  const failureText = "partitions did not elect a leader";
  const results = await callRouted(cluster, { failureText, route: controller }, options, (nodeId) =>
    requestElections(cluster, nodeId, request, options),
  );
  const partitions = request.partitions ?? [];
  const inOrder =
    request.partitions === undefined
      ? [...results.values()]
      : partitions.map(
          (topicPartition) =>
            results.get(nameOfPartition(topicPartition)) ?? notElected(topicPartition),
        );
  return valuesOrThrow(failureText, inOrder);
}

/** Sends ElectLeaders and returns the results, keyed by partition names such as `orders-0`. */
export async function requestElections(
  cluster: Cluster,
  nodeId: number,
  { type, partitions }: ElectionRequest,
  options: AdminCallOptions,
): Promise<Map<string, ElectedLeader | Error>> {
  const topicPartitions =
    partitions === undefined
      ? null
      : byTopic(partitions, ({ partition }) => partition).map(({ name, partitions: indexes }) => ({
          topic: name,
          partitions: indexes,
        }));
  const response = await requestAt(cluster, nodeId, electLeadersCall, {
    electionType: electionTypes[type],
    topicPartitions,
    timeoutMs: requestTimeoutMs(cluster, options),
  });
  throwErrorOf("election of leaders", response);

  const results = new Map<string, ElectedLeader | Error>();
  for (const { topic, partitionResult } of response.replicaElectionResults) {
    for (const { partitionId, ...result } of partitionResult) {
      const topicPartition = { topic, partition: partitionId };
      const isNeeded = errorByCode(result.errorCode) !== "ELECTION_NOT_NEEDED";
      const error = isNeeded ? errorOf(nameOfPartition(topicPartition), result) : undefined;
      // A ZooKeeper broker that is not the controller reports this for each partition.
      if (error?.code === "NOT_CONTROLLER") throw error;

      results.set(
        nameOfPartition(topicPartition),
        error ?? { ...topicPartition, isElected: isNeeded },
      );
    }
  }

  return results;
}

/** The broker may omit partitions that need no election. */
function notElected({ topic, partition }: TopicPartition): ElectedLeader {
  return { topic, partition, isElected: false };
}
