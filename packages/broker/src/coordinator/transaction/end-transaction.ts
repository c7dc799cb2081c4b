import type { ErrorName } from "@naru/protocol";
import type { ReplyTo } from "../runtime/step.ts";
import { sendMarkers } from "./send-markers.ts";
import {
  resultWithoutId,
  NO_PRODUCER_ID,
  transition,
  type ProducerIdentity,
  type TransactionMetadata,
} from "./transaction-metadata.ts";
import { isPrepared } from "./transaction-state.ts";
import type { TransactionContext } from "./transaction-step.ts";

export interface EndTransactionCall {
  readonly transactionalId: string;
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly outcome: "COMMIT" | "ABORT";
  readonly to: ReplyTo<ProducerIdentity>;
}

/**
 * Handles EndTxn v0-4. The epoch does not change, so a delayed request that arrives during the
 * producer's next transaction ends that transaction. Nothing in the request distinguishes the two.
 * Kafka has the same flaw, which transaction.version 2 fixes (KIP-890, see
 * `end-transaction-v2.ts`).
 */
export function endTransaction(context: TransactionContext, call: EndTransactionCall): void {
  const { state, step } = context;
  const { transactionalId } = call;
  const metadata = state.transactions.get(transactionalId);
  const error = metadata === undefined ? "INVALID_PRODUCER_ID_MAPPING" : endError(metadata, call);
  if (metadata?.state === "Ongoing" && error === "NONE") {
    const prepared = transition(metadata, prepareStateFor(call.outcome), {
      nextProducerId: NO_PRODUCER_ID,
      lastUpdateMs: step.nowMs,
      clientTransactionVersion: 0,
    });
    step.write({ transactionalId, metadata: prepared });
    sendMarkers(context, transactionalId);
  }
  step.reply(call.to, resultWithoutId(error));
}

/** Validates the request. A retry of a transaction that ended with the same outcome gets NONE. */
function endError(metadata: TransactionMetadata, call: EndTransactionCall): ErrorName {
  if (metadata.producerId !== call.producerId) return "INVALID_PRODUCER_ID_MAPPING";
  if (metadata.producerEpoch !== call.producerEpoch) return "PRODUCER_FENCED";
  if (isPrepared(metadata.state)) return "CONCURRENT_TRANSACTIONS";
  if (metadata.state === "Ongoing") return "NONE";
  return metadata.state === completeStateFor(call.outcome) ? "NONE" : "INVALID_TXN_STATE";
}

export function prepareStateFor(outcome: "COMMIT" | "ABORT"): "PrepareCommit" | "PrepareAbort" {
  return outcome === "COMMIT" ? "PrepareCommit" : "PrepareAbort";
}

export function completeStateFor(outcome: "COMMIT" | "ABORT"): "CompleteCommit" | "CompleteAbort" {
  return outcome === "COMMIT" ? "CompleteCommit" : "CompleteAbort";
}
