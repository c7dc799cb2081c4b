import { NaruError } from "@naru/protocol";
import { isRetriable } from "../retry.ts";

/** The advice to append to an error message, by the phase of the transaction. */
const situations = {
  beginning: "A transaction cannot be started now.",
  reconnecting: "A transaction cannot be started now.",
  open: "The transaction must be aborted.",
  ending: "The outcome of the transaction is unknown. Retry the commit or abort.",
  inDoubt: "The transaction may have been committed. Create a new producer.",
} as const;

/**
 * Thrown when a transaction cannot continue. If `abortable`, abort it and begin another. If
 * `retriable`, a new transaction with the same records may succeed. If `fatal`, create a new
 * producer.
 */
export class TransactionError extends NaruError {
  override readonly name = "TransactionError";
  override readonly abortable: boolean;
  override readonly fatal: boolean;

  constructor(reason: keyof typeof situations, cause: Error) {
    const code = "code" in cause ? String(cause.code) : "UNKNOWN";
    const isTransient = isRetriable(cause) || transientCodes.has(code);
    const isFatalCause = fatalCodes.has(code) || ("fatal" in cause && cause.fatal === true);
    // Without a producer id, there is no transaction whose abort could restore the producer.
    const isUnusable = isFatalCause || (reason === "beginning" && !isTransient);
    const fatal = isUnusable || reason === "inDoubt";
    const retriable = !fatal && isTransient;
    const consequence = isUnusable
      ? "This producer can no longer be used. Create a new one."
      : situations[reason];
    super(`${cause.message} ${consequence}`, { code, retriable }, { cause });
    this.abortable = !fatal && reason === "open";
    this.fatal = fatal;
  }
}

/**
 * Errors after which the producer is unusable, for example because it is fenced or unauthorized.
 */
const fatalCodes: ReadonlySet<string> = new Set([
  "PRODUCER_FENCED",
  "TRANSACTIONAL_ID_AUTHORIZATION_FAILED",
  "CLUSTER_AUTHORIZATION_FAILED",
  "INVALID_TRANSACTION_TIMEOUT",
  "UNSUPPORTED_VERSION",
  "CLOSED",
]);

/**
 * Errors that are not retriable within the transaction, but that a new transaction can avoid: the
 * coordinator aborted it, the sequence numbers have a gap, or the consumed partition was
 * reassigned.
 */
const transientCodes: ReadonlySet<string> = new Set([
  "TRANSACTION_ABORTABLE",
  "INVALID_TXN_STATE",
  "INVALID_PRODUCER_EPOCH",
  "INVALID_PRODUCER_ID_MAPPING",
  "UNKNOWN_PRODUCER_ID",
  "OUT_OF_ORDER_SEQUENCE_NUMBER",
  "ILLEGAL_GENERATION",
  "UNKNOWN_MEMBER_ID",
  "STALE_MEMBER_EPOCH",
  "FENCED_MEMBER_EPOCH",
  "FENCED_INSTANCE_ID",
  "REBALANCE_IN_PROGRESS",
]);

export function hasCode(error: Error, code: string): boolean {
  return "code" in error && error.code === code;
}
