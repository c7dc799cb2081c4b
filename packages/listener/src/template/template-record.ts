import type { ProducerRecord, Topic } from "@naru/client";
import { payloadOf, type PayloadOptions } from "./payload.ts";

/** The key type for a topic: the input of its key serde, or a string or bytes. */
export type KeyFor<T extends string | Topic> = ProducerRecord<T>["key"];

/**
 * The value type for a topic: the input of its value serde. For a topic name, a string, bytes or
 * JSON-serializable data. Null is a tombstone.
 */
export type ValueFor<T extends string | Topic> = T extends string
  ? string | number | boolean | object | null
  : ProducerRecord<T>["value"];

/** A producer record whose value can be JSON-serializable data if the topic is a name. */
export interface TemplateRecord<T extends string | Topic = string> extends Pick<
  ProducerRecord,
  "partition" | "headers" | "timestamp"
> {
  readonly topic: T;
  readonly key?: KeyFor<T>;
  readonly value: ValueFor<T>;
}

type AnyRecord = ProducerRecord<string | Topic>;

/** The first argument of `send`: a complete record, or a topic. */
export type RecordOrTopic = string | Topic | TemplateRecord<string | Topic>;

/** Builds a producer record from a record, or from a topic and [[partition,] key,] value. */
export function recordOf(
  recordOrTopic: RecordOrTopic,
  args: readonly unknown[],
  options: PayloadOptions,
): AnyRecord {
  if (isRecord(recordOrTopic, args)) {
    return clientRecord(recordOrTopic as TemplateRecord<string | Topic>, options);
  }
  const topic = recordOrTopic as string | Topic;
  const [value, key, partition] = args.toReversed() as [unknown, AnyRecord["key"], number?];
  return clientRecord({ topic, partition, key, value } as TemplateRecord<string | Topic>, options);
}

/** Returns whether the arguments are a complete record, which only send options can follow. */
export function isRecord(recordOrTopic: RecordOrTopic, args: readonly unknown[]): boolean {
  return (
    typeof recordOrTopic === "object" && (args.length === 0 || "topic" in Object(recordOrTopic))
  );
}

function clientRecord(record: TemplateRecord<string | Topic>, options: PayloadOptions): AnyRecord {
  const { topic, value } = record;
  // The producer's error for the `messages` of KafkaJS says what to write instead.
  if (value === undefined && "messages" in record) return record as AnyRecord;

  return typeof topic === "string"
    ? { ...record, value: payloadOf(topic, value, options) }
    : (record as AnyRecord);
}
