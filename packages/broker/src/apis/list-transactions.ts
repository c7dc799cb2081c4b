// ListTransactions, api key 66, versions 0-2 (KIP-664).
//   v1  filter by duration (KIP-994)
//   v2  filter by a pattern of the id (KIP-1152)
import { codeOf, type ErrorName } from "@naru/protocol";
import {
  decodeListTransactionsRequest,
  encodeListTransactionsResponse,
  type ListTransactionsRequest,
  type ListTransactionsResponseDraft,
  type ListTransactionsResponseTransactionStateDraft as ListedTransaction,
} from "@naru/protocol/messages/list-transactions";
import { compilePattern } from "../coordinator/name-pattern.ts";
import { listFromAllShards } from "../coordinator/runtime/shards.ts";
import {
  listTransactions,
  type TransactionFilter,
} from "../coordinator/transaction/list-transactions.ts";
import { isTransactionState } from "../coordinator/transaction/transaction-state.ts";
import { DeferredResponse } from "../network/deferred-response.ts";
import type { Caller } from "../security/access.ts";
import { checkedInHandler } from "../security/required-acls.ts";
import type { EventualResponse, Api } from "./api.ts";
import type { ApiBroker } from "./api-broker.ts";

/** Lists the transactional ids that this broker coordinates. */
export function listTransactionsApi(
  broker: Pick<ApiBroker, "transactions">,
): Api<ListTransactionsRequest, ListTransactionsResponseDraft> {
  return {
    key: 66,
    name: "ListTransactions",
    minVersion: 0,
    maxVersion: 2,
    requiredAcls: [
      checkedInHandler("DESCRIBE", "TRANSACTIONAL_ID", "unauthorized resources are omitted"),
    ],
    decode: decodeListTransactionsRequest,
    handle: (request, context) => handleListTransactions(broker, request, context),
    encode: encodeListTransactionsResponse,
    errorResponse: (_request, error) => errorResponse(error),
  };
}

function handleListTransactions(
  broker: Pick<ApiBroker, "transactions">,
  request: ListTransactionsRequest,
  { access }: Caller,
): EventualResponse<ListTransactionsResponseDraft> {
  const pattern = request.transactionalIdPattern ?? "";
  const ids = pattern === "" ? undefined : compilePattern(pattern);
  if (ids !== undefined && "problem" in ids) return errorResponse("INVALID_REGULAR_EXPRESSION");

  const filter: TransactionFilter = {
    producerIds: new Set(request.producerIdFilters),
    states: new Set(request.stateFilters),
    durationMs: request.durationFilter,
    ids,
  };
  const unknownStateFilters = request.stateFilters.filter((name) => !isTransactionState(name));

  const response = new DeferredResponse<ListTransactionsResponseDraft>();
  broker.transactions.shards.runOnAll<ListedTransaction[] | ErrorName>({
    run: ({ state, step }) =>
      listTransactions(state, filter, step.nowMs).filter(({ transactionalId }) =>
        access.allows("DESCRIBE", "TRANSACTIONAL_ID", transactionalId),
      ),
    errorResponse: (error) => error,
    done: (shards) => response.resolve({ ...mergeShards(shards), unknownStateFilters }),
  });
  return response;
}

function mergeShards(
  shards: readonly (ListedTransaction[] | ErrorName)[],
): ListTransactionsResponseDraft {
  const listed = listFromAllShards(shards);
  if (typeof listed === "string") return errorResponse(listed);
  return { throttleTimeMs: 0, errorCode: 0, unknownStateFilters: [], transactionStates: listed };
}

function errorResponse(error: ErrorName): ListTransactionsResponseDraft {
  const emptyFields = { unknownStateFilters: [], transactionStates: [] };
  return { throttleTimeMs: 0, errorCode: codeOf(error), ...emptyFields };
}
