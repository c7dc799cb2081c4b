/** The codes after which Java looks up the coordinator again. */
export const COORDINATOR_MOVED = ["NOT_COORDINATOR", "COORDINATOR_NOT_AVAILABLE"] as const;

/** The codes of a fetched partition after which Java refreshes the metadata. */
export const STALE_METADATA = [
  "NOT_LEADER_OR_FOLLOWER",
  "REPLICA_NOT_AVAILABLE",
  "KAFKA_STORAGE_ERROR",
  "FENCED_LEADER_EPOCH",
  "OFFSET_NOT_AVAILABLE",
  "UNKNOWN_TOPIC_OR_PARTITION",
  "UNKNOWN_TOPIC_ID",
  "INCONSISTENT_TOPIC_ID",
] as const;

/** The reasons for differences from Java that apply to several APIs. */
export const reasons = {
  transient: "A transient error should not end a consume loop.",
  permanent: "A retry is unlikely to succeed, so the application receives the error.",
  mayHaveMoved: "The leader or coordinator may have changed.",
  nextPoll: "The next poll rejoins, so a listener recovers when the cause is fixed.",
  groupDeleted: "The group may have been deleted while the member was unreachable.",
  stillOwned:
    "Rebalances run in the background. The commit is retried while the member owns the partitions.",
  newJoin: "A new join resolves the error.",
  leave: "Retried for up to 5 seconds, so that the group need not wait for the session timeout.",
} as const;
