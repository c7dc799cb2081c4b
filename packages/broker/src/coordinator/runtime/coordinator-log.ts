import type { ErrorName } from "@naru/protocol";

/** Receives the content of a shard's log, from its start. */
export interface LoadListener {
  /** Whole batches, in the order of the log. The bytes are valid until this returns. */
  batches(bytes: Uint8Array): void;
  /** The whole log has been read. */
  end(): void;
  failed(error: unknown): void;
}

/** The transaction that a batch is part of: its records count once the transaction is committed. */
export interface BatchTransaction {
  readonly producerId: number;
  readonly producerEpoch: number;
  /** The guard that the partition gave when the transaction was verified; 0 for none. */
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
 * A coordinator's partition, as its shard needs it. The implementation is the only part that
 * awaits.
 */
export interface CoordinatorLog {
  /** The largest batch that the topic takes. */
  readonly batchBytesMax: number;
  /**
   * Reads the log in steps, and lets the event loop turn between them; an empty log is read at
   * once. Returns a function that stops the load: the listener is not called any more.
   */
  load(listener: LoadListener): () => void;
  /**
   * The error with which this write would be refused now, or NONE. A shard asks before it runs an
   * operation, because an operation cannot be undone.
   */
  writeError(write: TransactionalWrite): ErrorName;
  /** Whether enough replicas are in sync for an append. */
  readonly isWritable: boolean;
  /**
   * How long a response waits for followers. Where this is set, an append with too few of them in
   * sync is not refused, and waits until they are back.
   */
  readonly commitTimeoutMs?: number | undefined;
  /**
   * Finds out whether the followers still follow this broker, which may have been deposed without
   * knowing it. Without followers `done` is called at once.
   */
  confirmLeader(done: (isLeader: boolean) => void): void;
  /**
   * Appends one batch. `done` is called once, when the batch is durable or was refused, in the
   * order of the appends.
   */
  append(batch: Uint8Array, done: (error: ErrorName) => void, write?: TransactionalWrite): void;
}
