import type { PartitionMetadata, PartitionOffset, TopicPartition } from "./partitions";

/**
 * The base class of most errors. A handler that throws a non-retriable one crashes its consumer.
 */
export class KafkaJSError extends Error {
  constructor(reason: string | Error, options?: KafkaJSErrorMetadata);
  readonly name: string;
  readonly message: string;
  /** Default: true. */
  readonly retriable: boolean;
  readonly cause?: Error;
  readonly helpUrl?: string;
  /** Set by `send` and `sendBatch`. False if no message of the call is or will be in the log. */
  readonly mayHaveBeenWritten?: boolean;
}
/** Details for the constructor of `KafkaJSError`. */
export interface KafkaJSErrorMetadata {
  retriable?: boolean;
  metadata?: PartitionMetadata;
  partitionId?: number;
  topic?: string;
}

/** An error that is not retried. */
export class KafkaJSNonRetriableError extends KafkaJSError {
  constructor(reason: string | Error);
}

/** The retries are exhausted. `cause` is the error of the last attempt. */
export class KafkaJSNumberOfRetriesExceeded extends KafkaJSNonRetriableError {
  constructor(reason: string | Error, options?: KafkaJSNumberOfRetriesExceededMetadata);
  readonly retryCount: number;
  /** The backoff before the next attempt would have been made, in milliseconds. */
  readonly retryTime: number;
  readonly stack: string;
}
/** Details of a `KafkaJSNumberOfRetriesExceeded` error. */
export interface KafkaJSNumberOfRetriesExceededMetadata {
  retryCount: number;
  retryTime: number;
}

/** A broker returned an error. `code` is its numeric code and `type` is its name. */
export class KafkaJSProtocolError extends KafkaJSError {
  constructor(reason: string | Error);
  readonly type: string;
  readonly code: number;
}

/** A connection could not be established, or was lost. */
export class KafkaJSConnectionError extends KafkaJSError {
  constructor(reason: string | Error, options?: KafkaJSConnectionErrorMetadata);
  /** host:port */
  readonly broker: string;
}
/** Details of a `KafkaJSConnectionError`. */
export interface KafkaJSConnectionErrorMetadata {
  code?: string;
  broker?: string;
}

/** The broker closed the connection. */
export class KafkaJSConnectionClosedError extends KafkaJSConnectionError {
  constructor(reason: string | Error, address?: { host: string; port: number });
  readonly host: string;
  readonly port: number;
}

/** No response arrived within `requestTimeout`. */
export class KafkaJSRequestTimeoutError extends KafkaJSError {
  constructor(reason: string | Error, request?: KafkaJSRequestTimeoutErrorMetadata);
  readonly broker: string;
  readonly correlationId: number;
  readonly pendingDuration: number;
  readonly createdAt: number;
  readonly sentAt: number;
}
/** Details of a `KafkaJSRequestTimeoutError`. */
export interface KafkaJSRequestTimeoutErrorMetadata extends Record<
  "correlationId" | "pendingDuration" | "createdAt" | "sentAt",
  number
> {
  broker: string;
  clientId: string;
}

/** `createTopics` or `alterPartitionReassignments` failed for some of its entries. */
export class KafkaJSAggregateError extends Error {
  constructor(reason: string | Error, errors: Array<string | Error>);
  readonly errors: Array<string | Error>;
}

/** The broker rejected the creation of one topic. */
export class KafkaJSCreateTopicError extends KafkaJSProtocolError {
  constructor(reason: string | Error, topic: string);
  readonly topic: string;
}

/** The broker rejected the reassignment of one partition. */
export class KafkaJSAlterPartitionReassignmentsError extends KafkaJSProtocolError {
  constructor(reason: string | Error, topic?: string, partition?: number);
  readonly topic?: string;
  readonly partition?: number;
}

/** The result of `deleteGroups` for one group. */
export type DeleteGroupsResult = {
  groupId: string;
  error?: KafkaJSProtocolError;
  errorCode?: number;
};

/** At least one group could not be deleted. */
export class KafkaJSDeleteGroupsError extends KafkaJSError {
  constructor(reason: string | Error, groups?: KafkaJSDeleteGroupsErrorGroups[]);
  /** The groups that were not deleted. */
  readonly groups: DeleteGroupsResult[];
}
/** A group that could not be deleted, with the reason. */
export interface KafkaJSDeleteGroupsErrorGroups {
  groupId: string;
  error: KafkaJSError;
  errorCode: number;
}

