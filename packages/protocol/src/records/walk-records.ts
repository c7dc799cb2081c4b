import { BATCH_HEADER_BYTES, NO_TIMESTAMP } from "./batch-header.ts";
import type { RecordBatch } from "./record-batch.ts";
import { RecordCursor } from "./record-cursor.ts";

/** The maximum absolute value of a three-byte varint. */
const SHORT_VARINT_LIMIT = 1_048_576;

/** The result of scanning the records of an uncompressed batch. */
export interface RecordWalk {
  /** The validation error, or undefined if the records are valid. */
  readonly fault: string | undefined;
  /** The range of timestamps, ignoring records without one. Both are -1 if no record has one. */
  readonly minTimestamp: number;
  readonly maxTimestamp: number;
  readonly hasNullKey: boolean;
}

/**
 * Validates the record count, lengths, header counts and consecutive offsets of a batch, without
 * allocating per record. For a compressed batch, pass the decompressed `records`.
 *
 * If the offset deltas are not 0, 1, 2 and so on, Kafka accepts an uncompressed batch and rejects a
 * compressed one. Naru rejects both, because such a batch could give two records the same offset.
 */
export function walkRecords(batch: RecordBatch, records?: Uint8Array): RecordWalk {
  const fastResult =
    records === undefined
      ? walkRecordsFast(batch, batch.bytes, batch.position + BATCH_HEADER_BYTES, batch.endPosition)
      : walkRecordsFast(batch, records, 0, records.length);
  return fastResult ?? walkRecordsGeneral(batch, records ?? batch.recordsBytes);
}

type BatchHead = Pick<RecordBatch, "count" | "baseTimestamp">;

/**
 * The fast path for a typical batch: valid, with no headers, no negative timestamps and no varint
 * longer than three bytes. Returns undefined for any other batch.
 */
export function walkRecordsFast(
  { count, baseTimestamp }: BatchHead,
  bytes: Uint8Array,
  from: number,
  to: number,
): RecordWalk | undefined {
  let minDelta = SHORT_VARINT_LIMIT;
  let maxDelta = -SHORT_VARINT_LIMIT;
  // The OR of all key lengths, which is negative if any key is null.
  let keyLengths = 0;
  let at = from;

  for (let index = 0; index < count; index += 1) {
    const length = shortVarint(bytes, at);
    at += sizeOf(length);
    const end = at + valueOf(length);
    // Skip the attributes byte.
    const timestampDelta = shortVarint(bytes, at + 1);
    at += 1 + sizeOf(timestampDelta);
    const offsetDelta = shortVarint(bytes, at);
    at += sizeOf(offsetDelta);
    const key = shortVarint(bytes, at);
    at += sizeOf(key) + Math.max(0, valueOf(key));
    const value = shortVarint(bytes, at);
    at += sizeOf(value) + Math.max(0, valueOf(value));
    const areShort = (length | timestampDelta | offsetDelta | key | value) >= 0;
    if (!areShort || valueOf(offsetDelta) !== index || at + 1 !== end || bytes[at] !== 0)
      return undefined;

    at = end;
    keyLengths |= valueOf(key);
    minDelta = Math.min(minDelta, valueOf(timestampDelta));
    maxDelta = Math.max(maxDelta, valueOf(timestampDelta));
  }

  const minTimestamp = baseTimestamp + minDelta;
  if (count <= 0 || at !== to || minTimestamp < 0) return undefined;
  return {
    fault: undefined,
    minTimestamp,
    maxTimestamp: baseTimestamp + maxDelta,
    hasNullKey: keyLengths < 0,
  };
}

/** Reads a varint of up to three bytes as `zigzag << 2 | size`. Negative if longer or truncated. */
function shortVarint(bytes: Uint8Array, at: number): number {
  const first = bytes[at]!;
  if (first < 0x80) return (first << 2) | 1;
  const second = bytes[at + 1]!;
  const low = ((first & 0x7f) << 2) | ((second & 0x7f) << 9);
  if (second < 0x80) return low | 2;
  const third = bytes[at + 2]!;
  return third < 0x80 ? low | (third << 16) | 3 : -1;
}

function sizeOf(varint: number): number {
  return varint & 3;
}

function valueOf(varint: number): number {
  return (varint >> 3) ^ -((varint >> 2) & 1);
}

/** The general path, which handles any batch and describes validation errors. */
export function walkRecordsGeneral(batch: BatchHead, bytes: Uint8Array): RecordWalk {
  const cursor = new RecordCursor(bytes);
  const count = batch.count;
  const baseTimestamp = batch.baseTimestamp;
  let minTimestamp = Number.POSITIVE_INFINITY;
  let maxTimestamp = Number.NEGATIVE_INFINITY;
  let hasNullKey = false;

  for (let index = 0; index < count; index += 1) {
    if (!cursor.next())
      return failedWalk(`record ${index} of ${count}: ${cursor.fault ?? "is missing"}`);
    if (cursor.offsetDelta !== index) {
      return failedWalk(`record ${index} of ${count}: offset delta is ${cursor.offsetDelta}`);
    }

    if (cursor.keyLength < 0) hasNullKey = true;
    const timestamp = baseTimestamp + cursor.timestampDelta;
    if (timestamp === NO_TIMESTAMP) continue;
    if (timestamp < minTimestamp) minTimestamp = timestamp;
    if (timestamp > maxTimestamp) maxTimestamp = timestamp;
  }

  if (!cursor.isAtEnd) return failedWalk(`bytes are left after its ${count} records`);
  if (maxTimestamp < minTimestamp) minTimestamp = maxTimestamp = NO_TIMESTAMP;
  return { fault: undefined, minTimestamp, maxTimestamp, hasNullKey };
}

function failedWalk(text: string): RecordWalk {
  return { fault: text, minTimestamp: NO_TIMESTAMP, maxTimestamp: NO_TIMESTAMP, hasNullKey: false };
}
