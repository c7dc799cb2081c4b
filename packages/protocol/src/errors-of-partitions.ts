import type { ErrorDefinition } from "./errors-definition.ts";

/** Errors about topics, partitions, replicas and records. */
export const partitionErrors = {
  OFFSET_OUT_OF_RANGE: {
    code: 1,
    retriable: false,
    description: "The requested offset is before the start or after the end of the log.",
  },
  CORRUPT_MESSAGE: {
    code: 2,
    retriable: true,
    description: "A record batch is corrupt: its checksum, length or version is invalid.",
  },
  UNKNOWN_TOPIC_OR_PARTITION: {
    code: 3,
    retriable: true,
    description:
      "The topic or partition does not exist, or this broker does not have its metadata yet.",
  },
  INVALID_FETCH_SIZE: {
    code: 4,
    retriable: false,
    description: "The fetch request specifies an invalid number of bytes.",
  },
  LEADER_NOT_AVAILABLE: {
    code: 5,
    retriable: true,
    description: "The partition has no leader because an election is in progress.",
  },
  NOT_LEADER_OR_FOLLOWER: {
    code: 6,
    retriable: true,
    description: "This broker is not the partition's leader, or has no replica of the partition.",
  },
  REPLICA_NOT_AVAILABLE: {
    code: 9,
    retriable: true,
    description: "The requested replica is unavailable on this broker.",
  },
  MESSAGE_TOO_LARGE: {
    code: 10,
    retriable: false,
    description: "A batch is larger than the topic's max.message.bytes.",
  },
  INVALID_TOPIC_EXCEPTION: {
    code: 17,
    retriable: false,
    description: "The topic name is invalid, or clients cannot write to the topic.",
  },
  RECORD_LIST_TOO_LARGE: {
    code: 18,
    retriable: false,
    description: "A batch is larger than the topic's segment size.",
  },
  NOT_ENOUGH_REPLICAS: {
    code: 19,
    retriable: true,
    description: "Fewer replicas are in sync than min.insync.replicas. Nothing was written.",
  },
  NOT_ENOUGH_REPLICAS_AFTER_APPEND: {
    code: 20,
    retriable: true,
    description:
      "The records were written, but fewer replicas are in sync than min.insync.replicas.",
  },
  INVALID_REQUIRED_ACKS: {
    code: 21,
    retriable: false,
    description: "The acks value of a produce request must be -1, 0 or 1.",
  },
  INVALID_TIMESTAMP: {
    code: 32,
    retriable: false,
    description: "A record's timestamp is outside the range that the topic allows.",
  },
  TOPIC_ALREADY_EXISTS: {
    code: 36,
    retriable: false,
    description: "A topic with this name already exists.",
  },
  INVALID_PARTITIONS: {
    code: 37,
    retriable: false,
    description: "The partition count is less than 1, or would shrink the topic.",
  },
  INVALID_REPLICATION_FACTOR: {
    code: 38,
    retriable: false,
    description: "The replication factor is less than 1 or greater than the number of brokers.",
  },
  INVALID_REPLICA_ASSIGNMENT: {
    code: 39,
    retriable: false,
    description: "The requested replica assignment is invalid.",
  },
  UNSUPPORTED_FOR_MESSAGE_FORMAT: {
    code: 43,
    retriable: false,
    description: "The stored record format does not support this request.",
  },
  KAFKA_STORAGE_ERROR: {
    code: 56,
    retriable: true,
    description: "The disk that holds the partition's log has failed or is full.",
  },
  LOG_DIR_NOT_FOUND: {
    code: 57,
    retriable: false,
    description: "The broker has no log directory with this name.",
  },
  REASSIGNMENT_IN_PROGRESS: {
    code: 60,
    retriable: false,
    description: "A reassignment of the partition is already in progress.",
  },
  FETCH_SESSION_ID_NOT_FOUND: {
    code: 70,
    retriable: true,
    description: "The broker no longer has the fetch session. The client opens a new one.",
  },
  INVALID_FETCH_SESSION_EPOCH: {
    code: 71,
    retriable: true,
    description: "The request's epoch is not the next epoch of its fetch session.",
  },
  LISTENER_NOT_FOUND: {
    code: 72,
    retriable: true,
    description:
      "The leader has no listener with the same name as the one the client is connected to.",
  },
  TOPIC_DELETION_DISABLED: {
    code: 73,
    retriable: false,
    description: "Topics cannot be deleted because delete.topic.enable is false.",
  },
  FENCED_LEADER_EPOCH: {
    code: 74,
    retriable: true,
    description: "The client's leader epoch is older than the partition's.",
  },
  UNKNOWN_LEADER_EPOCH: {
    code: 75,
    retriable: true,
    description: "The client's leader epoch is newer than the latest epoch on this broker.",
  },
  UNSUPPORTED_COMPRESSION_TYPE: {
    code: 76,
    retriable: false,
    description:
      "The client's request version does not support the compression codec of the records.",
  },
  OFFSET_NOT_AVAILABLE: {
    code: 78,
    retriable: true,
    description: "The new leader has not yet determined the high watermark.",
  },
  PREFERRED_LEADER_NOT_AVAILABLE: {
    code: 80,
    retriable: true,
    description: "The partition's preferred replica cannot currently become leader.",
  },
  ELIGIBLE_LEADERS_NOT_AVAILABLE: {
    code: 83,
    retriable: true,
    description: "No replica that is eligible to become leader is online.",
  },
  ELECTION_NOT_NEEDED: {
    code: 84,
    retriable: true,
    description: "The partition already has the leader that an election would choose.",
  },
  NO_REASSIGNMENT_IN_PROGRESS: {
    code: 85,
    retriable: false,
    description: "The partition is not being reassigned.",
  },
  INVALID_RECORD: {
    code: 87,
    retriable: false,
    description:
      "A record or batch failed validation of its framing, record count, offsets or required key.",
  },
  UNKNOWN_TOPIC_ID: {
    code: 100,
    retriable: true,
    description: "No topic has this ID, or this broker does not have its metadata yet.",
  },
  INCONSISTENT_TOPIC_ID: {
    code: 103,
    retriable: true,
    description: "The log belongs to a topic with a different ID.",
  },
  FETCH_SESSION_TOPIC_ID_ERROR: {
    code: 106,
    retriable: true,
    description: "The fetch session mixes topic names and topic IDs.",
  },
  INELIGIBLE_REPLICA: {
    code: 107,
    retriable: false,
    description: "A replica is not eligible to join the ISR.",
  },
  NEW_LEADER_ELECTED: {
    code: 108,
    retriable: false,
    description: "The ISR was changed, and another replica is now the leader.",
  },
  OFFSET_MOVED_TO_TIERED_STORAGE: {
    code: 109,
    retriable: false,
    description: "The records at this offset are in remote storage.",
  },
} as const satisfies Record<string, ErrorDefinition>;
