import type { ApiError, ErrorName } from "@naru/protocol";

export interface RecordError {
  readonly batchIndex: number;
  readonly message: string | null;
}

/** The reason why a batch was rejected. */
export interface AppendError extends ApiError {
  readonly error: Exclude<ErrorName, "NONE">;
  readonly recordErrors?: readonly RecordError[];
}

/**
 * Batches that passed the leader's validation. It is plain data, so a worker thread can return it.
 */
export interface ValidAppend {
  readonly error: "NONE";
  /** The batches to store: as they were produced, or recompressed with the topic's codec. */
  readonly batches: Uint8Array;
  /** The largest record timestamp, which the batch header must have on a CreateTime topic. */
  readonly maxTimestamp: number | undefined;
}

/**
 * The synchronous result of an append. `onWritten` is called at the end of the event-loop
 * iteration, once the bytes are in the file.
 */
export interface AppendResult {
  readonly error: ErrorName;
  readonly message: string | null;
  readonly recordErrors: readonly RecordError[];
  /** -1 if the append failed. */
  readonly firstOffset: number;
  readonly lastOffset: number;
  /**
   * The LogAppendTime, or -1 with CreateTime. For a duplicate, the original's largest timestamp.
   */
  readonly logAppendTimeMs: number;
  readonly logStartOffset: number;
  /** Whether the batch is a duplicate. If so, the offsets are those of the original append. */
  readonly duplicate: boolean;
  /** Bytes added to the log. 0 for a duplicate. */
  readonly storedBytes: number;
}

const NO_RECORD_ERRORS: readonly RecordError[] = [];

/** Returns the result of a rejected append. */
export function rejectedAppend(
  rejection: { error: ErrorName; message?: string | null; recordErrors?: readonly RecordError[] },
  logStartOffset: number,
): AppendResult {
  return {
    error: rejection.error,
    message: rejection.message ?? null,
    recordErrors: rejection.recordErrors ?? NO_RECORD_ERRORS,
    firstOffset: -1,
    lastOffset: -1,
    logAppendTimeMs: -1,
    logStartOffset,
    duplicate: false,
    storedBytes: 0,
  };
}

/** Returns the result of an accepted append, or of a duplicate of one. */
export function acceptedAppend(
  offsets: { first: number; last: number },
  options: Pick<AppendResult, "logAppendTimeMs" | "logStartOffset" | "duplicate" | "storedBytes">,
): AppendResult {
  return {
    error: "NONE",
    message: null,
    recordErrors: NO_RECORD_ERRORS,
    firstOffset: offsets.first,
    lastOffset: offsets.last,
    logAppendTimeMs: options.logAppendTimeMs,
    logStartOffset: options.logStartOffset,
    duplicate: options.duplicate,
    storedBytes: options.storedBytes,
  };
}