/** The records of at least one partition could not be deleted. */
export class KafkaJSDeleteTopicRecordsError extends KafkaJSError {
  constructor(metadata: KafkaJSDeleteTopicRecordsErrorTopic);
}
/** The failed partitions of a `KafkaJSDeleteTopicRecordsError`. */
export interface KafkaJSDeleteTopicRecordsErrorTopic {
  topic: string;
  partitions: KafkaJSDeleteTopicRecordsErrorPartition[];
}
/** A partition whose records could not be deleted, with the reason. */
export interface KafkaJSDeleteTopicRecordsErrorPartition extends PartitionOffset {
  error: KafkaJSError;
}

/** An assigner requested the partitions of a topic whose metadata is not loaded. */
export class KafkaJSTopicMetadataNotLoaded extends KafkaJSMetadataNotLoaded {
  constructor(reason: string | Error, options?: KafkaJSTopicMetadataNotLoadedMetadata);
  readonly topic: string;
}
/** Details of a `KafkaJSTopicMetadataNotLoaded` error. */
export interface KafkaJSTopicMetadataNotLoadedMetadata {
  topic: string;
}

/** The requested broker is not in the cluster's metadata. */
export class KafkaJSBrokerNotFound extends KafkaJSError {
  constructor(reason?: string | Error);
}
/** The base class of `KafkaJSTopicMetadataNotLoaded`. */
export class KafkaJSMetadataNotLoaded extends KafkaJSError {
  constructor(reason?: string | Error);
}
/** The requested feature is not supported. */
export class KafkaJSNotImplemented extends KafkaJSError {
  constructor(reason?: string | Error);
}
/** The broker rejected the SASL credentials or mechanism. */
export class KafkaJSSASLAuthenticationError extends KafkaJSError {
  constructor(reason?: string | Error);
}
/** An operation did not finish within its timeout. */
export class KafkaJSTimeout extends KafkaJSError {
  constructor(reason?: string | Error);
}

/** Never thrown. It exists because applications may import it. */
export class KafkaJSOffsetOutOfRange extends KafkaJSProtocolError {
  constructor(reason: string | Error, metadata?: KafkaJSOffsetOutOfRangeMetadata);
  readonly topic: string;
  readonly partition: number;
}
/** Details of a `KafkaJSOffsetOutOfRange` error. */
export interface KafkaJSOffsetOutOfRangeMetadata extends TopicPartition {}

/** Never thrown. It exists because applications may import it. */
export class KafkaJSMemberIdRequired extends KafkaJSProtocolError {
  constructor(reason: string | Error, member: { memberId: string });
  readonly memberId: string;
}

/** Never thrown. It exists because applications may import it. */
export class KafkaJSStaleTopicMetadataAssignment extends KafkaJSError {
  constructor(reason: string | Error, options?: KafkaJSStaleTopicMetadataAssignmentMetadata);
  readonly topic: string;
  readonly unknownPartitions: number;
}
/** Details of a `KafkaJSStaleTopicMetadataAssignment` error. */
export interface KafkaJSStaleTopicMetadataAssignmentMetadata {
  topic: string;
  unknownPartitions: PartitionMetadata[];
}

/** Never thrown. It exists because applications may import it. */
export class KafkaJSServerDoesNotSupportApiKey extends KafkaJSNonRetriableError {
  constructor(reason: string | Error, api?: KafkaJSServerDoesNotSupportApiKeyMetadata);
  readonly apiName: string;
  readonly apiKey: number;
}
/** Details of a `KafkaJSServerDoesNotSupportApiKey` error. */
export interface KafkaJSServerDoesNotSupportApiKeyMetadata {
  apiName: string;
  apiKey: number;
}

/** Never thrown. It exists because applications may import it. */
export class KafkaJSGroupCoordinatorNotFound extends KafkaJSError {
  constructor(reason?: string | Error);
}
/** Never thrown. It exists because applications may import it. */
export class KafkaJSLockTimeout extends KafkaJSError {
  constructor(reason?: string | Error);
}
/** Never thrown. It exists because applications may import it. */
export class KafkaJSNoBrokerAvailableError extends KafkaJSError {
  constructor(reason?: string | Error);
}
/** Never thrown. It exists because applications may import it. */
export class KafkaJSPartialMessageError extends KafkaJSError {
  constructor(reason?: string | Error);
}
/** Never thrown. It exists because applications may import it. */
export class KafkaJSUnsupportedMagicByteInMessageSet extends KafkaJSError {
  constructor(reason?: string | Error);
}
/** Never thrown. It exists because applications may import it. */
export class KafkaJSInvalidLongError extends KafkaJSNonRetriableError {}
/** Never thrown. It exists because applications may import it. */
export class KafkaJSInvalidVarIntError extends KafkaJSNonRetriableError {}
/** Never thrown. It exists because applications may import it. */
export class KafkaJSInvariantViolation extends KafkaJSNonRetriableError {}
/** Never thrown. It exists because applications may import it. */
export class KafkaJSFetcherRebalanceError extends Error {}
