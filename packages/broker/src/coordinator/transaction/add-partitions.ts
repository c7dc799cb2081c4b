import type { ErrorName } from "@naru/protocol";
import { hasPartition, withPartitions, type TopicPartition } from "./partition-set.ts";
import {
  EPOCH_BUMP_VERSION,
  transition,
  type TransactionMetadata,
} from "./transaction-metadata.ts";
import type { TransactionShardState } from "./transaction-shard-state.ts";
import { isIdle, isPrepared } from "./transaction-state.ts";
import type { TransactionContext } from "./transaction-step.ts";

export interface AddPartitionsParams {
  readonly transactionalId: string;
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly partitions: readonly TopicPartition[];
  /**
   * 2 if a broker adds the partitions on the client's behalf (AddPartitionsToTxn v4+), or else 0.
   */
  readonly clientTransactionVersion: number;
}

/** Atomically adds partitions to a transaction. Adding the first ones starts the transaction. */
export function addPartitions(
  { state, step }: TransactionContext,
  call: AddPartitionsParams,
): ErrorName {
  const { transactionalId, partitions, clientTransactionVersion } = call;
  const metadata = state.transactions.get(transactionalId);
  if (metadata === undefined) return "INVALID_PRODUCER_ID_MAPPING";
  if (isPrepared(metadata.state)) return "CONCURRENT_TRANSACTIONS";
  const error = producerError(metadata, call);
  if (error !== undefined) return error;

  const areAllAdded = partitions.every((partition) => hasPartition(metadata.partitions, partition));
  if (metadata.state === "Ongoing" && areAllAdded) return "NONE";
  // Records of transaction.version 0 have no field for the client's version.
  if (clientTransactionVersion > 0 && state.config.transactionVersion === 0) {
    return "UNSUPPORTED_VERSION";
  }

  const ongoing = transition(metadata, "Ongoing", {
    partitions: withPartitions(metadata.partitions, partitions),
    startMs: isIdle(metadata.state) ? step.nowMs : metadata.startMs,
    lastUpdateMs: step.nowMs,
    clientTransactionVersion,
  });
  step.write({ transactionalId, metadata: ongoing });
  return "NONE";
}

/** Verifies that each partition has been added to the producer's transaction. */
export function verifyPartitions(
  state: TransactionShardState,
  call: Omit<AddPartitionsParams, "clientTransactionVersion">,
): ErrorName[] {
  const metadata = state.transactions.get(call.transactionalId);
  const error =
    metadata === undefined ? "INVALID_PRODUCER_ID_MAPPING" : verificationError(metadata, call);
  return call.partitions.map((partition) => {
    if (error !== undefined) return error;
    return hasPartition(metadata!.partitions, partition) ? "NONE" : "TRANSACTION_ABORTABLE";
  });
}

/** The partitions that a producer writes to, as sent by their leader to the coordinator. */
export interface AddOrVerifyRequest {
  readonly transactionalId: string;
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly partitions: readonly TopicPartition[];
  /** True for clients that add partitions explicitly. The coordinator then only verifies them. */
  readonly verifyOnly: boolean;
}

/**
 * Adds or verifies the partitions, and returns one error for each. The errors are for a Produce
 * response, so PRODUCER_FENCED becomes INVALID_PRODUCER_EPOCH.
 */
export function addOrVerifyPartitions(
  context: TransactionContext,
  request: AddOrVerifyRequest,
): ErrorName[] {
  const errors = request.verifyOnly
    ? verifyPartitions(context.state, request)
    : addWrittenPartitions(context, request);
  return errors.map((error) => (error === "PRODUCER_FENCED" ? "INVALID_PRODUCER_EPOCH" : error));
}

function addWrittenPartitions(
  context: TransactionContext,
  request: AddOrVerifyRequest,
): ErrorName[] {
  const call = { ...request, clientTransactionVersion: EPOCH_BUMP_VERSION };
  const error = addPartitions(context, call);
  return request.partitions.map(() => error);
}

function verificationError(
  metadata: TransactionMetadata,
  call: Omit<AddPartitionsParams, "clientTransactionVersion">,
): ErrorName | undefined {
  const error = producerError(metadata, call);
  if (error !== undefined) return error;
  return isPrepared(metadata.state) ? "CONCURRENT_TRANSACTIONS" : undefined;
}

function producerError(
  metadata: TransactionMetadata,
  { producerId, producerEpoch }: Pick<AddPartitionsParams, "producerId" | "producerEpoch">,
): ErrorName | undefined {
  if (metadata.producerId !== producerId) return "INVALID_PRODUCER_ID_MAPPING";
  return metadata.producerEpoch === producerEpoch ? undefined : "PRODUCER_FENCED";
}
