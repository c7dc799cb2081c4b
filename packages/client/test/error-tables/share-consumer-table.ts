import { COORDINATOR_MOVED, reasons, STALE_METADATA } from "./consumer-rows.ts";
import type { ErrorTable } from "./reactions.ts";

/** The expected reactions of `ShareConsumer`. */
export const table = {
  client: "Share consumer",
  apis: {
    ShareGroupHeartbeat: {
      source: "AbstractHeartbeatRequestManager, ShareHeartbeatRequestManager",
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
        { errors: "other retriable", java: "stop", naru: "refresh", reason: reasons.transient },
        { errors: "other", java: "stop", naru: "fail", reason: reasons.nextPoll },
      ],
    },

    "ShareFetch (top level)": {
      source: "ShareSessionHandler, ShareConsumeRequestManager",
      rows: [
        { errors: ["UNKNOWN_TOPIC_ID"], java: "refresh" },
        {
          errors: [
            "SHARE_SESSION_NOT_FOUND",
            "INVALID_SHARE_SESSION_EPOCH",
            "SHARE_SESSION_LIMIT_REACHED",
            "UNKNOWN_SERVER_ERROR",
          ],
          java: "retry",
        },
        { errors: "other retriable", java: "retry", naru: "refresh", reason: reasons.mayHaveMoved },
        { errors: "other", java: "retry", naru: "fail", reason: reasons.permanent },
      ],
    },

    "ShareFetch (partition)": {
      source: "ShareFetchCollector",
      rows: [
        { errors: STALE_METADATA, java: "refresh" },
        { errors: ["UNKNOWN_SERVER_ERROR", "UNKNOWN_LEADER_EPOCH"], java: "retry" },
        { errors: ["TOPIC_AUTHORIZATION_FAILED"], java: "fail" },
        {
          errors: ["FENCED_STATE_EPOCH"],
          java: "fail",
          naru: "refresh",
          reason: reasons.mayHaveMoved,
        },
        {
          errors: "other",
          java: "fail",
          naru: "retry",
          reason:
            "The leader passes on errors of the share coordinator, which clear when it recovers.",
        },
      ],
    },

    "ShareAcknowledge (top level)": {
      source: "ShareSessionHandler, ShareConsumeRequestManager",
      rows: [
        { errors: ["SHARE_SESSION_NOT_FOUND", "INVALID_SHARE_SESSION_EPOCH"], java: "fail" },
        {
          errors: "other retriable",
          java: "retry",
          naru: "fail",
          reason:
            "The session ends. In the next session, the same offsets may belong to a later delivery.",
        },
        { errors: "other", java: "fail" },
      ],
    },

    "ShareAcknowledge (partition)": {
      source: "ShareConsumeRequestManager",
      rows: [
        {
          errors: [
            "NOT_LEADER_OR_FOLLOWER",
            "FENCED_LEADER_EPOCH",
            "UNKNOWN_TOPIC_OR_PARTITION",
            "UNKNOWN_TOPIC_ID",
          ],
          java: "fail",
        },
        {
          errors: [
            "KAFKA_STORAGE_ERROR",
            "REPLICA_NOT_AVAILABLE",
            "OFFSET_NOT_AVAILABLE",
            "INCONSISTENT_TOPIC_ID",
          ],
          java: "retry",
          naru: "refresh",
          reason: reasons.mayHaveMoved,
        },
        { errors: ["INVALID_RECORD_STATE"], java: "fail" },
        { errors: "other retriable", java: "retry" },
        { errors: "other", java: "fail" },
      ],
    },
  },
} as const satisfies ErrorTable;
