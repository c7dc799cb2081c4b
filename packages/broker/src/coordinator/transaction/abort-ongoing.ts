import type { ErrorName } from "@naru/protocol";
import { sendMarkers } from "./send-markers.ts";
import {
  bumpsEpoch,
  EPOCH_MAX,
  isEpochExhausted,
  NO_EPOCH,
  NO_PRODUCER_ID,
  transition,
  type TransactionMetadata,
} from "./transaction-metadata.ts";
import type { TransactionShardState } from "./transaction-shard-state.ts";
import type { TransactionContext } from "./transaction-step.ts";

/**
 * Aborts an open transaction, because it timed out or another producer initialized with the same
 * transactional id. The epoch is always bumped, so that late writes from the old producer cannot
 * enter a later transaction. The other fields depend on the cluster's transaction.version.
 */
export function abortOngoing(context: TransactionContext, transactionalId: string): ErrorName {
  const { state, step } = context;
  const metadata = state.transactions.get(transactionalId)!;
  const { transactionVersion } = state.config;
  const fenced = bumpsEpoch(transactionVersion)
    ? fenceV2(state, metadata, transactionVersion)
    : fenceV1(metadata);
  if (fenced === undefined) return "COORDINATOR_LOAD_IN_PROGRESS";
  const prepared = transition(metadata, "PrepareAbort", { ...fenced, lastUpdateMs: step.nowMs });
  step.write({ transactionalId, metadata: prepared });
  sendMarkers(context, transactionalId);
  return "NONE";
}

/** Returns the bumped epoch, capped at the maximum. After that, a new producer id is assigned. */
function nextEpoch({ producerEpoch }: TransactionMetadata): number {
  return Math.min(producerEpoch + 1, EPOCH_MAX);
}

function fenceV1(metadata: TransactionMetadata): Partial<TransactionMetadata> {
  return {
    producerEpoch: nextEpoch(metadata),
    lastProducerEpoch: NO_EPOCH,
    nextProducerId: NO_PRODUCER_ID,
    clientTransactionVersion: 0,
  };
}

function fenceV2(
  state: TransactionShardState,
  metadata: TransactionMetadata,
  transactionVersion: number,
): Partial<TransactionMetadata> | undefined {
  const nextProducerId = isEpochExhausted(metadata) ? state.newProducerId() : NO_PRODUCER_ID;
  if (nextProducerId === undefined) return undefined;
  return {
    producerEpoch: nextEpoch(metadata),
    lastProducerEpoch: metadata.producerEpoch,
    nextProducerId,
    clientTransactionVersion: transactionVersion,
  };
}
