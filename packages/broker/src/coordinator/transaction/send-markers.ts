import { partitionsOf, type TopicPartition } from "./partition-set.ts";
import type { TransactionMetadata } from "./transaction-metadata.ts";
import type { TransactionContext } from "./transaction-step.ts";
import { PendingMarkers } from "./pending-markers.ts";

/** Sends the markers of a prepared transaction to all of its partitions. */
export function sendMarkers(context: TransactionContext, transactionalId: string): void {
  const { state } = context;
  const metadata = state.transactions.get(transactionalId)!;
  const partitions = [...partitionsOf(metadata.partitions)];
  state.pendingMarkers.set(transactionalId, new PendingMarkers(partitions));
  send(context, transactionalId, metadata, partitions);
}

/** Retries the marker for the partitions that failed to write it. */
export function retryMarkers(context: TransactionContext, transactionalId: string): void {
  const { state } = context;
  const metadata = state.transactions.get(transactionalId);
  const partitions = state.pendingMarkers.get(transactionalId)?.takeFailed() ?? [];
  if (metadata === undefined || partitions.length === 0) return;
  send(context, transactionalId, metadata, partitions);
}

function send(
  context: TransactionContext,
  transactionalId: string,
  metadata: TransactionMetadata,
  partitions: readonly TopicPartition[],
): void {
  const { step } = context;
  const { producerId, producerEpoch, state, clientTransactionVersion } = metadata;
  const marker = {
    producerId,
    producerEpoch,
    coordinatorEpoch: context.state.coordinatorEpoch,
    outcome: state === "PrepareCommit" ? "COMMIT" : "ABORT",
    transactionVersion: clientTransactionVersion,
  } as const;
  step.effect({ transactionalId, marker, partitions });
}
