/**
 * Validates a batch's producer epoch, transaction and sequence number. These are pure functions
 * over the state in `producer-state.ts`.
 */
import { NO_PRODUCER_EPOCH, NO_SEQUENCE } from "@naru/protocol";
import type { ErrorName } from "@naru/protocol";

import type { ProducerEntry, RecentBatch } from "../producer-entry.ts";
import type { VerificationState } from "../verification-states.ts";

const SEQUENCE_MAX = 0x7fff_ffff;
const PRODUCER_EPOCH_MAX = 0x7fff;
/** From this transaction.version on, each transaction marker bumps the producer epoch. */
const EPOCH_BUMP_LEVEL = 2;

/** The origin of a batch, which determines how much validation it gets. */
export type AppendOrigin = "client" | "coordinator" | "raft" | "leader";

export type ProducerVerdict =
  | { readonly kind: "append" }
  | { readonly kind: "duplicate"; readonly of: RecentBatch }
  | { readonly kind: "refused"; readonly error: ErrorName; readonly message: string };

/** Information that the caller supplies with an append, in addition to the batch. */
export interface AppendMetadata {
  readonly origin: AppendOrigin;
  /** The guard from `TransactionChecks.begin`; undefined when transactions are not verified. */
  readonly verificationGuard?: number | undefined;
  /** The transaction version of a marker. Defaults to 0. */
  readonly transactionVersion?: number | undefined;
}

/** The header fields of a data batch that producer validation uses. */
export interface DataHeader {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly baseSequence: number;
  readonly lastSequence: number;
  readonly isTransactional: boolean;
}

/** The fields of a transaction marker that producer validation uses. */
export interface MarkerHeader {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly coordinatorEpoch: number;
}

/** A partition's state for one producer. */
export interface KnownProducer {
  readonly entry: ProducerEntry | undefined;
  readonly verification: VerificationState | undefined;
}

const APPEND: ProducerVerdict = { kind: "append" };

/** Validates a data batch against its producer's state in this partition. */
export function checkData(
  batch: DataHeader,
  metadata: AppendMetadata,
  { entry, verification }: KnownProducer,
): ProducerVerdict {
  const isClient = metadata.origin === "client";
  if (isClient && entry !== undefined) {
    const sequences = { first: batch.baseSequence, last: batch.lastSequence };
    const duplicate = entry.findDuplicate(batch.producerEpoch, sequences);
    if (duplicate !== undefined) return { kind: "duplicate", of: duplicate };
  }

  const epochVerdict = checkEpoch(batch, entry);
  if (epochVerdict !== APPEND) return epochVerdict;

  if (batch.isTransactional && !isVerified(batch, metadata, { entry, verification })) {
    return reject("INVALID_TXN_STATE", "Record was not part of an ongoing transaction");
  }
  if (isClient) {
    const outOfOrder = checkSequence(batch, entry, verification);
    if (outOfOrder !== APPEND) return outOfOrder;
  }

  if (entry?.isInTransaction === true && !batch.isTransactional) {
    return reject(
      "INVALID_TXN_STATE",
      `Producer ${batch.producerId}: a transaction is open since offset ${entry.currentTxnFirstOffset}, ` +
        `and the batch is not part of one.`,
    );
  }
  return APPEND;
}

/** Validates a transaction marker against its producer's state in this partition. */
export function checkMarker(
  marker: MarkerHeader,
  { transactionVersion = 0 }: AppendMetadata,
  entry: ProducerEntry | undefined,
): ProducerVerdict {
  if (entry === undefined) return APPEND;

  const { producerEpoch } = marker;
  if (transactionVersion < EPOCH_BUMP_LEVEL) {
    if (producerEpoch < entry.producerEpoch) return rejectStaleEpoch(marker, entry);
  } else if (producerEpoch <= entry.producerEpoch) {
    // The current epoch is accepted for a retried marker, and at the maximum epoch, which cannot be
    // bumped.
    const allowsSameEpoch = !entry.isInTransaction || producerEpoch === PRODUCER_EPOCH_MAX;
    if (producerEpoch < entry.producerEpoch || !allowsSameEpoch)
      return rejectStaleEpoch(marker, entry);
  }

  if (marker.coordinatorEpoch >= entry.coordinatorEpoch) return APPEND;
  return reject(
    "TRANSACTION_COORDINATOR_FENCED",
    `Producer ${entry.producerId}: coordinator epoch ${marker.coordinatorEpoch} is older than ` +
      `${entry.coordinatorEpoch}, the last seen.`,
  );
}

