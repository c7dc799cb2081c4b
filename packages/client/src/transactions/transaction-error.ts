import { NaruError } from "@naru/protocol";
import { isRetriable } from "../retry.ts";

/** What stands still after an error, and what to do about it. */
const situations = {
  beginning: "A transaction cannot be started now.",
  open: "The transaction must be aborted.",
  ending: "The outcome of the transaction is unknown. Retry the commit or abort.",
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

  constructor(situation: keyof typeof situations, cause: Error) {
    const code = "code" in cause ? String(cause.code) : "UNKNOWN";
    const fatal = fatalCodes.has(code) || ("fatal" in cause && cause.fatal === true);
    const retriable = !fatal && (isRetriable(cause) || passingCodes.has(code));
    const consequence = fatal
      ? "This producer can no longer be used. Create a new one."
      : situations[situation];
    super(`${cause.message} ${consequence}`, { code, retriable }, { cause });
    this.abortable = !fatal && situation === "open";
    this.fatal = fatal;
  }
}

/** Another producer has the transactional id, or this one may not have it. */
const fatalCodes: ReadonlySet<string> = new Set([
  "PRODUCER_FENCED",
  "TRANSACTIONAL_ID_AUTHORIZATION_FAILED",
  "CLUSTER_AUTHORIZATION_FAILED",
  "INVALID_TRANSACTION_TIMEOUT",
  "UNSUPPORTED_VERSION",
  "CLOSED",
]);

/**
 * Not retriable by themselves, but gone with the next transaction: the coordinator has aborted this
 * one, numbers of batches are missing, or the partition of the offsets has another owner.
 */
const passingCodes: ReadonlySet<string> = new Set([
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
