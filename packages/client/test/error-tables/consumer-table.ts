import { COORDINATOR_MOVED, reasons, STALE_METADATA } from "./consumer-rows.ts";
import type { ErrorTable } from "./reactions.ts";

/** The expected reactions of `Consumer`. */
export const table = {
  client: "Consumer",
  apis: {
    "Metadata (topic)": {
      source: "Metadata",
      rows: [
        { errors: ["TOPIC_AUTHORIZATION_FAILED", "INVALID_TOPIC_EXCEPTION"], java: "fail" },
        { errors: ["UNKNOWN_TOPIC_OR_PARTITION", "LEADER_NOT_AVAILABLE"], java: "retry" },
        { errors: "other", java: "retry" },
      ],
    },

    FindCoordinator: {
      source: "AbstractCoordinator",
      rows: [
        { errors: ["COORDINATOR_NOT_AVAILABLE"], java: "retry" },
        { errors: ["GROUP_AUTHORIZATION_FAILED"], java: "fail" },
        { errors: "other retriable", java: "retry" },
        { errors: "other", java: "fail" },
      ],
    },

    "Fetch (top level)": {
      source: "FetchSessionHandler, AbstractFetch",
      rows: [
        { errors: ["FETCH_SESSION_ID_NOT_FOUND", "INVALID_FETCH_SESSION_EPOCH"], java: "retry" },
        { errors: ["FETCH_SESSION_TOPIC_ID_ERROR"], java: "refresh" },
        { errors: "other retriable", java: "retry", naru: "refresh", reason: reasons.mayHaveMoved },
        { errors: "other", java: "retry" },
      ],
    },

    "Fetch (partition)": {
      source: "FetchCollector",
      rows: [
        { errors: STALE_METADATA, java: "refresh" },
        { errors: ["OFFSET_OUT_OF_RANGE"], java: "reset" },
        { errors: ["UNKNOWN_SERVER_ERROR"], java: "retry" },
        { errors: ["TOPIC_AUTHORIZATION_FAILED"], java: "fail" },
        {
          errors: ["UNKNOWN_LEADER_EPOCH"],
          java: "retry",
          naru: "refresh",
          reason: "The cached leader epoch may be wrong.",
        },
        {
          errors: ["CORRUPT_MESSAGE"],
          java: "fail",
          naru: "refresh",
          reason:
            "The broker could not read its log, and a new leader may. A batch that fails the client's CRC check does throw.",
        },
        { errors: "other retriable", java: "fail", naru: "refresh", reason: reasons.transient },
        { errors: "other", java: "fail" },
      ],
    },

    "ListOffsets (offset reset)": {
      source: "OffsetFetcherUtils",
      rows: [
        { errors: ["TOPIC_AUTHORIZATION_FAILED"], java: "fail" },
        { errors: ["UNKNOWN_SERVER_ERROR"], java: "refresh" },
        {
          errors: ["UNSUPPORTED_FOR_MESSAGE_FORMAT"],
          java: "retry",
          naru: "fail",
          reason: reasons.permanent,
        },
        { errors: "other retriable", java: "refresh" },
        { errors: "other", java: "refresh", naru: "fail", reason: reasons.permanent },
      ],
    },

    OffsetForLeaderEpoch: {
      source: "OffsetsForLeaderEpochUtils",
      rows: [
        { errors: ["TOPIC_AUTHORIZATION_FAILED"], java: "fail" },
        { errors: "other", java: "refresh" },
      ],
    },

    "OffsetFetch (group)": {
      source: "ConsumerCoordinator, CommitRequestManager",
      rows: [
        {
          errors: [
            "COORDINATOR_LOAD_IN_PROGRESS",
            "UNSTABLE_OFFSET_COMMIT",
            "CONCURRENT_TRANSACTIONS",
          ],
          java: "retry",
        },
        { errors: COORDINATOR_MOVED, java: "refresh" },
        {
          errors: ["GROUP_ID_NOT_FOUND"],
          java: "fail",
          naru: "ignore",
          reason: "Some brokers return this code for a new group, which has no offsets.",
        },
        { errors: "other retriable", java: "retry", naru: "refresh", reason: reasons.mayHaveMoved },
        { errors: "other", java: "fail" },
      ],
    },

    "OffsetFetch (partition)": {
      source: "ConsumerCoordinator",
      rows: [
        { errors: ["UNSTABLE_OFFSET_COMMIT"], java: "retry" },
        { errors: ["TOPIC_AUTHORIZATION_FAILED"], java: "fail" },
        {
          errors: ["COORDINATOR_LOAD_IN_PROGRESS", "CONCURRENT_TRANSACTIONS"],
          java: "fail",
          naru: "retry",
          reason: reasons.transient,
        },
        { errors: "other retriable", java: "fail", naru: "refresh", reason: reasons.transient },
        { errors: "other", java: "fail" },
      ],
    },

    "OffsetCommit (classic protocol)": {
      source: "ConsumerCoordinator",
      rows: [
        { errors: ["COORDINATOR_LOAD_IN_PROGRESS", "UNKNOWN_TOPIC_OR_PARTITION"], java: "retry" },
        {
          errors: ["NOT_COORDINATOR", "COORDINATOR_NOT_AVAILABLE", "REQUEST_TIMED_OUT"],
          java: "refresh",
        },
        { errors: ["UNKNOWN_MEMBER_ID", "ILLEGAL_GENERATION", "FENCED_INSTANCE_ID"], java: "fail" },
        {
          errors: ["REBALANCE_IN_PROGRESS"],
          java: "fail",
          naru: "retry",
          reason: reasons.stillOwned,
        },
        {
          errors: ["UNKNOWN_TOPIC_ID"],
          java: "fail",
          naru: "retry",
          reason: "The topic may be new. Java's classic consumer does not commit by topic ID.",
        },
        { errors: "other retriable", java: "fail", naru: "refresh", reason: reasons.transient },
        { errors: "other", java: "fail" },
      ],
    },

    "OffsetCommit (consumer protocol)": {
      source: "CommitRequestManager",
      rows: [
        {
          errors: [
            "COORDINATOR_LOAD_IN_PROGRESS",
            "UNKNOWN_TOPIC_OR_PARTITION",
            "UNKNOWN_TOPIC_ID",
          ],
          java: "retry",
        },
        {
          errors: ["NOT_COORDINATOR", "COORDINATOR_NOT_AVAILABLE", "REQUEST_TIMED_OUT"],
          java: "refresh",
        },
        { errors: ["UNKNOWN_MEMBER_ID"], java: "fail" },
        { errors: ["STALE_MEMBER_EPOCH"], java: "fail", naru: "retry", reason: reasons.stillOwned },
        { errors: "other retriable", java: "fail", naru: "refresh", reason: reasons.transient },
        { errors: "other", java: "fail" },
      ],
    },

    JoinGroup: {
      source: "AbstractCoordinator",
      rows: [
        { errors: ["COORDINATOR_LOAD_IN_PROGRESS"], java: "retry" },
        { errors: COORDINATOR_MOVED, java: "refresh" },
        {
          errors: ["UNKNOWN_MEMBER_ID", "MEMBER_ID_REQUIRED", "REBALANCE_IN_PROGRESS"],
          java: "retry",
        },
        {
          errors: ["FENCED_INSTANCE_ID", "GROUP_AUTHORIZATION_FAILED", "GROUP_MAX_SIZE_REACHED"],
          java: "fail",
        },
        { errors: ["ILLEGAL_GENERATION"], java: "fail", naru: "retry", reason: reasons.newJoin },
        { errors: "other retriable", java: "fail", naru: "refresh", reason: reasons.transient },
        { errors: "other", java: "fail" },
      ],
    },

    SyncGroup: {
      source: "AbstractCoordinator",
      rows: [
        { errors: COORDINATOR_MOVED, java: "refresh" },
        {
          errors: ["REBALANCE_IN_PROGRESS", "UNKNOWN_MEMBER_ID", "ILLEGAL_GENERATION"],
          java: "rejoin",
        },
        { errors: ["FENCED_INSTANCE_ID", "GROUP_AUTHORIZATION_FAILED"], java: "fail" },
        { errors: ["MEMBER_ID_REQUIRED"], java: "fail", naru: "rejoin", reason: reasons.newJoin },
        {
          errors: ["COORDINATOR_LOAD_IN_PROGRESS"],
          java: "fail",
          naru: "retry",
          reason: reasons.transient,
        },
        { errors: "other retriable", java: "fail", naru: "refresh", reason: reasons.transient },
        { errors: "other", java: "fail" },
      ],
    },

    Heartbeat: {
      source: "AbstractCoordinator",
      rows: [
        { errors: ["COORDINATOR_LOAD_IN_PROGRESS"], java: "retry" },
        { errors: COORDINATOR_MOVED, java: "refresh" },
        {
          errors: ["UNKNOWN_MEMBER_ID", "ILLEGAL_GENERATION", "REBALANCE_IN_PROGRESS"],
          java: "rejoin",
        },
        { errors: ["FENCED_INSTANCE_ID"], java: "fail" },
        {
          errors: ["GROUP_AUTHORIZATION_FAILED"],
          java: "retry",
          naru: "fail",
          reason: reasons.permanent,
        },
        { errors: "other retriable", java: "retry", naru: "refresh", reason: reasons.mayHaveMoved },
        { errors: "other", java: "retry" },
      ],
    },

    LeaveGroup: {
      source: "AbstractCoordinator",
      rows: [
        {
          errors: ["COORDINATOR_LOAD_IN_PROGRESS"],
          java: "ignore",
          naru: "retry",
          reason: reasons.leave,
        },
        { errors: "other retriable", java: "ignore", naru: "refresh", reason: reasons.leave },
        { errors: "other", java: "ignore" },
      ],
    },

    ConsumerGroupHeartbeat: {
      source: "AbstractHeartbeatRequestManager, ConsumerHeartbeatRequestManager",
      rows: [
        { errors: ["COORDINATOR_LOAD_IN_PROGRESS"], java: "retry" },
        { errors: COORDINATOR_MOVED, java: "refresh" },
        { errors: ["FENCED_MEMBER_EPOCH", "UNKNOWN_MEMBER_ID"], java: "rejoin" },
        { errors: ["TOPIC_AUTHORIZATION_FAILED"], java: "fail" },
        {
          errors: ["GROUP_ID_NOT_FOUND"],
          java: "stop",
          naru: "rejoin",
          reason: reasons.groupDeleted,
        },
        {
          errors: ["UNRELEASED_INSTANCE_ID"],
          java: "stop",
          naru: "retry",
          reason: "The error clears when the previous instance leaves or its session expires.",
        },
        { errors: "other retriable", java: "stop", naru: "refresh", reason: reasons.transient },
        { errors: "other", java: "stop", naru: "fail", reason: reasons.nextPoll },
      ],
    },
  },
} as const satisfies ErrorTable;
