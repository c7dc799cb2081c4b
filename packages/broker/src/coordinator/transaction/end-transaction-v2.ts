import type { ErrorName } from "@naru/protocol";
import { completeStateFor, prepareStateFor, type EndTransactionCall } from "./end-transaction.ts";
import { completedState } from "./complete-transaction.ts";
import { sendMarkers } from "./send-markers.ts";
import {
  identityOf,
  resultWithoutId,
  EPOCH_BUMP_VERSION,
  EPOCH_MAX,
  isEpochExhausted,
  NO_PRODUCER_ID,
  transition,
  type ProducerIdentity,
  type TransactionMetadata,
} from "./transaction-metadata.ts";
import { isIdle, isPrepared } from "./transaction-state.ts";
import type { TransactionContext } from "./transaction-step.ts";

/**
 * Handles EndTxn v5 (transaction.version 2, KIP-890). Ending a transaction bumps the epoch, and the
 * response contains the new one. A request's epoch therefore identifies its transaction, and a
 * delayed request cannot end a later one. The result depends on the state, and on whether the
 * request has the previous or the current epoch:
 *
 *   state           abort, previous    abort, current   commit, previous   commit, current
 *   Empty           PRODUCER_FENCED    empty abort      PRODUCER_FENCED    INVALID_TXN_STATE
 *   Ongoing         PRODUCER_FENCED    abort            PRODUCER_FENCED    commit
 *   CompleteAbort   NONE (retry)       empty abort      INVALID_TXN_STATE  INVALID_TXN_STATE
 *   CompleteCommit  INVALID_TXN_STATE  empty abort      NONE (retry)       INVALID_TXN_STATE
 *
 * A producer can abort an empty transaction, because it may not know whether a partition was added.
 * That abort also bumps the epoch.
 */
export function endTransactionV2(context: TransactionContext, call: EndTransactionCall): void {
  const { step } = context;
  step.reply(call.to, commitOrAbort(context, call));
}

function commitOrAbort(context: TransactionContext, call: EndTransactionCall): ProducerIdentity {
  const { state } = context;
  const metadata = state.transactions.get(call.transactionalId);
  if (metadata === undefined) return resultWithoutId("INVALID_PRODUCER_ID_MAPPING");
  if (isPrepared(metadata.state)) return resultWithoutId("CONCURRENT_TRANSACTIONS");
  const isRetry = isRetryOf(metadata, call);
  const error = requestError(metadata, call, isRetry);
  if (error !== undefined) return resultWithoutId(error);
  if (isRetry) return identityOf(metadata);
  return prepare(context, metadata, call);
}

function prepare(
  context: TransactionContext,
  metadata: TransactionMetadata,
  call: EndTransactionCall,
): ProducerIdentity {
  const { state, step } = context;
  const { transactionalId, outcome } = call;
  // Records of transaction.version 0 have no field for the client's version.
  if (state.config.transactionVersion === 0) return resultWithoutId("UNSUPPORTED_VERSION");
  const nextProducerId = isEpochExhausted(metadata) ? state.newProducerId() : NO_PRODUCER_ID;
  if (nextProducerId === undefined) return resultWithoutId("COORDINATOR_LOAD_IN_PROGRESS");

  const prepared = transition(metadata, prepareStateFor(outcome), {
    producerEpoch: Math.min(metadata.producerEpoch + 1, EPOCH_MAX),
    lastProducerEpoch: metadata.producerEpoch,
    nextProducerId,
    startMs: isIdle(metadata.state) ? step.nowMs : metadata.startMs,
    lastUpdateMs: step.nowMs,
    clientTransactionVersion: EPOCH_BUMP_VERSION,
  });

  step.write({ transactionalId, metadata: prepared });
  sendMarkers(context, transactionalId);
  return identityOf(completedState(prepared, step.nowMs));
}

/**
 * Returns whether the request is a retry, which has the previous epoch because the producer missed
 * the response with the new one.
 */
function isRetryOf(metadata: TransactionMetadata, call: EndTransactionCall): boolean {
  if (metadata.producerEpoch === call.producerEpoch + 1) return true;
  const wasExhausted = call.producerEpoch === EPOCH_MAX - 1 && metadata.producerEpoch === 0;
  return wasExhausted && metadata.previousProducerId === call.producerId;
}

function requestError(
  metadata: TransactionMetadata,
  { producerId, producerEpoch, outcome }: EndTransactionCall,
  isRetry: boolean,
): ErrorName | undefined {
  const { state } = metadata;
  const hasNewProducerId = isRetry && metadata.producerEpoch !== producerEpoch + 1;
  if (metadata.producerId !== producerId && !hasNewProducerId) return "INVALID_PRODUCER_ID_MAPPING";
  const isComplete = state === "CompleteCommit" || state === "CompleteAbort";
  const isValidEpoch = metadata.producerEpoch === producerEpoch || (isComplete && isRetry);
  if (!isValidEpoch) return "PRODUCER_FENCED";
  if (isRetry) return state === completeStateFor(outcome) ? undefined : "INVALID_TXN_STATE";
  if (state === "Ongoing" || outcome === "ABORT") return undefined;
  return "INVALID_TXN_STATE";
}
