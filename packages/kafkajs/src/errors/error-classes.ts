// KafkaJS's error classes. They are documented in types/errors.d.ts.

/** A message, or an object whose fields are copied to the new error. */
type Reason =
  | string
  | {
      readonly message: string;
      readonly stack?: string;
      readonly helpUrl?: string | undefined;
      readonly retriable?: boolean;
      readonly type?: string | undefined;
      readonly code?: number | string | undefined;
    };

function fieldsOf(reason: Reason): Exclude<Reason, string> {
  return typeof reason === "string" ? { message: reason } : reason;
}

export class KafkaJSError extends Error {
  override name = "KafkaJSError";
  readonly retriable: boolean;
  readonly helpUrl: string | undefined;

  constructor(
    reason: Reason = "",
    options: { retriable?: boolean | undefined; cause?: unknown } = {},
  ) {
    super(fieldsOf(reason).message, { cause: options.cause });
    this.retriable = options.retriable ?? true;
    this.helpUrl = fieldsOf(reason).helpUrl;
  }
}

export class KafkaJSNonRetriableError extends KafkaJSError {
  override name = "KafkaJSNonRetriableError";

  constructor(reason?: Reason, options: { cause?: unknown } = {}) {
    super(reason, { ...options, retriable: false });
  }
}

export class KafkaJSNumberOfRetriesExceeded extends KafkaJSNonRetriableError {
  override name = "KafkaJSNumberOfRetriesExceeded";
  readonly retryCount: number | undefined;
  readonly retryTime: number | undefined;

  constructor(cause: Reason, last: { retryCount?: number; retryTime?: number } = {}) {
    super(cause, { cause });
    this.retryCount = last.retryCount;
    this.retryTime = last.retryTime;
    this.stack = `${this.name}\n  Caused by: ${fieldsOf(cause).stack ?? this.message}`;
  }
}

export class KafkaJSProtocolError extends KafkaJSError {
  override name = "KafkaJSProtocolError";
  readonly type: string;
  readonly code: number;
  declare readonly cause: Error;

  constructor(reason: Reason, options: { retriable?: boolean } = {}) {
    const { type, code, retriable } = fieldsOf(reason);
    super(reason, { retriable, ...options });
    this.type = type as string;
    this.code = code as number;
  }
}

export class KafkaJSConnectionError extends KafkaJSError {
  override name = "KafkaJSConnectionError";

  constructor(
    reason: Reason,
    { broker, code }: { broker?: string; code?: string | undefined } = {},
  ) {
    super(reason);
    Object.assign(this, { broker, code });
  }
}

export class KafkaJSConnectionClosedError extends KafkaJSConnectionError {
  override name = "KafkaJSConnectionClosedError";

  constructor(reason: Reason, { host, port }: { host?: string; port?: number } = {}) {
    super(reason, { broker: `${host}:${port}` });
    Object.assign(this, { host, port });
  }
}

export class KafkaJSRequestTimeoutError extends KafkaJSError {
  override name = "KafkaJSRequestTimeoutError";

  constructor(
    reason: Reason,
    {
      broker,
      correlationId,
      createdAt,
      sentAt,
      pendingDuration,
    }: {
      broker?: string;
      correlationId?: number;
      createdAt?: number;
      sentAt?: number;
      pendingDuration?: number;
    } = {},
  ) {
    super(reason);
    Object.assign(this, { broker, correlationId, createdAt, sentAt, pendingDuration });
  }
}

export class KafkaJSAggregateError extends Error {
  override name = "KafkaJSAggregateError";

  constructor(message: string, errors: readonly Error[]) {
    super(message);
    Object.assign(this, { errors });
  }
}

export class KafkaJSCreateTopicError extends KafkaJSProtocolError {
  override name = "KafkaJSCreateTopicError";

  constructor(reason: Reason, topic: string) {
    super(reason);
    Object.assign(this, { topic });
  }
}

export class KafkaJSAlterPartitionReassignmentsError extends KafkaJSProtocolError {
  override name = "KafkaJSAlterPartitionReassignmentsError";

  constructor(reason: Reason, topic?: string, partition?: number) {
    super(reason);
    Object.assign(this, { topic, partition });
  }
}

export class KafkaJSDeleteGroupsError extends KafkaJSError {
  override name = "KafkaJSDeleteGroupsError";

