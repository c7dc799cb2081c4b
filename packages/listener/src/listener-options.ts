import type { ConsumerKeyOptions, ConsumerOptions, Topic } from "@naru/client";
import type { Backoff } from "./backoff.ts";
import type { DeadLetterTopicOptions } from "./dead-letter-topic-options.ts";
import type { BatchOptions, ListenerBatch, TopicBatch } from "./listener-batch.ts";
import type { ListenerRecord, MessageOf } from "./listener-record.ts";
import type { Ordering, OrderingKey } from "./ordering-key.ts";
import type { RateLimit } from "./rate-limiter.ts";
import type { RetryableTopicOptions } from "./retryable-topic-options.ts";

/** Called for each record. The record counts as processed when the returned promise resolves. */
export type Handler<T extends string | Topic = string> = (
  message: MessageOf<T>,
  record: ListenerRecord<T>,
) => unknown;

/** A handler for `batch: true` without key order. Called with records of one partition. */
export type BatchHandler<T extends string | Topic = string> = (
  messages: readonly MessageOf<T>[],
  batch: ListenerBatch<T>,
) => unknown;

/** A handler for any batch. Key order and `batch: { maxRecords, maxWaitMs }` require it. */
export type TopicBatchHandler<T extends string | Topic = string> = (
  messages: readonly MessageOf<T>[],
  batch: TopicBatch<T>,
) => unknown;

/** The handler type for the `batch` and `ordering` options. */
export type HandlerFor<
  T extends string | Topic,
  Batch extends boolean | BatchOptions,
  Order extends Ordering = "partition",
> = [Batch, Order] extends [true, "partition" | "none"]
  ? BatchHandler<T>
  : [Batch] extends [true | BatchOptions]
    ? TopicBatchHandler<T>
    : Handler<T>;

/** The topics to consume: one topic, a list, or a RegExp. */
export type ListenerTopics<T extends string | Topic> = T | readonly T[] | RegExp;

/** Blocking retries. A failing record blocks its key or partition until it is finished. */
export interface RetryOptions {
  /** Maximum attempts, including the first. The record is then dead-lettered. Default: no limit. */
  readonly attempts?: number | undefined;
  /** Default: 100 ms, doubling up to 30 s. */
  readonly backoff?: Backoff | undefined;
}

/** Options of a listener. */
export interface ListenerOptions {
  /**
   * The id for `listeners.get(id)`. Default: the group id, plus the topics if the group has another
   * listener.
   */
  readonly id?: string | undefined;
  /** The consumer group. Without one, each process reads every partition from the beginning. */
  readonly groupId?: string | undefined;
  /**
   * With "share", `groupId` names a share group (KIP-932). Any number of processes can then read
   * one partition, without ordering or transactions. Default: "consumer".
   */
  readonly groupType?: "consumer" | "share" | undefined;
  /** Maximum concurrent handler calls in this process, across partitions. Default: 1. */
  readonly concurrency?: number | undefined;
  /** The ordering guarantee: per partition, per key within a partition, or none. */
  readonly ordering?: Ordering | undefined;
  /**
   * Returns the key that orders a record, instead of its Kafka key. It must be synchronous, and
   * requires `ordering: "key"`. If it throws, the record is treated like a poison pill.
   */
  readonly orderingKey?: OrderingKey | undefined;
  /**
   * Limits the handler calls that this listener starts in this process, including retries. They
   * are spread evenly: `{ calls: 10, perMs: 1_000 }` starts one about every 100 ms.
   */
  readonly rateLimit?: RateLimit | undefined;
  /**
   * Delivers each record no earlier than this many milliseconds after its timestamp. The waiting
   * records stay in the topic. Requires a consumer group.
   */
  readonly delayMs?: number | undefined;
  readonly retry?: RetryOptions | undefined;
  /** Non-blocking retries. Failed records go to retry topics while the partition continues. */
  readonly retryableTopic?: RetryableTopicOptions | undefined;
  /**
   * Writes a rejected record to a dead-letter topic instead of stopping its partition. Retries stay
   * in place, so the other records keep their order. `retry.attempts`, `reply` and a share group
   * imply such a topic, which is then created at its first record instead of by `start`.
   */
  readonly deadLetterTopic?: boolean | DeadLetterTopicOptions | undefined;
  /** Called for each dead-lettered record. The message is a string, which may be empty. */
  readonly dltHandler?: Handler | undefined;
  /**
   * Replies to requests (from `sendAndReceive`, Spring or NestJS) with the handler's result. Each
   * request is attempted once. The caller gets the message of a `Reject` or an `RpcException`, and
   * a generic error otherwise.
   */
  readonly reply?: boolean | undefined;
  /** Writes replies as `JSON.stringify` does, even if that loses information. Requires `reply`. */
  readonly lossyJson?: boolean | undefined;
  /**
   * Calls the handler with batches of up to `maxPollRecords` records from one partition. With
   * `ordering: "key"`, a batch fills from all partitions, and running batches never share a key.
   * For batches that wait to fill, see `TopicBatchListenerOptions`.
   */
  readonly batch?: boolean | undefined;
  /**
   * Enables exactly-once processing. Records that the handler sends through
   * `template.inTransactionOf(record)` are committed in one transaction with the consumed offsets.
   * The transaction aborts if the handler fails.
   */
  readonly transactional?: boolean | undefined;
  /** Prefix of the transactional ids, for use with prefixed ACLs. Default: `groupId`. */
  readonly transactionIdPrefix?: string | undefined;
  /** Interval between offset commits in ms. Default: 1,000. */
  readonly commitIntervalMs?: number | undefined;
  /**
   * Aborts the record's signal and fails the attempt. Unless `ordering` is "none", the retry and
   * the later records still wait until the handler has ended.
   */
  readonly handlerTimeoutMs?: number | undefined;
  /** Maximum bytes buffered for the handler, divided among the partitions. Default: 16 MiB. */
  readonly maxBufferedBytes?: number | undefined;
  /**
   * With `ordering: "key"`, the waiting records of a hot or failing key stay in the log and are
   * fetched again, so that the other keys continue. `false` turns that off. A number up to 128
   * limits the isolated keys of a partition that are not failing. Default: 16, or off with
   * `orderingKey` or without a group.
   */
  readonly isolateHotKeys?: boolean | number | undefined;
  /** Time in ms without records between `idle` events. Default: 60,000. */
  readonly idleAfterMs?: number | undefined;
  /**
   * Time in ms spent on one record, including retries in place, before `stuck`. Default: 300,000.
   */
  readonly stuckAfterMs?: number | undefined;
  /** If false, `listeners.start()` skips this listener. Start it with its own `start()`. */
  readonly autoStartup?: boolean | undefined;
  /** If true, `start` fails when one of the topics does not exist. */
  readonly missingTopicsFatal?: boolean | undefined;
  /** Whether to record OpenTelemetry spans and metrics if an SDK is set up. Default: true. */
  readonly observationEnabled?: boolean | undefined;
  /** Additional options for the underlying consumer. */
  readonly consumer?:
    | (Omit<ConsumerKeyOptions, "groupId" | "enableAutoCommit"> &
        Pick<ConsumerOptions, "pauseWithoutSession" | "assumedSessionTimeoutMs">)
    | undefined;
}

/** Options of a listener whose batches wait to fill from all partitions of a topic. */
export interface TopicBatchListenerOptions extends Omit<ListenerOptions, "batch"> {
  readonly batch: BatchOptions;
}
