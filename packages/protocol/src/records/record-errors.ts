/**
 * Record validation that depends on the topic's configuration, with Kafka's error messages. One
 * invalid record fails the whole batch. The response lists the invalid records (KIP-467).
 */
import { BATCH_HEADER_BYTES, NO_TIMESTAMP } from "./batch-header.ts";
import type { RecordBatch, TimestampType } from "./record-batch.ts";
import { RecordCursor } from "./record-cursor.ts";

/** The topic settings that each record is validated against. */
export interface RecordRules {
  /** The partition as it appears in Kafka's error messages, such as `orders-3`. */
  readonly topicPartition: string;
  /** `message.timestamp.type`. */
  readonly timestampType: TimestampType;
  readonly nowMs: number;
  /**
   * `message.timestamp.before.max.ms`. Kafka's default of 2^63 - 1 is clamped and means no limit.
   */
  readonly beforeMaxMs: number;
  /** `message.timestamp.after.max.ms`. */
  readonly afterMaxMs: number;
  /** Whether `cleanup.policy` includes `compact`. */
  readonly requiresKeys: boolean;
}

/** One rejected record. */
export interface RecordError {
  readonly batchIndex: number;
  readonly message: string;
}

/** The error response for a batch with invalid records. */
export interface RecordErrors {
  readonly error: "INVALID_TIMESTAMP" | "INVALID_RECORD";
  readonly message: string;
  readonly recordErrors: readonly RecordError[];
}

/** Maximum record errors in a response. Kafka lists all of them, which can be 100,000. */
const RECORD_ERRORS_MAX = 1000;
const ERRORS_IN_MESSAGE = 3;
const LONG_MAX_VALUE = 9_223_372_036_854_775_807n;

/**
 * Returns the invalid records, or undefined if there are none. For a compressed batch, pass the
 * decompressed `records`. Without them, only the header's timestamps are validated.
 */
export function findRecordErrors(
  batch: RecordBatch,
  rules: RecordRules,
  records?: Uint8Array,
): RecordErrors | undefined {
  if (records === undefined && batch.compressionCodec !== 0) return findHeaderErrors(batch, rules);

  const cursor =
    records === undefined
      ? new RecordCursor(batch.bytes, batch.position + BATCH_HEADER_BYTES, batch.endPosition)
      : new RecordCursor(records);
  const recordErrors: RecordError[] = [];
  let hasBadTimestamp = false;
  for (
    let batchIndex = 0;
    cursor.next() && recordErrors.length < RECORD_ERRORS_MAX;
    batchIndex += 1
  ) {
    if (rules.requiresKeys && cursor.keyLength < 0) {
      const location = `in topic partition ${rules.topicPartition}`;
      const message = `Compacted topic cannot accept message without key ${location}`;
      recordErrors.push({ batchIndex, message });
      continue;
    }

    const message = timestampError(batch, cursor, rules);
    if (message === undefined) continue;
    hasBadTimestamp = true;
    recordErrors.push({ batchIndex, message });
  }

  if (recordErrors.length === 0) return undefined;
  return hasBadTimestamp
    ? invalidTimestampErrors(recordErrors)
    : { error: "INVALID_RECORD", message: missingKeysMessage(recordErrors), recordErrors };
}

/** Validates the header's timestamps. Reports all records, because the invalid ones are unknown. */
function findHeaderErrors(batch: RecordBatch, rules: RecordRules): RecordErrors | undefined {
  const { baseTimestamp, maxTimestamp, timestampType } = batch;
  const timestamps =
    timestampType === "LogAppendTime" ? [maxTimestamp] : [baseTimestamp, maxTimestamp];
  const errorMessageAt = (offset: number): string | undefined => {
    const record = `with offset ${offset}`;
    for (const timestamp of timestamps) {
      const text = timestampErrorText(batch, { timestamp, offset, record }, rules);
      if (text !== undefined) return text;
    }
    return undefined;
  };
  const recordErrors: RecordError[] = [];
  for (let index = 0; index < Math.min(batch.count, RECORD_ERRORS_MAX); index += 1) {
    const message = errorMessageAt(index);
    if (message === undefined) return undefined;
    recordErrors.push({ batchIndex: index, message });
  }
  return invalidTimestampErrors(recordErrors);
}

function invalidTimestampErrors(recordErrors: readonly RecordError[]): RecordErrors {
  return {
    error: "INVALID_TIMESTAMP",
    message: "One or more records have been rejected due to invalid timestamp",
    recordErrors,
  };
}

function timestampError(
  batch: RecordBatch,
  cursor: RecordCursor,
  rules: RecordRules,
): string | undefined {
  const hasAppendTime = batch.timestampType === "LogAppendTime";
  const timestamp = hasAppendTime
    ? batch.maxTimestamp
    : batch.baseTimestamp + cursor.timestampDelta;
  const offset = cursor.offsetDelta;
  return timestampErrorText(
    batch,
    { timestamp, offset, record: describe(cursor, timestamp) },
    rules,
  );
}

/** Returns the error message for a timestamp. Like Kafka, checks the range before the type. */
function timestampErrorText(
  batch: RecordBatch,
  details: { readonly timestamp: number; readonly offset: number; readonly record: string },
  rules: RecordRules,
): string | undefined {
  const { timestamp, offset, record } = details;
  if (rules.timestampType === "LogAppendTime" || timestamp === NO_TIMESTAMP) {
    if (batch.timestampType === "CreateTime") return undefined;
    return (
      `Invalid timestamp type in message ${record}. ` +
      "Producer should not set timestamp type to LogAppendTime."
    );
  }

  const { nowMs, beforeMaxMs, afterMaxMs } = rules;
  if (nowMs - timestamp <= beforeMaxMs && timestamp - nowMs <= afterMaxMs) return undefined;

  const range = `[${boundary(nowMs, beforeMaxMs, -1n)}, ${boundary(nowMs, afterMaxMs, 1n)}]`;
  return (
    `Timestamp ${timestamp} of message with offset ${offset} is out of range. ` +
    `The timestamp should be within ${range}`
  );
}

/** Computes a bound with 64-bit overflow, like Kafka. BigInt is fast enough for an error path. */
function boundary(nowMs: number, limitMs: number, sign: bigint): string {
  const limit = limitMs >= Number.MAX_SAFE_INTEGER ? LONG_MAX_VALUE : BigInt(limitMs);
  return `${BigInt.asIntN(64, BigInt(nowMs) + sign * limit)}`;
}

/** Formats a record like Java's `DefaultRecord.toString`. */
function describe(cursor: RecordCursor, timestamp: number): string {
  const { offsetDelta, keyLength, valueLength } = cursor;
  const key = `key=${Math.max(keyLength, 0)} bytes`;
  const value = `value=${Math.max(valueLength, 0)} bytes`;
  return `DefaultRecord(offset=${offsetDelta}, timestamp=${timestamp}, ${key}, ${value})`;
}

function missingKeysMessage(recordErrors: readonly RecordError[]): string {
  const first = recordErrors
    .slice(0, ERRORS_IN_MESSAGE)
    .map(
      ({ batchIndex, message }) => `RecordError(batchIndex=${batchIndex}, message='${message}')`,
    );
  return (
    `One or more records have been rejected due to ${recordErrors.length} record errors in total, ` +
    `and only showing the first three errors at most: [${first.join(", ")}]`
  );
}
