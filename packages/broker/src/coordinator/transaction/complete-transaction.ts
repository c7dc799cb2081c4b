import type { ErrorName } from "@naru/protocol";
import type { EndMarker } from "../runtime/coordinator-log.ts";
import { noPartitions, type TopicPartition } from "./partition-set.ts";
import {
  bumpsEpoch,
  NO_PRODUCER_ID,
  transition,
  type TransactionMetadata,
} from "./transaction-metadata.ts";
import { isPrepared } from "./transaction-state.ts";
import { timerKeys, type TransactionContext } from "./transaction-step.ts";

/** Delay before retrying a marker that a partition failed to write. */
const RETRY_DELAY_MS = 100;

export interface MarkerResult {
  readonly transactionalId: string;
  readonly marker: EndMarker;
  readonly partition: TopicPartition;
  /** GONE if the partition no longer exists and therefore needs no marker. */
  readonly outcome: ErrorName | "GONE";
}

/** Handles the result of one marker. The transaction is complete once all markers are written. */
export function handleMarkerResult(
  context: TransactionContext,
  { transactionalId, marker, partition, outcome }: MarkerResult,
): void {
  const { state, step } = context;
  const metadata = state.transactions.get(transactionalId);
  const pending = state.pendingMarkers.get(transactionalId);
  // The result may be for a marker that was sent before the shard was reloaded.
  if (metadata === undefined || pending === undefined) return;
  if (!isMarkerOf(marker, metadata, state.coordinatorEpoch)) return;

  switch (outcome) {
    case "NONE":
    case "GONE":
    case "UNSUPPORTED_VERSION":
    case "UNSUPPORTED_FOR_MESSAGE_FORMAT":
      pending.markWritten(partition);
      completeIfMarkersWritten(context, transactionalId);
      break;
    case "INVALID_PRODUCER_EPOCH":
    case "TRANSACTION_COORDINATOR_FENCED":
      // The transaction stays prepared, as in Kafka: the new coordinator completes it.
      step.logInfo(
        `transaction of ${transactionalId}: ${partition.topic}-${partition.partition} rejected ` +
          `its marker with ${outcome}. This coordinator will not retry it.`,
      );
      break;
    default:
      pending.markFailed(partition);
      step.armTimer(timerKeys.sendMarkers(transactionalId), RETRY_DELAY_MS, {
        kind: "send-markers",
        transactionalId,
      });
  }
}

/**
 * Completes the transaction if no markers are pending. A transaction without partitions has none.
 */
export function completeIfMarkersWritten(
  { state, step }: TransactionContext,
  transactionalId: string,
): void {
  const metadata = state.transactions.get(transactionalId);
  if (metadata === undefined || state.pendingMarkers.get(transactionalId)?.size !== 0) return;
  step.write({ transactionalId, metadata: completedState(metadata, step.nowMs) });
}

/**
 * Returns the transaction's state after its markers are written. EndTxn v5 uses it to respond
 * before then.
 */
export function completedState(prepared: TransactionMetadata, nowMs: number): TransactionMetadata {
  const { clientTransactionVersion, nextProducerId, state } = prepared;
  const next = state === "PrepareCommit" ? "CompleteCommit" : "CompleteAbort";
  const hasNewProducerId =
    bumpsEpoch(clientTransactionVersion) && nextProducerId !== NO_PRODUCER_ID;
  return transition(prepared, next, {
    ...(hasNewProducerId && { producerId: nextProducerId, producerEpoch: 0 }),
    nextProducerId: NO_PRODUCER_ID,
    partitions: noPartitions,
    lastUpdateMs: nowMs,
  });
}

function isMarkerOf(
  marker: EndMarker,
  { state, producerId, producerEpoch }: TransactionMetadata,
  coordinatorEpoch: number,
): boolean {
  return (
    isPrepared(state) &&
    marker.producerId === producerId &&
    marker.producerEpoch === producerEpoch &&
    marker.coordinatorEpoch === coordinatorEpoch
  );
}
