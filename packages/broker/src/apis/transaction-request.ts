import type { ErrorName } from "@naru/protocol";
import type { TransactionRequest } from "../coordinator/transaction/transaction-coordinator.ts";
import { LaterResponse } from "../network/later-response.ts";
import type { ApiBroker } from "./api-broker.ts";

/** Asks the shard of a transactional id. */
export function askTransaction<Response>(
  { transactions }: Pick<ApiBroker, "transactions">,
  transactionalId: string,
  request: Pick<TransactionRequest<Response>, "run" | "failed" | "isAhead">,
): LaterResponse<Response> {
  const later = new LaterResponse<Response>();
  transactions.shards.run(transactionalId, {
    ...request,
    done: (response) => later.resolve(response),
  });
  return later;
}

/** PRODUCER_FENCED, or in versions that do not have this error yet INVALID_PRODUCER_EPOCH. */
export function fencedInVersion(error: ErrorName, hasProducerFenced: boolean): ErrorName {
  return error === "PRODUCER_FENCED" && !hasProducerFenced ? "INVALID_PRODUCER_EPOCH" : error;
}
