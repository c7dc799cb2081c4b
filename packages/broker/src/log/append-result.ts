import type { ApiError, ErrorName } from "@naru/protocol";

export interface RecordError {
  readonly batchIndex: number;
  readonly message: string | null;
}

/** Why a batch is not appended. */
export interface AppendError extends ApiError {
  readonly error: Exclude<ErrorName, "NONE">;
  readonly recordErrors?: readonly RecordError[];
}

/**
 * Batches that passed the leader's checks. A thread can return it, as structured clone keeps all of
 * it.
 */
export interface ValidAppend {
  readonly error: "NONE";
  /** The batches to store: as they were produced, or recompressed with the topic's codec. */
  readonly batches: Uint8Array;
  /** The largest record timestamp: what the header should say on a topic with CreateTime. */
  readonly maxTimestamp: number | undefined;
}

/**
 * The immediate result of an append. `onWritten` is called at the end of the turn, when the bytes
 * are in the file.
 */
export interface AppendResult {
  readonly error: ErrorName;
  readonly message: string | null;
  readonly recordErrors: readonly RecordError[];
  /** -1 with an error. */
  readonly firstOffset: number;
  readonly lastOffset: number;
  /** -1 when the records keep the producer's timestamps. For a duplicate, its largest timestamp. */
  readonly logAppendTimeMs: number;
  readonly logStartOffset: number;
  /** The batch was appended before. The offsets are those of the first append. */
  readonly duplicate: boolean;
  /** By how much the log has grown; 0 for a duplicate. */
  readonly storedBytes: number;
}

const NO_RECORD_ERRORS: readonly RecordError[] = [];

/** The result of an append that was refused. */
export function refusedAppend(
  refusal: { error: ErrorName; message?: string | null; recordErrors?: readonly RecordError[] },
  logStartOffset: number,
): AppendResult {
  return {
    error: refusal.error,
    message: refusal.message ?? null,
    recordErrors: refusal.recordErrors ?? NO_RECORD_ERRORS,
    firstOffset: -1,
    lastOffset: -1,
    logAppendTimeMs: -1,
    logStartOffset,
    duplicate: false,
    storedBytes: 0,
  };
}

/** The result of an append that was accepted, now or, for a duplicate, the first time. */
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
