import type { ErrorDefinition } from "./errors-definition.ts";

/** Errors about groups of every kind, their members and their offsets. */
export const groupErrors = {
  OFFSET_METADATA_TOO_LARGE: {
    code: 12,
    retriable: false,
    description: "The metadata of a committed offset is longer than offset.metadata.max.bytes.",
  },
  COORDINATOR_LOAD_IN_PROGRESS: {
    code: 14,
    retriable: true,
    description: "The coordinator is still loading its state from the log.",
  },
  COORDINATOR_NOT_AVAILABLE: {
    code: 15,
    retriable: true,
    description: "No broker is currently available as coordinator.",
  },
  NOT_COORDINATOR: {
    code: 16,
    retriable: true,
    description: "This broker is not the coordinator for the group or transactional ID.",
  },
  ILLEGAL_GENERATION: {
    code: 22,
    retriable: false,
    description: "The member's generation does not match the group's current generation.",
  },
  INCONSISTENT_GROUP_PROTOCOL: {
    code: 23,
    retriable: false,
    description: "The member has no protocol in common with the other members of the group.",
  },
  INVALID_GROUP_ID: {
    code: 24,
    retriable: false,
    description: "The group ID is empty or invalid.",
  },
  UNKNOWN_MEMBER_ID: {
    code: 25,
    retriable: false,
    description: "The member is not in the group. It was removed or never joined.",
  },
  INVALID_SESSION_TIMEOUT: {
    code: 26,
    retriable: false,
    description: "The session timeout is outside the range that the broker allows.",
  },
  REBALANCE_IN_PROGRESS: {
    code: 27,
    retriable: false,
    description: "The group is rebalancing. The member must rejoin.",
  },
  INVALID_COMMIT_OFFSET_SIZE: {
    code: 28,
    retriable: false,
    description: "The offsets to commit are too large to store.",
  },
  NON_EMPTY_GROUP: {
    code: 68,
    retriable: false,
    description: "The group still has members.",
  },
  GROUP_ID_NOT_FOUND: {
    code: 69,
    retriable: false,
    description: "The group does not exist.",
  },
  MEMBER_ID_REQUIRED: {
    code: 79,
    retriable: false,
    description: "The member must rejoin with the member ID in the response.",
  },
  GROUP_MAX_SIZE_REACHED: {
    code: 81,
    retriable: false,
    description: "The group has reached its maximum number of members.",
  },
  FENCED_INSTANCE_ID: {
    code: 82,
    retriable: false,
    description: "Another member has taken over this group.instance.id.",
  },
  GROUP_SUBSCRIBED_TO_TOPIC: {
    code: 86,
    retriable: false,
    description: "The offsets cannot be deleted while the group is subscribed to the topic.",
  },
  UNSTABLE_OFFSET_COMMIT: {
    code: 88,
    retriable: true,
    description: "An open transaction has pending offset commits for the partition.",
  },
  FENCED_MEMBER_EPOCH: {
    code: 110,
    retriable: false,
    description: "The coordinator fenced the member, which must release its partitions and rejoin.",
  },
  UNRELEASED_INSTANCE_ID: {
    code: 111,
    retriable: false,
    description: "Another member still holds this group.instance.id.",
  },
  UNSUPPORTED_ASSIGNOR: {
    code: 112,
    retriable: false,
    description: "The group does not support this assignor or this version of it.",
  },
  STALE_MEMBER_EPOCH: {
    code: 113,
    retriable: false,
    description: "The member's epoch is stale. The next heartbeat returns the current epoch.",
  },
  INVALID_RECORD_STATE: {
    code: 121,
    retriable: false,
    description: "The acknowledgement is not valid for the record's state in the share group.",
  },
  SHARE_SESSION_NOT_FOUND: {
    code: 122,
    retriable: true,
    description: "The broker no longer has the share session.",
  },
  INVALID_SHARE_SESSION_EPOCH: {
    code: 123,
    retriable: true,
    description: "The request's epoch is not the next epoch of its share session.",
  },
  FENCED_STATE_EPOCH: {
    code: 124,
    retriable: false,
    description: "The share group's state has a newer epoch than the request.",
  },
  INVALID_REGULAR_EXPRESSION: {
    code: 128,
    retriable: false,
    description: "The topic pattern is not a valid regular expression.",
  },
  STREAMS_INVALID_TOPOLOGY: {
    code: 130,
    retriable: false,
    description: "The topology of the streams group is inconsistent.",
  },
  STREAMS_INVALID_TOPOLOGY_EPOCH: {
    code: 131,
    retriable: false,
    description: "The topology epoch is not valid for the streams group.",
  },
  STREAMS_TOPOLOGY_FENCED: {
    code: 132,
    retriable: false,
    description: "The member's topology is older than the streams group's.",
  },
  SHARE_SESSION_LIMIT_REACHED: {
    code: 133,
    retriable: true,
    description: "The broker has reached its maximum number of share sessions.",
  },
  GROUP_DELETION_FAILED: {
    code: 134,
    retriable: false,
    description: "The group could not be deleted. The error message has the cause.",
  },
  STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED: {
    code: 135,
    retriable: false,
    description: "The broker could not store the topology description of the streams group.",
  },
} as const satisfies Record<string, ErrorDefinition>;
