import type { TransactionMetadata } from "./transaction-metadata.ts";
import type { PendingMarkers } from "./pending-markers.ts";

/** The broker settings and feature levels that the transaction coordinator uses. */
export interface TransactionConfig {
  /** The level of transaction.version that is finalized in the cluster. */
  readonly transactionVersion: number;
  readonly idExpirationMs: number;
  readonly abortTimedOutIntervalMs: number;
  readonly removeExpiredIntervalMs: number;
}

/** The transaction coordinator's dependencies on the broker. */
export interface TransactionShardOptions {
  config(): TransactionConfig;
  /** Returns undefined if no producer id is available yet. The client retries, as with Kafka. */
  newProducerId(): number | undefined;
}

/**
 * The transactional ids of one partition of `__transaction_state`. Handlers read this state and
 * change it by writing records (see `TransactionMachine.replay`).
 *
 * Kafka keeps a pending state between appending a record and its becoming durable. Naru replays the
 * record immediately instead. Later requests see the new state, and their responses wait until the
 * record is durable.
 */
export class TransactionShardState {
  readonly transactions = new Map<string, TransactionMetadata>();
  /** One entry per prepared transaction. Not persisted, so a load resends all markers. */
  readonly pendingMarkers = new Map<string, PendingMarkers>();
  /** The partition's leader epoch. It lets partitions reject markers from a deposed coordinator. */
  readonly coordinatorEpoch: number;
  readonly #options: TransactionShardOptions;

  constructor(coordinatorEpoch: number, options: TransactionShardOptions) {
    this.coordinatorEpoch = coordinatorEpoch;
    this.#options = options;
  }

  get config(): TransactionConfig {
    return this.#options.config();
  }

  newProducerId(): number | undefined {
    return this.#options.newProducerId();
  }
}
