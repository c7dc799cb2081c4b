import { COORDINATOR_MOVED } from "./consumer-rows.ts";
import type { ErrorRow, ErrorTable } from "./reactions.ts";

const FENCED = ["PRODUCER_FENCED", "INVALID_PRODUCER_EPOCH"] as const;
const ID_DENIED = "TRANSACTIONAL_ID_AUTHORIZATION_FAILED";
const ID_EXPIRED = "INVALID_PRODUCER_ID_MAPPING";
const FATAL_ERRORS = ["CLUSTER_AUTHORIZATION_FAILED", "UNSUPPORTED_VERSION"] as const;
/** The codes after which a new transaction may succeed, if the API returns them at all. */
const GROUP_CHANGED = ["ILLEGAL_GENERATION", "UNKNOWN_MEMBER_ID", "FENCED_INSTANCE_ID"] as const;
const OTHER_TRANSIENT = [
  "OUT_OF_ORDER_SEQUENCE_NUMBER",
  "STALE_MEMBER_EPOCH",
  "FENCED_MEMBER_EPOCH",
  "REBALANCE_IN_PROGRESS",
] as const;

const abortIsSafeReason = "Nothing is committed yet, and the abort reveals a fenced producer.";
const neverReturnedReason =
  "Kafka does not return these codes here. They are classified as in the other APIs.";

const produceRows: ErrorRow[] = [
  { errors: ["DUPLICATE_SEQUENCE_NUMBER"], java: "ignore" },
  {
    errors: [
      "NOT_LEADER_OR_FOLLOWER",
      "LEADER_NOT_AVAILABLE",
      "FENCED_LEADER_EPOCH",
      "UNKNOWN_TOPIC_OR_PARTITION",
      "UNKNOWN_TOPIC_ID",
      "INCONSISTENT_TOPIC_ID",
      "KAFKA_STORAGE_ERROR",
      "REPLICA_NOT_AVAILABLE",
      "LISTENER_NOT_FOUND",
      "NETWORK_EXCEPTION",
    ],
    java: "refresh",
  },
  {
    errors: [
      "PREFERRED_LEADER_NOT_AVAILABLE",
      "ELIGIBLE_LEADERS_NOT_AVAILABLE",
      "ELECTION_NOT_NEEDED",
    ],
    java: "refresh",
    naru: "retry",
    reason: "Only leader elections return these codes.",
  },
  { errors: "other retriable", java: "retry" },
];

const coordinatorRows: ErrorRow[] = [
  { errors: COORDINATOR_MOVED, java: "refresh" },
  {
    errors: ["CONCURRENT_TRANSACTIONS", "COORDINATOR_LOAD_IN_PROGRESS", "UNSTABLE_OFFSET_COMMIT"],
    java: "retry",
  },
  {
    errors: "other retriable",
    java: "retry",
    naru: "refresh",
    reason: "The coordinator may have changed.",
  },
];

