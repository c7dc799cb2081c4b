import type { Topic, TopicPartition } from "@naru/client";
import type { ListenerRecord } from "./listener-record.ts";

/** The second argument of a handler with `batch: true`. */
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
   * With `ordering: "key"`, the later messages of the same key are delivered again.
   */
  fail(index: number, error: unknown): void;
}
