import type { ErrorName } from "@naru/protocol";

/** The Kafka APIs into which a fault can be injected. Later releases may add members. */
export type FaultApi =
  | "Produce"
  | "Fetch"
  | "ListOffsets"
  | "Metadata"
  | "OffsetCommit"
  | "OffsetFetch"
  | "FindCoordinator"
  | "JoinGroup"
  | "SyncGroup"
  | "Heartbeat"
  | "LeaveGroup"
  | "ConsumerGroupHeartbeat"
  | "InitProducerId"
  | "AddPartitionsToTxn"
  | "AddOffsetsToTxn"
  | "TxnOffsetCommit"
  | "EndTxn"
  | "ShareGroupHeartbeat"
  | "ShareFetch"
  | "ShareAcknowledge"
  | "CreateTopics"
  | "DeleteTopics";

/** Selects the requests that a fault applies to. */
export interface RequestFilter {
  readonly api: FaultApi;
  /** For Produce, Fetch, ListOffsets, OffsetCommit and TxnOffsetCommit. */
  readonly topic?: string | { readonly name: string } | undefined;
  /** For the same APIs as `topic`. */
  readonly partition?: number | undefined;
  /** For requests of one group. A Fetch request does not name its group. */
  readonly groupId?: string | undefined;
  readonly clientId?: string | undefined;
  /** Number of requests. With `Infinity`, the fault lasts until it is cleared. Default: 1. */
  readonly times?: number | undefined;
}

/** Options for `failNext`. */
export interface RequestFailure extends RequestFilter {
  /** Name of a Kafka error, such as `NOT_LEADER_OR_FOLLOWER`. */
  readonly error: ErrorName;
}

/** A fault that was injected into requests. */
export interface Fault {
  /** Number of requests that the fault has affected. */
  readonly count: number;
  /** Removes the fault. */
  clear(): void;
}

/** A rebalance that a test has forced. */
export interface ForcedRebalance {
  /** Number of members that have rejoined the group. */
  readonly count: number;
}