/**
 * A batch may open a transaction only after the coordinator has verified it. Otherwise no marker
 * would ever end the transaction.
 */
function isVerified(
  batch: DataHeader,
  { verificationGuard }: AppendMetadata,
  { entry, verification }: KnownProducer,
): boolean {
  if (verificationGuard === undefined || isOngoing(entry, batch.producerEpoch)) return true;
  return verification !== undefined && verificationGuard === verification.guard;
}

interface EpochOfProducer {
  readonly producerId: number;
  readonly producerEpoch: number;
}

/** Rejects a batch whose producer epoch is older than the latest one seen in this partition. */
export function checkEpoch(
  header: EpochOfProducer,
  entry: ProducerEntry | undefined,
): ProducerVerdict {
  const isStale = entry !== undefined && header.producerEpoch < entry.producerEpoch;
  return isStale ? rejectStaleEpoch(header, entry) : APPEND;
}

/** Returns whether the producer has an open transaction with this epoch. */
export function isOngoing(entry: ProducerEntry | undefined, producerEpoch: number): boolean {
  return entry !== undefined && entry.isInTransaction && entry.producerEpoch === producerEpoch;
}

function checkSequence(
  batch: DataHeader,
  entry: ProducerEntry | undefined,
  verification: VerificationState | undefined,
): ProducerVerdict {
  const next = batch.baseSequence;
  if (verification !== undefined) {
    const isFirst = entry === undefined || entry.lastOffset === -1;
    if (verification.bumpsEpoch && next !== 0 && isFirst) {
      return outOfOrder(batch, "expected 0, because the log has no batch of this epoch");
    }
    if (next > verification.lowestSequence) {
      return outOfOrder(batch, `${verification.lowestSequence} has not been appended yet`);
    }
  }
  if (entry === undefined || isInSequence(entry, batch)) return APPEND;
  const { lastSequence, producerEpoch } = entry;
  return outOfOrder(batch, `it does not follow ${lastSequence} of epoch ${producerEpoch}`);
}

function isInSequence(entry: ProducerEntry, batch: DataHeader): boolean {
  const next = batch.baseSequence;
  if (batch.producerEpoch !== entry.producerEpoch) {
    return next === 0 || entry.producerEpoch === NO_PRODUCER_EPOCH;
  }
  const last = entry.lastSequence;
  // If only a marker has been seen for this epoch (NO_SEQUENCE), the next sequence must be 0.
  return next === last + 1 || (next === 0 && (last === SEQUENCE_MAX || last === NO_SEQUENCE));
}

function outOfOrder(batch: DataHeader, reason: string): ProducerVerdict {
  const { producerId, producerEpoch, baseSequence } = batch;
  const prefix = `Producer ${producerId}: sequence ${baseSequence} of epoch ${producerEpoch}`;
  return reject("OUT_OF_ORDER_SEQUENCE_NUMBER", `${prefix}: ${reason}.`);
}

function rejectStaleEpoch(
  { producerId, producerEpoch }: EpochOfProducer,
  entry: ProducerEntry,
): ProducerVerdict {
  return reject(
    "INVALID_PRODUCER_EPOCH",
    `Producer ${producerId}: epoch ${producerEpoch} is older than ${entry.producerEpoch}, the last seen.`,
  );
}

function reject(error: ErrorName, message: string): ProducerVerdict {
  return { kind: "refused", error, message };
}
