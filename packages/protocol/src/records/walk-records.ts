import { BATCH_HEADER_BYTES, NO_TIMESTAMP } from "./batch-header.ts";
import type { RecordBatch } from "./record-batch.ts";
import { RecordCursor } from "./record-cursor.ts";

/** No varint of three bytes is further from 0. */
const SHORT_VARINT_LIMIT = 1_048_576;

/** What a walk over the record lengths of an uncompressed batch found. */
export interface RecordWalk {
  /** What is wrong with the records; undefined when nothing is. */
  readonly fault: string | undefined;
  /** The smallest and largest timestamp, records without one left out; -1 when none has one. */
  readonly minTimestamp: number;
  readonly maxTimestamp: number;
  readonly hasNullKey: boolean;
}

/**
 * Walks the records of a batch without building anything: their count, lengths, header counts, and
 * that their offsets follow each other. `records` are the batch's own, or what they decompressed
 * to.
 *
 * Kafka takes an uncompressed batch whose offset deltas are not 0, 1, 2 ... and refuses a
 * compressed one. We refuse both: such a batch would give one offset to two records.
 */
export function walkRecords(batch: RecordBatch, records?: Uint8Array): RecordWalk {
  const plain =
    records === undefined
      ? walkPlainRecords(batch, batch.bytes, batch.position + BATCH_HEADER_BYTES, batch.endPosition)
      : walkPlainRecords(batch, records, 0, records.length);
  return plain ?? walkAnyRecords(batch, records ?? batch.recordsBytes);
}

type BatchHead = Pick<RecordBatch, "count" | "baseTimestamp">;

/**
 * The walk over the usual batch, without a cursor: no headers, no fault, no negative timestamp and
 * no number beyond three bytes. undefined for any other.
 */
export function walkPlainRecords(
  { count, baseTimestamp }: BatchHead,
  bytes: Uint8Array,
  from: number,
  to: number,
): RecordWalk | undefined {
  let minDelta = SHORT_VARINT_LIMIT;
  let maxDelta = -SHORT_VARINT_LIMIT;
  // Negative once a key was null.
  let keyLengths = 0;
  let at = from;
  for (let index = 0; index < count; index += 1) {
    const length = shortVarint(bytes, at);
    at += sizeOf(length);
    const end = at + valueOf(length);
    // One byte of attributes comes first.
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

/** A varint of up to three bytes as `zigzag << 2 | size`; negative when it is longer or cut off. */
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

/** The walk over any batch, which also names what is wrong with it. */
export function walkAnyRecords(batch: BatchHead, bytes: Uint8Array): RecordWalk {
  const cursor = new RecordCursor(bytes);
  const count = batch.count;
  const baseTimestamp = batch.baseTimestamp;
  let minTimestamp = Number.POSITIVE_INFINITY;
  let maxTimestamp = Number.NEGATIVE_INFINITY;
  let hasNullKey = false;
  for (let index = 0; index < count; index += 1) {
    if (!cursor.next())
      return fault(`record ${index} of ${count}: ${cursor.fault ?? "is missing"}`);
    if (cursor.offsetDelta !== index) {
      return fault(`record ${index} of ${count}: offset delta is ${cursor.offsetDelta}`);
    }
    if (cursor.keyLength < 0) hasNullKey = true;
    const timestamp = baseTimestamp + cursor.timestampDelta;
    if (timestamp === NO_TIMESTAMP) continue;
    if (timestamp < minTimestamp) minTimestamp = timestamp;
    if (timestamp > maxTimestamp) maxTimestamp = timestamp;
  }
  if (!cursor.isAtEnd) return fault(`bytes are left after its ${count} records`);
  if (maxTimestamp < minTimestamp) minTimestamp = maxTimestamp = NO_TIMESTAMP;
  return { fault: undefined, minTimestamp, maxTimestamp, hasNullKey };
}

function fault(text: string): RecordWalk {
  return { fault: text, minTimestamp: NO_TIMESTAMP, maxTimestamp: NO_TIMESTAMP, hasNullKey: false };
}
