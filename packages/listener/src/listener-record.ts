import type { ConsumerRecord, RecordHeaders, RecordOf, ShareDelivery, Topic } from "@naru/client";
import type { Delivery, Failure, RawRecord } from "./delivery/delivery.ts";

/** The fields that a listener adds to a consumed record. */
export interface Attempt {
  /** The attempt number for this record in the listener's group, starting at 1. */
  readonly attempt: number;
  /** The number of times that a share group has acquired the record. undefined in other groups. */
  readonly deliveryCount?: number | undefined;
  /** The error of the previous attempt, or undefined on the first attempt. */
  readonly failure: Failure | undefined;
  /**
   * Aborted after `handlerTimeoutMs`, or when `close` or a rebalance stops waiting for the handler.
   */
  readonly signal: AbortSignal;
}

/** A consumed record with information about the current attempt. */
export type ListenerRecord<T extends string | Topic = string> = RecordOf<T> & Attempt;

/** The type of a handler's first argument: a string, or the output of the topic's value serde. */
export type MessageOf<T extends string | Topic> = T extends string ? string : RecordOf<T>["value"];

/** Returns the delivery count of a record from a share group. */
export function deliveryCountOf(record: RawRecord & Partial<ShareDelivery>): number | undefined {
  return record.deliveryCount;
}

/** A record for one call of a handler. Key and value are decoded when they are first read. */
export class HandledRecord implements ConsumerRecord<string, unknown, unknown>, Attempt {
  readonly attempt: number;
  readonly failure: Failure | undefined;
  readonly #record: RawRecord;
  readonly #topic: Topic | undefined;
  readonly #delivery: Delivery;
  #key: { readonly is: unknown } | undefined;
  #value: { readonly is: unknown } | undefined;

  constructor(delivery: Delivery, record: RawRecord, topic: Topic | undefined) {
    this.attempt = delivery.attempt;
    this.failure = delivery.failure;
    this.#record = record;
    this.#topic = topic;
    this.#delivery = delivery;
  }

  get topic(): string {
    return this.#record.topic;
  }

  get partition(): number {
    return this.#record.partition;
  }

  get offset(): number {
    return this.#record.offset;
  }

  get deliveryCount(): number | undefined {
    return deliveryCountOf(this.#record);
  }

  get timestamp(): number {
    return this.#record.timestamp;
  }

  get timestampType(): RawRecord["timestampType"] {
    return this.#record.timestampType;
  }

  get leaderEpoch(): number {
    return this.#record.leaderEpoch;
  }

  get headers(): RecordHeaders {
    return this.#record.headers;
  }

  get serializedKeySize(): number {
    return this.#record.serializedKeySize;
  }

  get serializedValueSize(): number {
    return this.#record.serializedValueSize;
  }

  get raw(): RawRecord["raw"] {
    return this.#record.raw;
  }

  get key(): unknown {
    return (this.#key ??= { is: this.#decoded("key") }).is;
  }

  get value(): unknown {
    return (this.#value ??= { is: this.#decoded("value") }).is;
  }

  /** Decodes the value, and a key with an asynchronous serde. Rejects with what a serde throws. */
  async decode(): Promise<void> {
    if (this.#topic?.key.async === true) this.#key = { is: await this.key };
    this.#value = { is: await this.value };
  }

  get signal(): AbortSignal {
    // A later try has a signal of its own.
    const isOver = this.attempt !== this.#delivery.attempt;
    return isOver ? AbortSignal.abort() : this.#delivery.signal;
  }

  #decoded(part: "key" | "value"): unknown {
    const bytes = this.#record[part];
    if (this.#topic === undefined || bytes === null) return bytes;
    const { topic, headers } = this.#record;
    return this.#topic[part].deserialize(bytes, { topic, headers, isKey: part === "key" });
  }
}