  constructor(reason: Reason, groups: readonly object[] = []) {
    super(reason);
    Object.assign(this, { groups });
  }
}

export class KafkaJSDeleteTopicRecordsError extends KafkaJSError {
  override name = "KafkaJSDeleteTopicRecordsError";

  constructor({ partitions }: { partitions: readonly { error?: KafkaJSError }[] }) {
    const retriable = partitions.every(({ error }) => error?.retriable ?? true);
    super("Error while deleting records", { retriable });
    Object.assign(this, { partitions });
  }
}

export class KafkaJSBrokerNotFound extends KafkaJSError {
  override name = "KafkaJSBrokerNotFound";
}

export class KafkaJSMetadataNotLoaded extends KafkaJSError {
  override name = "KafkaJSMetadataNotLoaded";
}

export class KafkaJSNotImplemented extends KafkaJSNonRetriableError {
  override name = "KafkaJSNotImplemented";
}

export class KafkaJSSASLAuthenticationError extends KafkaJSNonRetriableError {
  override name = "KafkaJSSASLAuthenticationError";
}

export class KafkaJSTimeout extends KafkaJSNonRetriableError {
  override name = "KafkaJSTimeout";
}

export class KafkaJSTopicMetadataNotLoaded extends KafkaJSMetadataNotLoaded {
  override name = "KafkaJSTopicMetadataNotLoaded";

  constructor(reason: Reason, { topic }: { topic?: string } = {}) {
    super(reason);
    Object.assign(this, { topic });
  }
}

// The classes below are never thrown. They exist because applications may import them.

export class KafkaJSOffsetOutOfRange extends KafkaJSProtocolError {
  override name = "KafkaJSOffsetOutOfRange";

  constructor(reason: Reason, { topic, partition }: { topic?: string; partition?: number } = {}) {
    super(reason);
    Object.assign(this, { topic, partition });
  }
}

export class KafkaJSMemberIdRequired extends KafkaJSProtocolError {
  override name = "KafkaJSMemberIdRequired";

  constructor(reason: Reason, { memberId }: { memberId?: string } = {}) {
    super(reason);
    Object.assign(this, { memberId });
  }
}

export class KafkaJSStaleTopicMetadataAssignment extends KafkaJSError {
  override name = "KafkaJSStaleTopicMetadataAssignment";

  constructor(
    reason: Reason,
    { topic, unknownPartitions }: { topic?: string; unknownPartitions?: unknown } = {},
  ) {
    super(reason);
    Object.assign(this, { topic, unknownPartitions });
  }
}

export class KafkaJSServerDoesNotSupportApiKey extends KafkaJSNonRetriableError {
  override name = "KafkaJSServerDoesNotSupportApiKey";

  constructor(reason: Reason, { apiKey, apiName }: { apiKey?: number; apiName?: string } = {}) {
    super(reason);
    Object.assign(this, { apiKey, apiName });
  }
}

export class KafkaJSInvariantViolation extends KafkaJSNonRetriableError {
  override name = "KafkaJSInvariantViolation";

  constructor(reason: Reason) {
    super(
      `Invariant violated: ${fieldsOf(reason).message}. This is likely a bug and should be reported.`,
    );
  }
}

export class KafkaJSNoBrokerAvailableError extends KafkaJSError {
  override name = "KafkaJSNoBrokerAvailableError";

  constructor() {
    super("No broker available");
  }
}

export class KafkaJSLockTimeout extends KafkaJSTimeout {
  override name = "KafkaJSLockTimeout";
}

export class KafkaJSGroupCoordinatorNotFound extends KafkaJSNonRetriableError {
  override name = "KafkaJSGroupCoordinatorNotFound";
}

export class KafkaJSPartialMessageError extends KafkaJSNonRetriableError {
  override name = "KafkaJSPartialMessageError";
}

export class KafkaJSUnsupportedMagicByteInMessageSet extends KafkaJSNonRetriableError {
  override name = "KafkaJSUnsupportedMagicByteInMessageSet";
}

export class KafkaJSInvalidLongError extends KafkaJSNonRetriableError {}
export class KafkaJSInvalidVarIntError extends KafkaJSNonRetriableError {}
export class KafkaJSFetcherRebalanceError extends Error {}
