import type { RecordOf, ShareDelivery, Topic, TopicPartition } from "@naru/client";
import type { Failure, RawRecord } from "./delivery/delivery.ts";

/** The position of a record in a topic. */
export interface RecordPosition extends TopicPartition {
  readonly offset: number;
}

/** The fields that a listener adds to a consumed record. */
export interface Attempt {
  /** The number of this call for the record, starting at 1. It also counts held calls. */
  readonly attempt: number;
  /** The number of times that a share group has acquired the record. undefined in other groups. */
  readonly deliveryCount?: number | undefined;
  /** The error of the previous attempt, or undefined on the first attempt. */
  readonly failure: Failure | undefined;
  /**
   * The position in the retry topic, if this attempt comes from one. The record's own `topic`,
   * `partition` and `offset` always name the original record.
   */
  readonly retryPosition?: RecordPosition | undefined;
  /**
   * Aborted after `handlerTimeoutMs`, or when `close` or a rebalance stops waiting for the handler.
   */
  readonly signal: AbortSignal;
}

/**
 * A consumed record with information about the current attempt. `partition` and `timestamp` are not
 * enumerable, so that a forwarded copy is partitioned by its key and gets a new timestamp.
 */
export type ListenerRecord<T extends string | Topic = string> = RecordOf<T> & Attempt;

/** The type of a handler's first argument: a string, or the output of the topic's value serde. */
export type MessageOf<T extends string | Topic> = T extends string ? string : RecordOf<T>["value"];

/** Returns the delivery count of a record from a share group. */
export function deliveryCountOf(record: RawRecord & Partial<ShareDelivery>): number | undefined {
  return record.deliveryCount;
}
