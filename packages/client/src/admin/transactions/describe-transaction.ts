import { isProtocolError, producerIdFields, producerIdOf } from "@naru/protocol";
import { describeTransactionsCall } from "@naru/protocol/messages/describe-transactions";
import type { Cluster } from "../../cluster/cluster.ts";
import type { TopicPartition } from "../../consumer/topic-partition.ts";
import { valuesOrErrors } from "../calls/item-results.ts";
import { callForOne, type BatchedCall } from "../calls/batched-call.ts";
import { transactionCoordinator } from "../calls/routing.ts";

/** A transactional id as its coordinator describes it. */
export interface TransactionDescription {
  readonly transactionalId: string;
  readonly coordinatorId: number;
  readonly state: string;
  readonly producerId: number;
  /** Set only if the id is beyond 2^53, where `producerId` is rounded. */
  readonly exactProducerId?: bigint | undefined;
  readonly producerEpoch: number;
  readonly timeoutMs: number;
  /** Start time of the transaction, or undefined if none has been started. */
  readonly startMs: number | undefined;
  /** The partitions of the open transaction. During completion, those without a marker yet. */
  readonly partitions: readonly TopicPartition[];
}

export function describeTransactionsOf(
  cluster: Cluster,
): BatchedCall<string, TransactionDescription> {
  return {
    failureText: "transactional ids were not described",
    route: transactionCoordinator,
    async send(nodeId, transactionalIds) {
      const request = { transactionalIds };
      const response = await cluster.requestNode(nodeId, describeTransactionsCall, request);

      return valuesOrErrors(transactionalIds, {
        describe: (id) => `transactional id ${id}`,
        resultFor: (id) => response.transactionStates.find((each) => each.transactionalId === id),
        valueOf: (result, transactionalId) => ({
          transactionalId,
          coordinatorId: nodeId,
          state: result.transactionState,
          ...producerIdFields(producerIdOf(result)),
          producerEpoch: result.producerEpoch,
          timeoutMs: result.transactionTimeoutMs,
          startMs: result.transactionStartTimeMs < 0 ? undefined : result.transactionStartTimeMs,
          partitions: result.topics.flatMap(({ topic, partitions }) =>
            partitions.map((partition) => ({ topic, partition })),
          ),
        }),
      });
    },
  };
}

/** Describes a transactional id. Returns undefined if the id does not exist. */
export async function findTransaction(
  cluster: Cluster,
  transactionalId: string,
): Promise<TransactionDescription | undefined> {
  try {
    return await callForOne(cluster, transactionalId, describeTransactionsOf(cluster), {});
  } catch (error) {
    if (isProtocolError(error) && error.code === "TRANSACTIONAL_ID_NOT_FOUND") return undefined;
    throw error;
  }
}
