import type { Topic, TopicPartition } from "@naru/client";
import type { ListenerRecord } from "./listener-record.ts";
import type { Ordering } from "./ordering-key.ts";

/** The second argument of a handler with `batch: true`, unless `ordering` is "key". */
export interface ListenerBatch<T extends string | Topic = string> extends TopicPartition {
  /** The record of each message, in the same order. */
  readonly records: readonly ListenerRecord<T>[];
  /**
   * Aborted after `handlerTimeoutMs`, or when `close` or a rebalance stops waiting for the handler.
   */
  readonly signal: AbortSignal;
  /**
   * Marks only the message at this index as failed, so that it alone is retried or forwarded to the
   * next topic. `error` is the error that a single-record handler would throw. If the handler
   * modifies `messages` or `records` in place, the index is ambiguous and the whole batch fails.
   * Later messages may be delivered again, which `willRedeliver` reports.
   */
  fail(index: number, error: unknown): void;
  /**
   * Returns whether this message will be delivered again, because `fail` was called for an earlier
   * one of its partition, or of its key with key order. The handler must skip such a message.
   */
  willRedeliver(index: number): boolean;
}

/** The options of batches that fill from all partitions of a topic. */
export interface BatchOptions {
  /** Maximum records in a batch. A full batch starts as soon as a slot is free. */
  readonly maxRecords: number;
  /** Maximum time in ms for which a record waits for its batch to fill. */
  readonly maxWaitMs: number;
}

/**
 * The second argument of any batch handler. With key order or `batch: { maxRecords, maxWaitMs }`,
 * its records can be from several partitions of the topic. Each partition's are in offset order.
 */
export type TopicBatch<T extends string | Topic = string> = Omit<ListenerBatch<T>, "partition">;

/** Returns whether each batch of a batch listener has one partition. */
export function hasPartitionBatches(options: {
  readonly ordering: Ordering;
  readonly topicBatches?: BatchOptions | undefined;
}): boolean {
  return options.ordering !== "key" && options.topicBatches === undefined;
}
