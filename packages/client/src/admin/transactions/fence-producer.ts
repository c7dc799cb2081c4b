import { producerIdFields, producerIdOf } from "@naru/protocol";
import { initProducerIdCall } from "@naru/protocol/messages/init-producer-id";
import type { Cluster } from "../../cluster/cluster.ts";
import { errorOf } from "../calls/item-results.ts";
import type { BatchedCall } from "../calls/batched-call.ts";
import { withRetriableErrors, transactionCoordinator } from "../calls/routing.ts";

/** Becomes the id's transaction timeout. The Java admin client sends its `request.timeout.ms`. */
const TRANSACTION_TIMEOUT_MS = 30_000;

/** The producer id and epoch after fencing. No producer holds them. */
export interface FencedProducer {
  readonly transactionalId: string;
  readonly producerId: number;
  /** Set only if the id is beyond 2^53, where `producerId` is rounded. */
  readonly exactProducerId?: bigint | undefined;
  readonly producerEpoch: number;
}

/**
 * Returns the call that fences the producer of a transactional id and aborts its open transaction,
 * as a new producer with that id would. An unknown id is created as a side effect.
 */
export function fenceProducersOf(cluster: Cluster): BatchedCall<string, FencedProducer> {
  return {
    failureText: "producers were not fenced",
    // The previous transaction of this transactional id may still be completing.
    route: withRetriableErrors(transactionCoordinator, "CONCURRENT_TRANSACTIONS"),
    send: (nodeId, transactionalIds) =>
      Promise.all(
        transactionalIds.map(async (transactionalId) => {
          const request = { transactionalId, transactionTimeoutMs: TRANSACTION_TIMEOUT_MS };
          const response = await cluster.requestNode(nodeId, initProducerIdCall, request);
          const { producerEpoch } = response;
          const error = errorOf(`transactional id ${transactionalId}`, response);
          return (
            error ?? { transactionalId, ...producerIdFields(producerIdOf(response)), producerEpoch }
          );
        }),
      ),
  };
}
