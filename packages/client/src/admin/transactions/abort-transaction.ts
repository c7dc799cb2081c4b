import { producerIdOf } from "@naru/protocol";
import { writeTxnMarkersCall } from "@naru/protocol/messages/write-txn-markers";
import type { Cluster } from "../../cluster/cluster.ts";
import type { TopicPartition } from "../../consumer/topic-partition.ts";
import { valuesOrErrors } from "../calls/item-results.ts";
import { callForOne, type BatchedCall } from "../calls/batched-call.ts";
import { nameOfPartition, partitionLookup } from "../calls/by-topic.ts";
import type { AdminCallOptions } from "../calls/call-options.ts";
import { withRetriableErrors, leader } from "../calls/routing.ts";

/** Identifies an open transaction in one partition by its producer. */
export interface AbortTransactionSpec extends TopicPartition {
  readonly producerId: number;
  /** Use instead of `producerId` for an id beyond 2^53. */
  readonly exactProducerId?: bigint | undefined;
  readonly producerEpoch: number;
  readonly coordinatorEpoch: number;
}

/**
 * Writes an ABORT marker to one partition, bypassing the coordinator. Intended for a hanging
 * transaction that the coordinator no longer tracks.
 */
export function abortTransaction(
  cluster: Cluster,
  spec: AbortTransactionSpec,
  options: AdminCallOptions = {},
): Promise<void> {
  const call: BatchedCall<AbortTransactionSpec, void> = {
    failureText: "the transaction was not aborted",
    route: withRetriableErrors(leader, "BROKER_NOT_AVAILABLE"),
    async send(nodeId, [topicPartition]) {
      const { topic, partition, ...producer } = topicPartition!;
      const marker = {
        ...producer,
        producerId: producerIdOf(producer),
        transactionResult: false,
        topics: [{ name: topic, partitionIndexes: [partition] }],
      };
      const response = await cluster.requestNode(nodeId, writeTxnMarkersCall, {
        markers: [marker],
      });

      return valuesOrErrors([topicPartition!], {
        describe: nameOfPartition,
        resultFor: partitionLookup(response.markers.flatMap(({ topics }) => topics)),
        valueOf: () => undefined,
      });
    },
  };

  return callForOne(cluster, spec, call, options);
}
