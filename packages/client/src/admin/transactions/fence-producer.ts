import { apiCall } from "@naru/connection";
import { apis, producerIdFields, producerIdOf } from "@naru/protocol";
import {
  decodeInitProducerIdResponse,
  encodeInitProducerIdRequest,
} from "@naru/protocol/messages/init-producer-id";
import type { Cluster } from "../../cluster/cluster.ts";
import { errorOf } from "../calls/item-results.ts";
import { callForOne, type BatchedCall } from "../calls/batched-call.ts";
import type { AdminCallOptions } from "../calls/call-options.ts";
import { transactionCoordinator } from "../calls/routing.ts";

const initProducerIdCall = apiCall(
  apis.InitProducerId,
  encodeInitProducerIdRequest,
  decodeInitProducerIdResponse,
);

/** `request.timeout.ms` of Kafka's admin client: from now on the id's transaction time-out. */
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
 * Shuts out the producer that has a transactional id, and ends its open transaction with an abort,
 * as a new producer of that id would. An id that nobody has used exists afterwards.
 */
export function fenceProducersOf(cluster: Cluster): BatchedCall<string, FencedProducer> {
  return {
    failed: "producers were not fenced",
    place: transactionCoordinator,
    ask: (nodeId, transactionalIds) =>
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

export async function fenceProducer(
  cluster: Cluster,
  transactionalId: string,
  options: AdminCallOptions = {},
): Promise<void> {
  await callForOne(cluster, transactionalId, fenceProducersOf(cluster), options);
}
