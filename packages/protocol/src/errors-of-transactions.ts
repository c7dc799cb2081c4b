import type { ErrorDefinition } from "./errors-definition.ts";

/** Errors about idempotent and transactional producers. */
export const transactionErrors = {
  OUT_OF_ORDER_SEQUENCE_NUMBER: {
    code: 45,
    retriable: false,
    description: "A batch from an idempotent producer does not have the next sequence number.",
  },
  DUPLICATE_SEQUENCE_NUMBER: {
    code: 46,
    retriable: false,
    description: "A batch from an idempotent producer has already been written.",
  },
  INVALID_PRODUCER_EPOCH: {
    code: 47,
    retriable: false,
    description: "The producer's epoch is older than the current epoch.",
  },
  INVALID_TXN_STATE: {
    code: 48,
    retriable: false,
    description: "The transaction's state does not allow this operation.",
  },
  INVALID_PRODUCER_ID_MAPPING: {
    code: 49,
    retriable: false,
    description: "The producer ID is not the current one for this transactional ID.",
  },
  INVALID_TRANSACTION_TIMEOUT: {
    code: 50,
    retriable: false,
    description: "The transaction timeout exceeds the broker's transaction.max.timeout.ms.",
  },
  CONCURRENT_TRANSACTIONS: {
    code: 51,
    retriable: true,
    description: "An earlier operation on the same transactional ID is still in progress.",
  },
  TRANSACTION_COORDINATOR_FENCED: {
    code: 52,
    retriable: false,
    description: "A transaction marker came from a coordinator that has been replaced.",
  },
  UNKNOWN_PRODUCER_ID: {
    code: 59,
    retriable: false,
    description: "The broker no longer has any state for this producer.",
  },
  PRODUCER_FENCED: {
    code: 90,
    retriable: false,
    description: "A newer producer with the same transactional ID has replaced this one.",
  },
  TRANSACTIONAL_ID_NOT_FOUND: {
    code: 105,
    retriable: false,
    description: "The transactional ID does not exist.",
  },
  TRANSACTION_ABORTABLE: {
    code: 120,
    retriable: false,
    description: "The transaction must be aborted. The producer can then be used again.",
  },
} as const satisfies Record<string, ErrorDefinition>;
