import type { ErrorName } from "@naru/protocol";
import type { TransactionRequest } from "../coordinator/transaction/transaction-coordinator.ts";
import { DeferredResponse } from "../network/deferred-response.ts";
import type { ApiBroker } from "./api-broker.ts";

/** Sends a request to the coordinator shard of a transactional id. */
export function sendTransactionRequest<Response>(
  { transactions }: Pick<ApiBroker, "transactions">,
  transactionalId: string,
  request: Pick<TransactionRequest<Response>, "run" | "errorResponse" | "isAhead">,
): DeferredResponse<Response> {
  const deferredResponse = new DeferredResponse<Response>();
  transactions.shards.run(transactionalId, {
    ...request,
    done: (response) => deferredResponse.resolve(response),
  });
  return deferredResponse;
}

/** Maps PRODUCER_FENCED to INVALID_PRODUCER_EPOCH for API versions that predate it. */
export function mapFencedError(error: ErrorName, hasProducerFenced: boolean): ErrorName {
  return error === "PRODUCER_FENCED" && !hasProducerFenced ? "INVALID_PRODUCER_EPOCH" : error;
}
