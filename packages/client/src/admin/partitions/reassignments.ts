import { alterPartitionReassignmentsCall } from "@naru/protocol/messages/alter-partition-reassignments";
import { listPartitionReassignmentsCall } from "@naru/protocol/messages/list-partition-reassignments";
import type { Cluster } from "../../cluster/cluster.ts";
import type { TopicPartition } from "../../consumer/topic-partition.ts";
import { throwErrorOf, valuesOrErrors } from "../calls/item-results.ts";
import { callRouted, type BatchedCall } from "../calls/batched-call.ts";
import { byTopic, indexesByTopic, nameOfPartition, partitionLookup } from "../calls/by-topic.ts";
import { requestTimeoutMs, type AdminCallOptions } from "../calls/call-options.ts";
import { controller, requestAt } from "../calls/routing.ts";

/** A partition and the replicas that it should have. */
export interface NewPartitionReassignment extends TopicPartition {
  /** Broker ids, with the preferred leader first. Null cancels a reassignment in progress. */
  readonly targetReplicas: readonly number[] | null;
}

/** A partition reassignment in progress. */
export interface PartitionReassignment extends TopicPartition {
  /** All replicas, both old and new. */
  readonly replicas: readonly number[];
  readonly addingReplicas: readonly number[];
  readonly removingReplicas: readonly number[];
}

/** Options for starting partition reassignments. */
export interface ReassignmentOptions extends AdminCallOptions {
  /** If false, a change of the replication factor is rejected (Kafka 4.1 and newer). */
  readonly allowReplicationFactorChange?: boolean | undefined;
}

export function alterReassignmentsOf(
  cluster: Cluster,
  options: ReassignmentOptions,
): BatchedCall<NewPartitionReassignment, void> {
  return {
    failureText: "partitions were not reassigned",
    route: controller,
    async send(nodeId, partitions) {
      const response = await requestAt(cluster, nodeId, alterPartitionReassignmentsCall, {
        timeoutMs: requestTimeoutMs(cluster, options),
        allowReplicationFactorChange: options.allowReplicationFactorChange ?? true,
        topics: byTopic(partitions, ({ partition, targetReplicas }) => ({
          partitionIndex: partition,
          replicas: targetReplicas,
        })),
      });
      throwErrorOf("reassignments", response);

      return valuesOrErrors(partitions, {
        describe: nameOfPartition,
        resultFor: partitionLookup(response.responses),
        valueOf: () => undefined,
      });
    },
  };
}

/** Lists the reassignments in progress for the given partitions, or for all partitions. */
export function listPartitionReassignments(
  cluster: Cluster,
  partitions: readonly TopicPartition[] | undefined,
  options: AdminCallOptions,
): Promise<PartitionReassignment[]> {
  const call = { failureText: "reassignments were not listed", route: controller };
  return callRouted(cluster, call, options, (nodeId) =>
    requestReassignments(cluster, nodeId, partitions),
  );
}

export async function requestReassignments(
  cluster: Cluster,
  nodeId: number,
  partitions?: readonly TopicPartition[],
): Promise<PartitionReassignment[]> {
  const response = await requestAt(cluster, nodeId, listPartitionReassignmentsCall, {
    timeoutMs: cluster.requestTimeoutMs,
    topics: partitions === undefined ? null : indexesByTopic(partitions),
  });
  throwErrorOf("reassignments", response);
  return response.topics.flatMap(({ name, partitions: ongoing }) =>
    ongoing.map(({ partitionIndex, ...replicas }) => {
      return { topic: name, partition: partitionIndex, ...replicas };
    }),
  );
}
