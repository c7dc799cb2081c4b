import type { ErrorName } from "@naru/protocol";

/** KafkaJS's names for the errors that Kafka has since renamed. */
export const formerNames: Partial<Record<ErrorName, string>> = {
  UNKNOWN_SERVER_ERROR: "UNKNOWN",
  NOT_LEADER_OR_FOLLOWER: "NOT_LEADER_FOR_PARTITION",
  COORDINATOR_LOAD_IN_PROGRESS: "GROUP_LOAD_IN_PROGRESS",
  COORDINATOR_NOT_AVAILABLE: "GROUP_COORDINATOR_NOT_AVAILABLE",
  NOT_COORDINATOR: "NOT_COORDINATOR_FOR_GROUP",
};

/**
 * KafkaJS's messages for the errors that can reach an application. Code and alerts match on them.
 */
export const errorTexts: Partial<Record<ErrorName, string>> = {
  UNKNOWN_SERVER_ERROR: "The server experienced an unexpected error when processing the request",
  OFFSET_OUT_OF_RANGE:
    "The requested offset is not within the range of offsets maintained by the server",
  CORRUPT_MESSAGE:
    "This message has failed its CRC checksum, exceeds the valid size, or is otherwise corrupt",
  UNKNOWN_TOPIC_OR_PARTITION: "This server does not host this topic-partition",
  INVALID_FETCH_SIZE: "The requested fetch size is invalid",
  LEADER_NOT_AVAILABLE:
    "There is no leader for this topic-partition as we are in the middle of a leadership election",
  NOT_LEADER_OR_FOLLOWER: "This server is not the leader for that topic-partition",
  REQUEST_TIMED_OUT: "The request timed out",
  BROKER_NOT_AVAILABLE: "The broker is not available",
  REPLICA_NOT_AVAILABLE: "The replica is not available for the requested topic-partition",
  MESSAGE_TOO_LARGE:
    "The request included a message larger than the max message size the server will accept",
  OFFSET_METADATA_TOO_LARGE: "The metadata field of the offset request was too large",
  NETWORK_EXCEPTION: "The server disconnected before a response was received",
  COORDINATOR_LOAD_IN_PROGRESS:
    "The coordinator is loading and hence can't process requests for this group",
  COORDINATOR_NOT_AVAILABLE: "The group coordinator is not available",
  NOT_COORDINATOR: "This is not the correct coordinator for this group",
  INVALID_TOPIC_EXCEPTION: "The request attempted to perform an operation on an invalid topic",
  RECORD_LIST_TOO_LARGE:
    "The request included message batch larger than the configured segment size on the server",
  NOT_ENOUGH_REPLICAS: "Messages are rejected since there are fewer in-sync replicas than required",
  NOT_ENOUGH_REPLICAS_AFTER_APPEND:
    "Messages are written to the log, but to fewer in-sync replicas than required",
  INVALID_REQUIRED_ACKS: "Produce request specified an invalid value for required acks",
  ILLEGAL_GENERATION: "Specified group generation id is not valid",
  INCONSISTENT_GROUP_PROTOCOL:
    "The group member's supported protocols are incompatible with those of existing members",
  INVALID_GROUP_ID: "The configured groupId is invalid",
  UNKNOWN_MEMBER_ID: "The coordinator is not aware of this member",
  INVALID_SESSION_TIMEOUT:
    "The session timeout is not within the range allowed by the broker (as configured by " +
    "group.min.session.timeout.ms and group.max.session.timeout.ms)",
  REBALANCE_IN_PROGRESS: "The group is rebalancing, so a rejoin is needed",
  INVALID_COMMIT_OFFSET_SIZE: "The committing offset data size is not valid",
  TOPIC_AUTHORIZATION_FAILED: "Not authorized to access topics: [Topic authorization failed]",
  GROUP_AUTHORIZATION_FAILED: "Not authorized to access group: Group authorization failed",
  CLUSTER_AUTHORIZATION_FAILED: "Cluster authorization failed",
  INVALID_TIMESTAMP: "The timestamp of the message is out of acceptable range",
  UNSUPPORTED_SASL_MECHANISM: "The broker does not support the requested SASL mechanism",
  ILLEGAL_SASL_STATE: "Request is not valid given the current SASL state",
  UNSUPPORTED_VERSION: "The version of API is not supported",
  TOPIC_ALREADY_EXISTS: "Topic with this name already exists",
  INVALID_PARTITIONS: "Number of partitions is invalid",
  INVALID_REPLICATION_FACTOR: "Replication-factor is invalid",
  INVALID_REPLICA_ASSIGNMENT: "Replica assignment is invalid",
  INVALID_CONFIG: "Configuration is invalid",
  NOT_CONTROLLER: "This is not the correct controller for this cluster",
  INVALID_REQUEST:
    "This most likely occurs because of a request being malformed by the client library or " +
    "the message was sent to an incompatible broker. See the broker logs for more details",
  UNSUPPORTED_FOR_MESSAGE_FORMAT:
    "The message format version on the broker does not support the request",
  POLICY_VIOLATION: "Request parameters do not satisfy the configured policy",
  OUT_OF_ORDER_SEQUENCE_NUMBER: "The broker received an out of order sequence number",
  DUPLICATE_SEQUENCE_NUMBER: "The broker received a duplicate sequence number",
  INVALID_PRODUCER_EPOCH:
    "Producer attempted an operation with an old epoch. Either there is a newer producer with " +
    "the same transactionalId, or the producer's transaction has been expired by the broker",
  INVALID_TXN_STATE: "The producer attempted a transactional operation in an invalid state",
  INVALID_PRODUCER_ID_MAPPING:
    "The producer attempted to use a producer id which is not currently assigned to its transactional id",
  INVALID_TRANSACTION_TIMEOUT:
    "The transaction timeout is larger than the maximum value allowed by the broker (as configured by max.transaction.timeout.ms)",
  CONCURRENT_TRANSACTIONS:
    "The producer attempted to update a transaction while another concurrent operation on the same transaction was ongoing",
  TRANSACTION_COORDINATOR_FENCED:
    "Indicates that the transaction coordinator sending a WriteTxnMarker is no longer the current coordinator for a given producer",
  TRANSACTIONAL_ID_AUTHORIZATION_FAILED: "Transactional Id authorization failed",
  SECURITY_DISABLED: "Security features are disabled",
  OPERATION_NOT_ATTEMPTED:
    "The broker did not attempt to execute this operation. This may happen for batched RPCs " +
    "where some operations in the batch failed, causing the broker to respond without trying " +
    "the rest",
  KAFKA_STORAGE_ERROR: "Disk error when trying to access log file on the disk",
  SASL_AUTHENTICATION_FAILED: "SASL Authentication failed",
  UNKNOWN_PRODUCER_ID:
    "This exception is raised by the broker if it could not locate the producer metadata " +
    "associated with the producerId in question. This could happen if, for instance, the " +
    "producer's records were deleted because their retention time had elapsed. Once the last " +
    "records of the producerId are removed, the producer's metadata is removed from the " +
    "broker, and future appends by the producer will return this exception",
  REASSIGNMENT_IN_PROGRESS: "A partition reassignment is in progress",
  INVALID_PRINCIPAL_TYPE: "Supplied principalType is not supported",
  NON_EMPTY_GROUP: "The group is not empty",
  GROUP_ID_NOT_FOUND: "The group id was not found",
  LISTENER_NOT_FOUND:
    "There is no listener on the leader broker that matches the listener on which metadata request was processed",
  TOPIC_DELETION_DISABLED: "Topic deletion is disabled",
  FENCED_LEADER_EPOCH: "The leader epoch in the request is older than the epoch on the broker",
  UNKNOWN_LEADER_EPOCH: "The leader epoch in the request is newer than the epoch on the broker",
  UNSUPPORTED_COMPRESSION_TYPE:
    "The requesting client does not support the compression type of given partition",
  OFFSET_NOT_AVAILABLE:
    "The leader high watermark has not caught up from a recent leader election so the offsets " +
    "cannot be guaranteed to be monotonically increasing",
  GROUP_MAX_SIZE_REACHED:
    "The consumer group has reached its max size. It already has the configured maximum number of members",
  FENCED_INSTANCE_ID:
    "The broker rejected this static consumer since another consumer with the same group " +
    "instance id has registered with a different member id",
  NO_REASSIGNMENT_IN_PROGRESS: "No partition reassignment is in progress",
  INVALID_RECORD: "This record has failed the validation on broker and hence be rejected",
  UNSTABLE_OFFSET_COMMIT: "There are unstable offsets that need to be cleared",
};