export const table = {
  client: "Producer",
  apis: {
    "Produce (idempotent)": {
      source: "Sender, TransactionManager",
      rows: [
        { errors: ["OUT_OF_ORDER_SEQUENCE_NUMBER", "UNKNOWN_PRODUCER_ID"], java: "retry" },
        ...produceRows,
        {
          errors: [...FATAL_ERRORS, "PRODUCER_FENCED", ID_DENIED, ID_EXPIRED],
          java: "stop",
          naru: "fail",
          reason: "Without a transaction, a new epoch restores the sequence numbers.",
        },
        { errors: "other", java: "fail" },
      ],
    },
    "InitProducerId (idempotent)": {
      source: "TransactionManager, Sender",
      rows: [
        {
          errors: COORDINATOR_MOVED,
          java: "refresh",
          naru: "retry",
          reason: "Any broker can assign the id.",
        },
        { errors: "other retriable", java: "retry" },
        { errors: ["CLUSTER_AUTHORIZATION_FAILED", ID_DENIED], java: "fail" },
        {
          errors: "other",
          java: "stop",
          naru: "fail",
          reason: "The next send can safely request an id again.",
        },
      ],
    },
    "Produce (transactional)": {
      source: "Sender, TransactionManager",
      rows: [
        { errors: ["UNKNOWN_PRODUCER_ID"], java: "retry" },
        ...produceRows,
        { errors: [...FATAL_ERRORS, "PRODUCER_FENCED", ID_DENIED, ID_EXPIRED], java: "stop" },
        {
          errors: ["INVALID_TRANSACTION_TIMEOUT"],
          java: "abort",
          naru: "stop",
          reason: neverReturnedReason,
        },
        { errors: "other", java: "abort" },
      ],
    },
    "InitProducerId (transactional)": {
      source: "TransactionManager, Sender",
      rows: [
        ...coordinatorRows,
        { errors: FENCED, java: "stop" },
        {
          errors: [ID_DENIED, "CLUSTER_AUTHORIZATION_FAILED"],
          java: "fail",
          naru: "stop",
          reason: "These codes are fatal in every transaction API. Create a new producer.",
        },
        {
          errors: ["TRANSACTION_ABORTABLE"],
          java: "abort",
          naru: "fail",
          reason: "No transaction is open.",
        },
        {
          errors: [
            "INVALID_TXN_STATE",
            "UNKNOWN_PRODUCER_ID",
            ID_EXPIRED,
            ...GROUP_CHANGED,
            ...OTHER_TRANSIENT,
          ],
          java: "stop",
          naru: "fail",
          reason: "No transaction is open, and the next one requests the id again.",
        },
        { errors: "other", java: "stop" },
      ],
    },
    AddPartitionsToTxn: {
      source: "TransactionManager",
      rows: [
        ...coordinatorRows,
        { errors: [...FENCED, ID_DENIED, ID_EXPIRED], java: "stop" },
        { errors: ["INVALID_TXN_STATE"], java: "stop", naru: "abort", reason: abortIsSafeReason },
        {
          errors: [...FATAL_ERRORS, "INVALID_TRANSACTION_TIMEOUT"],
          java: "abort",
          naru: "stop",
          reason: neverReturnedReason,
        },
        { errors: "other", java: "abort" },
      ],
    },
    AddOffsetsToTxn: {
      source: "TransactionManager",
      rows: [
        ...coordinatorRows,
        {
          errors: [
            ...FENCED,
            ID_DENIED,
            ID_EXPIRED,
            ...FATAL_ERRORS,
            "INVALID_TRANSACTION_TIMEOUT",
          ],
          java: "stop",
        },
        {
          errors: ["UNKNOWN_PRODUCER_ID", "GROUP_AUTHORIZATION_FAILED", "TRANSACTION_ABORTABLE"],
          java: "abort",
        },
        { errors: "other", java: "stop", naru: "abort", reason: abortIsSafeReason },
      ],
    },
    TxnOffsetCommit: {
      source: "TransactionManager",
      rows: [
        { errors: ["REQUEST_TIMED_OUT"], java: "refresh" },
        ...coordinatorRows,
        {
          errors: [
            "PRODUCER_FENCED",
            ID_DENIED,
            ID_EXPIRED,
            ...FATAL_ERRORS,
            "INVALID_TRANSACTION_TIMEOUT",
          ],
          java: "stop",
        },
        {
          errors: [...GROUP_CHANGED, "GROUP_AUTHORIZATION_FAILED", "TRANSACTION_ABORTABLE"],
          java: "abort",
        },
        { errors: "other", java: "stop", naru: "abort", reason: abortIsSafeReason },
      ],
    },
    "EndTxn (commit)": {
      source: "TransactionManager",
      rows: [
        ...coordinatorRows,
        { errors: [...FENCED, ID_DENIED, ID_EXPIRED], java: "stop" },
        { errors: ["UNKNOWN_PRODUCER_ID", "TRANSACTION_ABORTABLE"], java: "abort" },
        {
          errors: ["INVALID_TXN_STATE"],
          java: "stop",
          naru: "abort",
          reason: "The coordinator has aborted the transaction, usually after its timeout.",
        },
        {
          errors: [...GROUP_CHANGED, ...OTHER_TRANSIENT],
          java: "stop",
          naru: "abort",
          reason: neverReturnedReason,
        },
        { errors: "other", java: "stop" },
      ],
    },
  },
} satisfies ErrorTable;
