import type { Backoff } from "./backoff.ts";

/** An error class, as in `exclude: [TypeError]`. */
export type ErrorClass = abstract new (...args: never) => Error;

/** Routes the dead letters of specific errors to a separate topic. */
export interface DeadLetterRoute {
  /** Inserted before `dltTopicSuffix`. For example, `-bad-json` gives `orders-bad-json-dlt`. */
  readonly suffix: string;
  readonly exceptions: readonly ErrorClass[];
}

/**
 * Options for non-blocking retries through retry topics, so that a failing record does not block
 * others. Names and defaults follow Spring's `@RetryableTopic`.
 */
export interface RetryableTopicOptions {
  /** Maximum attempts, including the first. Default: 3. */
  readonly attempts?: number | undefined;
  /** The delay before each retry. Default: 1,000 ms. */
  readonly backoff?: Backoff | undefined;
  /** Time in ms since the record was written after which it is not retried. Default: no limit. */
  readonly timeout?: number | undefined;
  /** Whether to create missing topics at startup. Default: true. */
  readonly autoCreateTopics?: boolean | undefined;
  /** Partition count of created topics. Default: that of the source topic. */
  readonly numPartitions?: number | undefined;
  /** Replication factor of created topics. Default: the broker's default. */
  readonly replicationFactor?: number | undefined;
  /** Configuration of the retry topics that are created: `{ "retention.ms": "86400000" }`. */
  readonly retryTopicConfigs?: Readonly<Record<string, string>> | undefined;
  /** Configuration of the dead-letter topics that are created. */
  readonly dltTopicConfigs?: Readonly<Record<string, string>> | undefined;
  /** Only these errors are retried. */
  readonly include?: readonly ErrorClass[] | undefined;
  /** Like `include`, but matches a class name or `error.name`. */
  readonly includeNames?: readonly string[] | undefined;
  /** These errors are not retried. The record is dead-lettered immediately. */
  readonly exclude?: readonly ErrorClass[] | undefined;
  readonly excludeNames?: readonly string[] | undefined;
  /** Whether to also match the errors in the `cause` chain. Default: false. */
  readonly traversingCauses?: boolean | undefined;
  /** Default: `-retry`. */
  readonly retryTopicSuffix?: string | undefined;
  /** Default: `-dlt`. */
  readonly dltTopicSuffix?: string | undefined;
  readonly exceptionBasedDltRouting?: readonly DeadLetterRoute[] | undefined;
  /** Whether retry topic names end in the delay or an index. Random delays always use the index. */
  readonly topicSuffixingStrategy?:
    | "SUFFIX_WITH_DELAY_VALUE"
    | "SUFFIX_WITH_INDEX_VALUE"
    | undefined;
  /** Whether attempts with equal delays share one topic. Default: SINGLE_TOPIC. */
  readonly sameIntervalTopicReuseStrategy?: "SINGLE_TOPIC" | "MULTIPLE_TOPICS" | undefined;
  /**
   * Whether a record is retried with backoff when `dltHandler` fails. With NO_DLT there is no
   * dead-letter topic, and a record is dropped after its last attempt.
   */
  readonly dltStrategy?: "ALWAYS_RETRY_ON_ERROR" | "FAIL_ON_ERROR" | "NO_DLT" | undefined;
  /** Whether `start` also starts the dead-letter handler. Default: true. */
  readonly autoStartDltHandler?: boolean | undefined;
  /** Concurrency for each retry topic and the dead-letter topic. Default: the listener's. */
  readonly concurrency?: number | undefined;
}
