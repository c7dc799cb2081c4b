import type { ErrorName } from "@naru/protocol";
import { assert } from "@naru/runtime";
import { noPartitions, type PartitionSet } from "./partition-set.ts";
import { isValidTransition, type TransactionState } from "./transaction-state.ts";

export const NO_PRODUCER_ID = -1;
export const NO_EPOCH = -1;
export const NO_TIMESTAMP = -1;
export const EPOCH_MAX = 32_767;

/** The first transaction.version that bumps the epoch after every transaction (KIP-890). */
export const EPOCH_BUMP_VERSION = 2;

/** The state of a transactional id. It is immutable: a transition returns a new one. */
export interface TransactionMetadata {
  readonly producerId: number;
  /** The producer id before the last transition. */
  readonly previousProducerId: number;
  /** The producer id to switch to if this transaction exhausts the epochs, or else -1. */
  readonly nextProducerId: number;
  readonly producerEpoch: number;
  /** The previous epoch, which a retry may still use. Not persisted, so it is -1 after a load. */
  readonly lastProducerEpoch: number;
  readonly timeoutMs: number;
  readonly state: TransactionState;
  readonly partitions: PartitionSet;
  readonly startMs: number;
  readonly lastUpdateMs: number;
  /** 2 for clients that get a new epoch with each transaction (KIP-890); 0 for older ones. */
  readonly clientTransactionVersion: number;
}

/** Returns the initial state of a transactional id, which has no epoch yet. */
export function newTransaction(producerId: number, timeoutMs: number): TransactionMetadata {
  return {
    producerId,
    previousProducerId: NO_PRODUCER_ID,
    nextProducerId: NO_PRODUCER_ID,
    producerEpoch: NO_EPOCH,
    lastProducerEpoch: NO_EPOCH,
    timeoutMs,
    state: "Empty",
    partitions: noPartitions,
    startMs: NO_TIMESTAMP,
    lastUpdateMs: NO_TIMESTAMP,
    clientTransactionVersion: 0,
  };
}

/** Returns whether the epochs are used up. The maximum is reserved for a fencing abort. */
export function isEpochExhausted({ producerEpoch }: TransactionMetadata): boolean {
  return producerEpoch >= EPOCH_MAX - 1;
}

export function bumpsEpoch(transactionVersion: number): boolean {
  return transactionVersion >= EPOCH_BUMP_VERSION;
}

/**
 * Returns the metadata in its next state. Asserts that the transition is valid and that a producer
 * id's epoch never decreases.
 */
export function transition(
  from: TransactionMetadata,
  next: TransactionState,
  change: Partial<Omit<TransactionMetadata, "state" | "previousProducerId">>,
): TransactionMetadata {
  const to = { ...from, ...change, state: next, previousProducerId: from.producerId };
  assert(
    isValidTransition(next, from.state),
    `a transaction cannot go from ${from.state} to ${next}`,
  );
  assert(
    to.producerId !== from.producerId || to.producerEpoch >= from.producerEpoch,
    `epoch ${to.producerEpoch} of producer ${to.producerId} follows ${from.producerEpoch}`,
  );
  return to;
}

/** The result of InitProducerId or EndTxn: the producer's new id and epoch, or an error. */
export interface ProducerIdentity {
  readonly error: ErrorName;
  readonly producerId: number;
  readonly producerEpoch: number;
}

export function identityOf({ producerId, producerEpoch }: TransactionMetadata): ProducerIdentity {
  return { error: "NONE", producerId, producerEpoch };
}

/** Returns a result without an id or epoch, for errors and for EndTxn v0-4. */
export function resultWithoutId(error: ErrorName): ProducerIdentity {
  return { error, producerId: NO_PRODUCER_ID, producerEpoch: NO_EPOCH };
}
