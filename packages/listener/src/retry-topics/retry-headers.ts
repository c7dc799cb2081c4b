import type { RawRecord, Failure } from "../delivery/delivery.ts";
import { ATTEMPTS_MAX } from "./topic-chain.ts";

// The headers of a record in a retry or dead-letter topic. They match Spring's byte for byte,
// except for `naru_group`, which Naru adds.
//
//   kafka_original-topic, -partition (int32), -offset (int64), -timestamp (int64), -timestamp-type,
//   kafka_dlt-original-consumer-group   location of the first attempt, written once
//   kafka_exception-fqcn, -cause-fqcn, -message, -stacktrace   the last failure
//   retry_topic-original-timestamp      when the record was first produced
//   retry_topic-attempts (int32)        number of the next attempt
//   retry_topic-backoff-timestamp       earliest time of the next attempt
//   naru_group                          topic and group, separated by a space
//
// The retry_topic headers are appended at each hop, and the last value applies. int32 and int64 are
// big-endian. The retry_topic timestamps are Java BigIntegers: minimal two's complement bytes. Any
// producer can write headers, so readers must validate them.

const EXCEPTION_NAME = "kafka_exception-fqcn";
const EXCEPTION_CAUSE_NAME = "kafka_exception-cause-fqcn";
const EXCEPTION_MESSAGE = "kafka_exception-message";
const EXCEPTION_STACK_TRACE = "kafka_exception-stacktrace";
const ORIGINAL_TOPIC = "kafka_original-topic";
/** The header name contains `dlt-`, although the name of Spring's constant does not. */
const ORIGINAL_GROUP = "kafka_dlt-original-consumer-group";
const ORIGINAL_TIMESTAMP = "retry_topic-original-timestamp";
const ATTEMPTS = "retry_topic-attempts";
const BACKOFF_TIMESTAMP = "retry_topic-backoff-timestamp";
const NARU_GROUP = "naru_group";

export type Header = readonly [name: string, value: Buffer | null];

/** The details of forwarding a record to the next topic. */
export interface Hop {
  /** Empty for a listener without a group. */
  readonly groupId: string;
  /** The destination topic. */
  readonly topic: string;
  /** The number of the next attempt. */
  readonly attempt: number;
  readonly failure: Failure;
  /** The earliest time of the next attempt, in ms since the epoch. */
  readonly dueMs: number;
  /** Whether the record failed in the source topic. Headers from another chain are then dropped. */
  readonly isFirst: boolean;
}

export function headersOfCopy(record: RawRecord, hop: Hop): Header[] {
  const kept = [...record.headers].filter(([name]) =>
    hop.isFirst ? !isRetryChainHeader(name) : !isRewritten(name),
  );
  const { name, message, stack = "" } = hop.failure;

  return [
    ...kept,
    // Spring writes its wrapper exception here and the cause in the next header. Naru has no
    // wrapper.
    textHeader(EXCEPTION_NAME, name),
    textHeader(EXCEPTION_CAUSE_NAME, name),
    textHeader(EXCEPTION_MESSAGE, message),
    textHeader(EXCEPTION_STACK_TRACE, stack),
    ...(record.headers.get(ORIGINAL_TOPIC) && !hop.isFirst
      ? []
      : originHeadersOf(record, hop.groupId)),
    ...nextAttemptHeaders({
      firstWrittenMs: hop.isFirst ? record.timestamp : firstWrittenMs(record),
      attempt: hop.attempt,
      dueMs: hop.dueMs,
    }),
    groupHeader(hop.topic, hop.groupId),
  ];
}

/** Drops the stack trace, and the headers of earlier attempts, which grow with each hop. */
export function withoutHistory(headers: readonly Header[]): Header[] {
  const lastIndexes = new Map(headers.map(([name], index) => [name, index]));
  return headers.filter(([name], index) =>
    name.startsWith("retry_topic-")
      ? lastIndexes.get(name) === index
      : name !== EXCEPTION_STACK_TRACE,
  );
}

