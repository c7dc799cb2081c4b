import type { TimestampType } from "@naru/protocol";
import type { OutOf, Topic } from "../serdes/topic.ts";
import type { RecordHeaders } from "./headers.ts";

/**
 * A consumed record. If a serde fails, reading `key` or `value` throws its error, so the loop can
 * catch it and continue. `{ ...record }` copies every readable field except `partition`.
 */
export interface ConsumerRecord<Name extends string = string, Key = Buffer, Value = Buffer> {
  readonly topic: Name;
  /** Not enumerable, so that a forwarded copy is partitioned by its key. */
  readonly partition: number;
  readonly offset: number;
  /** Milliseconds since the epoch. */
  readonly timestamp: number;
  /** Whether the timestamp is the producer's create time or the broker's log append time. */
  readonly timestampType: TimestampType;
  /** The epoch of the leader that appended it. */
  readonly leaderEpoch: number;
  readonly key: Key | null;
  /** null is a tombstone. */
  readonly value: Value | null;
  readonly headers: RecordHeaders;
  /** Size of the serialized key in bytes, or -1 if there is no key. */
  readonly serializedKeySize: number;
  /** Size of the serialized value in bytes, or -1 for a tombstone. */
  readonly serializedValueSize: number;
  /** The serialized key and value. Available even if deserialization fails. */
  readonly raw: { readonly key: Buffer | null; readonly value: Buffer | null };
}

/** The record type of a topic. For several topics, a union that `record.topic` narrows. */
export type RecordOf<T> =
  T extends Topic<infer Name, infer Key, infer Value>
    ? ConsumerRecord<Name, OutOf<Key>, OutOf<Value>>
    : ConsumerRecord<T & string>;
