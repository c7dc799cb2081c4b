import type { ErrorName } from "@naru/protocol";

/** Receives the content of a shard's log, from its start. */
export interface LoadListener {
  /** Receives complete batches in log order. The bytes are valid only during the call. */
  onBatches(bytes: Uint8Array): void;
  /** The whole log has been read. */
  onEnd(): void;
  onError(error: unknown): void;
}

/**
 * The transaction that a batch belongs to. Its records take effect when the transaction commits.
 */
export interface BatchTransaction {
  readonly producerId: number;
  readonly producerEpoch: number;
  /** The verification guard that the partition issued for this transaction, or 0 for none. */
  readonly verificationGuard: number | undefined;
}

/** The control record that ends a transaction in each of its partitions. */
export interface EndMarker {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly coordinatorEpoch: number;
  readonly outcome: "COMMIT" | "ABORT";
  readonly transactionVersion: number;
}

/** A write that belongs to a transaction: records, or the marker that ends it. */
export type TransactionalWrite =
  | { readonly kind: "records"; readonly transaction: BatchTransaction }
  | { readonly kind: "marker"; readonly marker: EndMarker };

/**
 * The log of a coordinator partition, as seen by its shard. All asynchronous I/O is behind this
 * interface.
 */
export interface CoordinatorLog {
  /** The topic's maximum batch size. */
  readonly batchBytesMax: number;
  /**
   * Reads the log in chunks and yields to the event loop between them. An empty log loads
   * synchronously. Returns a function that cancels the load, after which the listener is not
   * called.
   */
  load(listener: LoadListener): () => void;
  /**
   * Returns the error that this write would currently fail with, or NONE. A shard checks this
   * before it runs an operation, because an operation cannot be rolled back.
   */
  writeError(write: TransactionalWrite): ErrorName;
  /** Whether enough replicas are in sync for an append. */
  readonly isWritable: boolean;
  /**
   * Maximum time a response waits for replication. If set, an append with too few in-sync replicas
   * is not rejected, but waits for them to return.
   */
  readonly commitTimeoutMs?: number | undefined;
  /**
   * Checks with the followers that this broker is still the leader, since it may have been deposed
   * without noticing. If there are no followers, `done` is called immediately.
   */
  confirmLeader(done: (isLeader: boolean) => void): void;
  /**
   * Appends one batch. `done` is called exactly once, when the batch is durable or rejected.
   * Callbacks run in append order.
   */
  append(batch: Uint8Array, done: (error: ErrorName) => void, write?: TransactionalWrite): void;
}