export function withoutMessage(headers: readonly Header[]): Header[] {
  return headers.filter(([name]) => name !== EXCEPTION_MESSAGE);
}

/** Returns the retry_topic headers that describe the next attempt. */
export function nextAttemptHeaders(next: {
  readonly firstWrittenMs: number;
  readonly attempt: number;
  readonly dueMs: number;
}): Header[] {
  return [
    [ORIGINAL_TIMESTAMP, bigInteger(next.firstWrittenMs)],
    [ATTEMPTS, int32(next.attempt)],
    [BACKOFF_TIMESTAMP, bigInteger(next.dueMs)],
  ];
}

/** Returns the number of the next attempt, or 1 if the header is missing or invalid. */
export function attemptOf({ headers }: RawRecord): number {
  const bytes = headers.get(ATTEMPTS);
  const attempt = bytes?.length === 4 ? bytes.readInt32BE() : bytes?.length === 1 ? bytes[0]! : 1;
  return attempt >= 1 && attempt <= ATTEMPTS_MAX ? attempt : 1;
}

/** Returns the timestamp of the original record. */
export function firstWrittenMs(record: RawRecord): number {
  return readBigInteger(record.headers.get(ORIGINAL_TIMESTAMP)) ?? record.timestamp;
}

/** Returns the earliest time of the next attempt, or undefined if the header is missing. */
export function dueMsOf({ headers }: RawRecord): number | undefined {
  return readBigInteger(headers.get(BACKOFF_TIMESTAMP));
}

/**
 * Returns whether the record was forwarded for another group that consumes the same source and so
 * shares its retry topics. Spring forwards the header unchanged, so a header that names a different
 * topic is ignored.
 */
export function isForOtherGroup({ topic, headers }: RawRecord, groupId: string): boolean {
  const value = headers.get(NARU_GROUP)?.toString();
  return value?.startsWith(`${topic} `) === true && value.slice(topic.length + 1) !== groupId;
}

export function groupHeader(topic: string, groupId: string): Header {
  return textHeader(NARU_GROUP, `${topic} ${groupId}`);
}

function originHeadersOf(record: RawRecord, groupId: string): Header[] {
  const { topic, partition, offset, timestamp, timestampType } = record;
  return [
    textHeader(ORIGINAL_TOPIC, topic),
    ["kafka_original-partition", int32(partition)],
    ["kafka_original-offset", int64(offset)],
    ["kafka_original-timestamp", int64(timestamp)],
    textHeader("kafka_original-timestamp-type", timestampType),
    ...(groupId === "" ? [] : [textHeader(ORIGINAL_GROUP, groupId)]),
  ];
}

function isRewritten(name: string): boolean {
  return name.startsWith("kafka_exception-") || name === NARU_GROUP;
}

function isRetryChainHeader(name: string): boolean {
  return (
    isRewritten(name) ||
    name.startsWith("kafka_original-") ||
    name.startsWith("retry_topic-") ||
    name === ORIGINAL_GROUP
  );
}

function textHeader(name: string, value: string): Header {
  return [name, Buffer.from(value)];
}

function int32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(value);
  return bytes;
}

function int64(value: number): Buffer {
  const bytes = Buffer.alloc(8);
  bytes.writeBigInt64BE(BigInt(value));
  return bytes;
}

function bigInteger(value: number): Buffer {
  const bytes = int64(value);
  const sign = value < 0 ? 0xff : 0;
  let from = 0;
  while (from < 7 && bytes[from] === sign && (bytes[from + 1]! & 0x80) === (sign & 0x80)) from += 1;
  return bytes.subarray(from);
}

function readBigInteger(bytes: Buffer | null | undefined): number | undefined {
  if (!bytes || bytes.length === 0 || bytes.length > 8) return undefined;
  const sign = bytes[0]! & 0x80 ? 0xff : 0;
  const value = Buffer.concat([Buffer.alloc(8 - bytes.length, sign), bytes]).readBigInt64BE();
  return Number.isSafeInteger(Number(value)) ? Number(value) : undefined;
}
