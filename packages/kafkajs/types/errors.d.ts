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
}
export interface KafkaJSErrorMetadata {
  retriable?: boolean;
  metadata?: PartitionMetadata;
  partitionId?: number;
  topic?: string;
}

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

export class KafkaJSCreateTopicError extends KafkaJSProtocolError {
  constructor(reason: string | Error, topic: string);
  readonly topic: string;
}

export class KafkaJSAlterPartitionReassignmentsError extends KafkaJSProtocolError {
  constructor(reason: string | Error, topic?: string, partition?: number);
  readonly topic?: string;
  readonly partition?: number;
}

export type DeleteGroupsResult = {
  groupId: string;
  error?: KafkaJSProtocolError;
  errorCode?: number;
};

export class KafkaJSDeleteGroupsError extends KafkaJSError {
  constructor(reason: string | Error, groups?: KafkaJSDeleteGroupsErrorGroups[]);
  /** The groups that were not deleted. */
  readonly groups: DeleteGroupsResult[];
}
export interface KafkaJSDeleteGroupsErrorGroups {
  groupId: string;
  error: KafkaJSError;
  errorCode: number;
}

export class KafkaJSDeleteTopicRecordsError extends KafkaJSError {
  constructor(failed: KafkaJSDeleteTopicRecordsErrorTopic);
}
export interface KafkaJSDeleteTopicRecordsErrorTopic {
  topic: string;
  partitions: KafkaJSDeleteTopicRecordsErrorPartition[];
}
export interface KafkaJSDeleteTopicRecordsErrorPartition extends PartitionOffset {
  error: KafkaJSError;
}

export class KafkaJSTopicMetadataNotLoaded extends KafkaJSMetadataNotLoaded {
  constructor(reason: string | Error, options?: KafkaJSTopicMetadataNotLoadedMetadata);
  readonly topic: string;
}
export interface KafkaJSTopicMetadataNotLoadedMetadata {
  topic: string;
}

export class KafkaJSBrokerNotFound extends KafkaJSError {
  constructor(reason?: string | Error);
}
export class KafkaJSMetadataNotLoaded extends KafkaJSError {
  constructor(reason?: string | Error);
}
export class KafkaJSNotImplemented extends KafkaJSError {
  constructor(reason?: string | Error);
}
export class KafkaJSSASLAuthenticationError extends KafkaJSError {
  constructor(reason?: string | Error);
}
export class KafkaJSTimeout extends KafkaJSError {
  constructor(reason?: string | Error);
}

// The classes below are never thrown. They exist because applications may import them.

export class KafkaJSOffsetOutOfRange extends KafkaJSProtocolError {
  constructor(reason: string | Error, place?: KafkaJSOffsetOutOfRangeMetadata);
  readonly topic: string;
  readonly partition: number;
}
export interface KafkaJSOffsetOutOfRangeMetadata extends TopicPartition {}

export class KafkaJSMemberIdRequired extends KafkaJSProtocolError {
  constructor(reason: string | Error, member: { memberId: string });
  readonly memberId: string;
}

export class KafkaJSStaleTopicMetadataAssignment extends KafkaJSError {
  constructor(reason: string | Error, options?: KafkaJSStaleTopicMetadataAssignmentMetadata);
  readonly topic: string;
  readonly unknownPartitions: number;
}
export interface KafkaJSStaleTopicMetadataAssignmentMetadata {
  topic: string;
  unknownPartitions: PartitionMetadata[];
}

export class KafkaJSServerDoesNotSupportApiKey extends KafkaJSNonRetriableError {
  constructor(reason: string | Error, api?: KafkaJSServerDoesNotSupportApiKeyMetadata);
  readonly apiName: string;
  readonly apiKey: number;
}
export interface KafkaJSServerDoesNotSupportApiKeyMetadata {
  apiName: string;
  apiKey: number;
}

export class KafkaJSGroupCoordinatorNotFound extends KafkaJSError {
  constructor(reason?: string | Error);
}
export class KafkaJSLockTimeout extends KafkaJSError {
  constructor(reason?: string | Error);
}
export class KafkaJSNoBrokerAvailableError extends KafkaJSError {
  constructor(reason?: string | Error);
}
export class KafkaJSPartialMessageError extends KafkaJSError {
  constructor(reason?: string | Error);
}
export class KafkaJSUnsupportedMagicByteInMessageSet extends KafkaJSError {
  constructor(reason?: string | Error);
}
export class KafkaJSInvalidLongError extends KafkaJSNonRetriableError {}
export class KafkaJSInvalidVarIntError extends KafkaJSNonRetriableError {}
export class KafkaJSInvariantViolation extends KafkaJSNonRetriableError {}
export class KafkaJSFetcherRebalanceError extends Error {}
