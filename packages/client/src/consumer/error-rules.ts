import { isRetriable, type ErrorName, type ProtocolError } from "@naru/protocol";

/**
 * "retry" repeats a request after a backoff. "refresh" also looks up the leader or coordinator.
 * "fail" passes the error to the member's state machine, which may rejoin, or to the application.
 */
export type ErrorAction = "retry" | "refresh" | "fail";

/** The action for each error code in one field of a response. */
export interface ErrorRules extends Readonly<Partial<Record<ErrorName, ErrorAction>>> {
  /** For unlisted codes that the protocol defines as retriable. Default: `other`. */
  readonly otherRetriable?: ErrorAction;
  readonly other: ErrorAction;
}

const coordinator = {
  COORDINATOR_LOAD_IN_PROGRESS: "retry",
  otherRetriable: "refresh",
  other: "fail",
} as const;

/** The rules of both consumers. `docs/reference/error-handling.md` compares them with Java's. */
export const errorRules = {
  metadataTopic: {
    TOPIC_AUTHORIZATION_FAILED: "fail",
    INVALID_TOPIC_EXCEPTION: "fail",
    other: "retry",
  },
  fetch: {
    FETCH_SESSION_ID_NOT_FOUND: "retry",
    INVALID_FETCH_SESSION_EPOCH: "retry",
    otherRetriable: "refresh",
    other: "retry",
  },
  fetchPartition: {
    UNKNOWN_SERVER_ERROR: "retry",
    otherRetriable: "refresh",
    other: "fail",
  },
  listOffsets: {
    UNKNOWN_SERVER_ERROR: "refresh",
    otherRetriable: "refresh",
    other: "fail",
  },
  offsetForLeaderEpoch: {
    TOPIC_AUTHORIZATION_FAILED: "fail",
    other: "refresh",
  },

  /** JoinGroup, SyncGroup, LeaveGroup, ConsumerGroupHeartbeat and ShareGroupHeartbeat. */
  coordinator,
  heartbeat: {
    ...coordinator,
    REBALANCE_IN_PROGRESS: "fail",
    ILLEGAL_GENERATION: "fail",
    UNKNOWN_MEMBER_ID: "fail",
    FENCED_INSTANCE_ID: "fail",
    GROUP_AUTHORIZATION_FAILED: "fail",
    other: "retry",
  },
  offsetCommit: {
    ...coordinator,
    UNKNOWN_TOPIC_OR_PARTITION: "retry",
    // The caller retries unless the topic was deleted.
    UNKNOWN_TOPIC_ID: "fail",
  },

  /** The top level of ShareFetch and ShareAcknowledge. Every error ends the session. */
  shareSession: {
    SHARE_SESSION_NOT_FOUND: "retry",
    INVALID_SHARE_SESSION_EPOCH: "retry",
    SHARE_SESSION_LIMIT_REACHED: "retry",
    UNKNOWN_SERVER_ERROR: "retry",
    otherRetriable: "refresh",
    other: "fail",
  },
  shareFetchPartition: {
    TOPIC_AUTHORIZATION_FAILED: "fail",
    other: "retry",
  },
} as const satisfies Record<string, ErrorRules>;

/** Returns the action for an error code. */
export function actionFor(rules: ErrorRules, error: ErrorName): ErrorAction {
  return rules[error] ?? (isRetriable(error) ? rules.otherRetriable : undefined) ?? rules.other;
}

/** Marks an error that its API's rules retry, although the code is not retriable in general. */
export function asRetriable(error: ProtocolError): ProtocolError {
  return Object.assign(error, { retriable: true });
}
