import type { ErrorName } from "@naru/protocol";

/** The error of a `send` or `sendAll` call. It may be of any class, such as a serde's own. */
export interface SendError extends Error {
  /**
   * False if no record of the call is or will be in the log, so that sending it again creates no
   * duplicate. Missing if the error is a frozen object.
   */
  readonly mayHaveBeenWritten?: boolean;
}

/**
 * Sets `mayHaveBeenWritten` on an error. Several sends can fail with the same object, such as an
 * abort reason, so true is never replaced by false.
 */
export function sendError(error: SendError, mayHaveBeenWritten: boolean): SendError {
  Reflect.set(error, "mayHaveBeenWritten", mayHaveBeenWritten || error.mayHaveBeenWritten === true);
  return error;
}

/** Returns advice to append to an error of InitProducerId or Produce, or an empty string. */
export function idempotenceAdvice(error: ErrorName): string {
  if (error !== "CLUSTER_AUTHORIZATION_FAILED") return "";
  return (
    " An idempotent producer needs the IDEMPOTENT_WRITE ACL on the cluster or, since Kafka 2.8, " +
    "WRITE on any topic. Add the ACL, or set enableIdempotence: false."
  );
}

/**
 * The errors that a leader returns only before it appends a batch. NOT_LEADER_OR_FOLLOWER and
 * UNKNOWN_TOPIC_OR_PARTITION are not among them: they also end a wait for replication.
 */
export const REJECTED_BEFORE_APPEND: ReadonlySet<ErrorName> = new Set([
  "CLUSTER_AUTHORIZATION_FAILED",
  "CONCURRENT_TRANSACTIONS",
  "CORRUPT_MESSAGE",
  "INVALID_PRODUCER_EPOCH",
  "INVALID_PRODUCER_ID_MAPPING",
  "INVALID_RECORD",
  "INVALID_REQUIRED_ACKS",
  "INVALID_TIMESTAMP",
  "INVALID_TOPIC_EXCEPTION",
  "INVALID_TXN_STATE",
  "MESSAGE_TOO_LARGE",
  "NOT_ENOUGH_REPLICAS",
  "OUT_OF_ORDER_SEQUENCE_NUMBER",
  "PRODUCER_FENCED",
  "RECORD_LIST_TOO_LARGE",
  "TOPIC_AUTHORIZATION_FAILED",
  "TRANSACTION_ABORTABLE",
  "TRANSACTIONAL_ID_AUTHORIZATION_FAILED",
  "UNKNOWN_PRODUCER_ID",
  "UNSUPPORTED_COMPRESSION_TYPE",
  "UNSUPPORTED_FOR_MESSAGE_FORMAT",
]);
