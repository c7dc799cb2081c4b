import type { ErrorName } from "@naru/protocol";

/** Kafka's default messages, for the errors that its tools print without a broker's message. */
const messages: Readonly<Partial<Record<ErrorName, string>>> = {
  GROUP_ID_NOT_FOUND: "The group id does not exist.",
  NON_EMPTY_GROUP: "The group is not empty.",
  GROUP_SUBSCRIBED_TO_TOPIC:
    "Deleting offsets of a topic is forbidden while the consumer group is actively subscribed to it.",
  UNKNOWN_TOPIC_OR_PARTITION: "This server does not host this topic-partition.",
  UNKNOWN_MEMBER_ID: "The coordinator is not aware of this member.",
  INVALID_CONFIG: "Configuration is invalid.",
  INVALID_TOPIC_EXCEPTION: "The request attempted to perform an operation on an invalid topic.",
  CLUSTER_AUTHORIZATION_FAILED: "Cluster authorization failed.",
  TOPIC_AUTHORIZATION_FAILED: "Topic authorization failed.",
  GROUP_AUTHORIZATION_FAILED: "Group authorization failed.",
  INVALID_GROUP_ID: "The group id is invalid.",
};

/** The exception classes whose names cannot be derived from the error name. */
const irregularClasses: Readonly<Partial<Record<ErrorName, string>>> = {
  UNKNOWN_SERVER_ERROR: "UnknownServerException",
  CORRUPT_MESSAGE: "CorruptRecordException",
  REQUEST_TIMED_OUT: "TimeoutException",
  MESSAGE_TOO_LARGE: "RecordTooLargeException",
  STALE_CONTROLLER_EPOCH: "ControllerMovedException",
  OFFSET_METADATA_TOO_LARGE: "OffsetMetadataTooLarge",
  NETWORK_EXCEPTION: "NetworkException",
  INVALID_TOPIC_EXCEPTION: "InvalidTopicException",
  RECORD_LIST_TOO_LARGE: "RecordBatchTooLargeException",
  TOPIC_AUTHORIZATION_FAILED: "TopicAuthorizationException",
  GROUP_AUTHORIZATION_FAILED: "GroupAuthorizationException",
  CLUSTER_AUTHORIZATION_FAILED: "ClusterAuthorizationException",
  TOPIC_ALREADY_EXISTS: "TopicExistsException",
  INVALID_CONFIG: "InvalidConfigurationException",
  OUT_OF_ORDER_SEQUENCE_NUMBER: "OutOfOrderSequenceException",
  DUPLICATE_SEQUENCE_NUMBER: "DuplicateSequenceException",
  INVALID_PRODUCER_ID_MAPPING: "InvalidPidMappingException",
  INVALID_TRANSACTION_TIMEOUT: "InvalidTxnTimeoutException",
  TRANSACTIONAL_ID_AUTHORIZATION_FAILED: "TransactionalIdAuthorizationException",
  KAFKA_STORAGE_ERROR: "KafkaStorageException",
  SASL_AUTHENTICATION_FAILED: "SaslAuthenticationException",
  DELEGATION_TOKEN_AUTH_DISABLED: "DelegationTokenDisabledException",
  DELEGATION_TOKEN_REQUEST_NOT_ALLOWED: "UnsupportedByAuthenticationException",
  DELEGATION_TOKEN_AUTHORIZATION_FAILED: "DelegationTokenAuthorizationException",
  NON_EMPTY_GROUP: "GroupNotEmptyException",
  PRINCIPAL_DESERIALIZATION_FAILURE: "PrincipalDeserializationException",
  FETCH_SESSION_TOPIC_ID_ERROR: "FetchSessionTopicIdException",
  INVALID_REGULAR_EXPRESSION: "InvalidRegularExpression",
};

/** Returns Kafka's default message for an error. */
export function javaMessage(error: ErrorName): string {
  return messages[error] ?? error;
}

/** Formats an error as a Java exception, with the broker's message if there is one. */
export function javaException(error: ErrorName, message = javaMessage(error)): string {
  const scope = error === "INVALID_RECORD" ? "common" : "common.errors";
  return `org.apache.kafka.${scope}.${irregularClasses[error] ?? classOf(error)}: ${message}`;
}

/** Formats an error as the ExecutionException that a Java future throws. */
export function javaExecutionException(error: ErrorName, message?: string): string {
  return `java.util.concurrent.ExecutionException: ${javaException(error, message)}`;
}

/** Derives the class name: REBALANCE_IN_PROGRESS is RebalanceInProgressException. */
function classOf(error: ErrorName): string {
  const words = error.split("_").map((word) => word.slice(0, 1) + word.slice(1).toLowerCase());
  return `${words.join("")}Exception`;
}
