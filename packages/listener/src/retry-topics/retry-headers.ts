import type { RawRecord, Failure } from "../delivery/delivery.ts";
import { ATTEMPTS_MAX } from "./topic-chain.ts";

// What a copy in a retry topic or among dead letters says about its record: Spring's headers, byte
// for byte, and one of ours.
//
//   kafka_original-topic, -partition (int32), -offset (int64), -timestamp (int64), -timestamp-type,
//   kafka_dlt-original-consumer-group   where the first try was; written once
//   kafka_exception-fqcn, -cause-fqcn, -message, -stacktrace   of the last failure
//   retry_topic-original-timestamp      when the record was first written; one more at each hop,
//   retry_topic-attempts (int32)        the number of the try to come        the last one counts
//   retry_topic-backoff-timestamp       not to be tried before
//   naru_group                          topic and group, with a space between
//
// int32 and int64 are big-endian. The timestamps of retry_topic are Java's BigInteger: as few bytes
// as hold the number and its sign. Anybody can write headers: whoever reads them bounds them.

const EXCEPTION_NAME = "kafka_exception-fqcn";
const EXCEPTION_CAUSE_NAME = "kafka_exception-cause-fqcn";
const EXCEPTION_MESSAGE = "kafka_exception-message";
const EXCEPTION_STACK_TRACE = "kafka_exception-stacktrace";
const ORIGINAL_TOPIC = "kafka_original-topic";
/** Spring's constant for it has no `dlt-` in its name, but the header has. */
const ORIGINAL_GROUP = "kafka_dlt-original-consumer-group";
const ORIGINAL_TIMESTAMP = "retry_topic-original-timestamp";
const ATTEMPTS = "retry_topic-attempts";
const BACKOFF_TIMESTAMP = "retry_topic-backoff-timestamp";
const NARU_GROUP = "naru_group";

export type Header = readonly [name: string, value: Buffer | null];

/** What is written about a record on its way to another topic. */
export interface Hop {
  readonly groupId: string;
  /** Where the copy goes. */
  readonly topic: string;
  /** The number of the try to come. */
  readonly attempt: number;
  readonly failure: Failure;
  /** When that try may be, in milliseconds since 1970. */
  readonly dueMs: number;
  /** The record was tried where it was written first: what another chain has left is dropped. */
  readonly isFirst: boolean;
}

export function headersOfCopy(record: RawRecord, hop: Hop): Header[] {
  const kept = [...record.headers].filter(([name]) =>
    hop.isFirst ? !isOfChain(name) : !isRewritten(name),
  );
  const { name, message, stack = "" } = hop.failure;
  return [
    ...kept,
    // Spring has the name of its own wrapper first, and the real one second.
    text(EXCEPTION_NAME, name),
    text(EXCEPTION_CAUSE_NAME, name),
    text(EXCEPTION_MESSAGE, message),
    text(EXCEPTION_STACK_TRACE, stack),
    ...(record.headers.get(ORIGINAL_TOPIC) && !hop.isFirst ? [] : originOf(record, hop.groupId)),
    ...nextTry({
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

/** What a retry topic needs to know of the try to come. */
export function nextTry(next: {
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

/** The number of the try to come; 1 where nobody says it, or not believably. */
export function attemptOf({ headers }: RawRecord): number {
  const bytes = headers.get(ATTEMPTS);
  const attempt = bytes?.length === 4 ? bytes.readInt32BE() : bytes?.length === 1 ? bytes[0]! : 1;
  return attempt >= 1 && attempt <= ATTEMPTS_MAX ? attempt : 1;
}

/** When the record was first written, before all copies. */
export function firstWrittenMs(record: RawRecord): number {
  return readBigInteger(record.headers.get(ORIGINAL_TIMESTAMP)) ?? record.timestamp;
}

/** When it may be tried again; undefined where nobody says it. */
export function dueMsOf({ headers }: RawRecord): number | undefined {
  return readBigInteger(headers.get(BACKOFF_TIMESTAMP));
}

/**
 * Whether a copy was made for another group that listens to the same source, and so shares its
 * retry topics. Spring hands the header on as it is: it names an earlier topic then, and says
 * nothing.
 */
export function isForOtherGroup({ topic, headers }: RawRecord, groupId: string): boolean {
  const value = headers.get(NARU_GROUP)?.toString();
  return value?.startsWith(`${topic} `) === true && value.slice(topic.length + 1) !== groupId;
}

export function groupHeader(topic: string, groupId: string): Header {
  return text(NARU_GROUP, `${topic} ${groupId}`);
}

function originOf(record: RawRecord, groupId: string): Header[] {
  const { topic, partition, offset, timestamp, timestampType } = record;
  return [
    text(ORIGINAL_TOPIC, topic),
    ["kafka_original-partition", int32(partition)],
    ["kafka_original-offset", int64(offset)],
    ["kafka_original-timestamp", int64(timestamp)],
    text("kafka_original-timestamp-type", timestampType),
    text(ORIGINAL_GROUP, groupId),
  ];
}

function isRewritten(name: string): boolean {
  return name.startsWith("kafka_exception-") || name === NARU_GROUP;
}

function isOfChain(name: string): boolean {
  return (
    isRewritten(name) ||
    name.startsWith("kafka_original-") ||
    name.startsWith("retry_topic-") ||
    name === ORIGINAL_GROUP
  );
}

function text(name: string, value: string): Header {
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
