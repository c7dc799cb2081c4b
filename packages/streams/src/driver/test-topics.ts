import type { HeadersInit, Topic } from "@naru/client";
import { headersOf } from "../bytes/bytes.ts";
import type { ProcessorRecord } from "../processors/user-processor.ts";
import { bytesOrPlaceholder, identityOf } from "./driver-serdes.ts";
import type { Loopback, DriverRecord } from "./loopback.ts";

/** A record for an input topic. `timestamp` defaults to the input topic's current time. */
export interface TestRecord<K, V> {
  readonly key?: K | null;
  readonly value: V | null;
  readonly timestamp?: number | undefined;
  readonly headers?: HeadersInit;
}

/** Timestamps for records that do not specify one. */
export interface TestTimes {
  /** The first timestamp, in milliseconds since the epoch. */
  readonly startMs?: number;
  /** The increment between records. Default: 0. */
  readonly advanceMs?: number;
}

/** An input topic. Each call returns after all results are written, or throws a StreamsError. */
export class TestInputTopic<K, V> {
  readonly #loopback: Loopback;
  readonly #topic: Topic;
  readonly #advanceMs: number;
  #timeMs: number;

  constructor(
    loopback: Loopback,
    topic: Topic,
    { startMs = loopback.host.nowMs(), advanceMs = 0 }: TestTimes,
  ) {
    this.#loopback = loopback;
    this.#topic = topic;
    this.#timeMs = startMs;
    this.#advanceMs = advanceMs;
  }

  /** Pipes a record into the topology. A single argument is a value without a key. */
  pipeInput(
    ...args: [value: V | null] | [key: K | null, value: V | null, timestamp?: number]
  ): void {
    this.pipeRecord(
      args.length === 1 ? { value: args[0] } : { key: args[0], value: args[1], timestamp: args[2] },
    );
  }

  /** Processes one record through the topology. */
  pipeRecord({ key = null, value, timestamp, headers: headersInit = [] }: TestRecord<K, V>): void {
    const unserialized = {
      key,
      value,
      timestamp: timestamp ?? this.#timeMs,
      headers: headersOf(headersInit),
    };
    if (timestamp === undefined) this.advanceTime(this.#advanceMs);
    const { name } = this.#topic;
    const serialize = (part: "key" | "value") => {
      const serde = this.#loopback.host.wrapSerde(this.#topic[part]);
      const to = { topic: name, isKey: part === "key", headers: unserialized.headers };
      return unserialized[part] === null
        ? null
        : bytesOrPlaceholder(serde.serialize(unserialized[part], to), unserialized[part]);
    };
    this.#loopback.pipe(name, {
      ...unserialized,
      key: serialize("key"),
      value: serialize("value"),
    });
  }

  /** Processes each record through the topology, in order. */
  pipeRecordList(records: Iterable<TestRecord<K, V>>): void {
    for (const record of records) this.pipeRecord(record);
  }

  /** Processes each key-value pair through the topology, in order. */
  pipeKeyValueList(pairs: readonly (readonly [K | null, V | null])[], options?: TestTimes): void {
    const { startMs = this.#timeMs, advanceMs = 0 } = options ?? {};
    this.pipeRecordList(
      pairs.map(([key, value], index) => ({
        key,
        value,
        timestamp: options && startMs + index * advanceMs,
      })),
    );
  }

  /** Processes each value with a null key, in order. */
  pipeValueList(values: readonly (V | null)[], options?: TestTimes): void {
    this.pipeKeyValueList(
      values.map((value) => [null, value]),
      options,
    );
  }

  /** Advances the timestamps of later records. Stream time advances with the next record. */
  advanceTime(ms: number): void {
    this.#timeMs += checkTimeStep(ms);
  }
}

/**
 * An output topic. Reading removes records. Reading one from an empty topic throws a RangeError.
 */
export class TestOutputTopic<K, V> {
  readonly #loopback: Loopback;
  readonly #topic: Topic;

  constructor(loopback: Loopback, topic: Topic) {
    this.#loopback = loopback;
    this.#topic = topic;
  }

  /** Removes and returns the oldest record. Throws if the topic is empty. */
  readRecord(): ProcessorRecord<K | null, V | null> {
    const record = this.#queue.shift();
    if (record === undefined)
      throw new RangeError(`Topic ${this.#topic.name} is empty, expected a record.`);
    return this.#deserialize(record);
  }

  /** Like `readRecord`, but returns only the key and value. */
  readKeyValue(): [K | null, V | null] {
    const { key, value } = this.readRecord();
    return [key, value];
  }

  /** Like `readRecord`, but returns only the value. */
  readValue(): V | null {
    return this.readRecord().value;
  }

  /** Removes and returns all unread records. */
  readRecordsToList(): ProcessorRecord<K | null, V | null>[] {
    return this.#queue.splice(0).map((record) => this.#deserialize(record));
  }

  /** Removes all unread records, and returns their keys and values. */
  readKeyValuesToList(): [K | null, V | null][] {
    return this.readRecordsToList().map(({ key, value }) => [key, value]);
  }

  /** Removes all unread records, and returns their values. */
  readValuesToList(): (V | null)[] {
    return this.readRecordsToList().map(({ value }) => value);
  }

  /** Returns the last value of each key. Keys are compared by their serialized bytes. */
  readKeyValuesToMap(): Map<K | null, V | null> {
    const records = this.#queue.splice(0);
    const lastByKey = new Map(
      records.map((record) => [identityOf(record.key), this.#deserialize(record)]),
    );
    return new Map(Array.from(lastByKey.values(), ({ key, value }) => [key, value]));
  }

  /** Returns the number of unread records. */
  getQueueSize(): number {
    return this.#queue.length;
  }

  /** Returns whether all records have been read. */
  isEmpty(): boolean {
    return this.#queue.length === 0;
  }

  get #queue(): DriverRecord[] {
    return this.#loopback.recordsOf(this.#topic.name);
  }

  #deserialize(record: DriverRecord): ProcessorRecord<K | null, V | null> {
    const { timestamp, headers } = record;
    const { key, value } = this.#loopback.decode(this.#topic, record);
    return { key: key as K | null, value: value as V | null, timestamp, headers };
  }
}

/** Validates that a time step is not negative. */
export function checkTimeStep(ms: number): number {
  if (ms >= 0) return ms;
  throw new RangeError(`Time cannot advance by ${ms} ms, expected 0 or more.`);
}
