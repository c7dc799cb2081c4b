/**
 * The header of a version 2 (magic 2) record batch, the only format that Naru supports.
 *
 *    0            8        12           16 17       21
 *    ┌────────────┬────────┬────────────┬──┬────────┬─ ─ ─
 *    │ baseOffset │ length │ leaderEpoch│m │ crc32c │ covered by the CRC ...
 *    └────────────┴────────┴────────────┴──┴────────┴─ ─ ─
 *   21    23               27              35             43           51     53          57    61
 *    ┌─────┬────────────────┬───────────────┬──────────────┬────────────┬──────┬───────────┬──────┐
 *    │attr │ lastOffsetDelta│ baseTimestamp │ maxTimestamp │ producerId │epoch │baseSeq.   │count │
 *    └─────┴────────────────┴───────────────┴──────────────┴────────────┴──────┴───────────┴──────┘
 *   61  the records ...
 *
 *   attributes: 15 ... 7 unused │ 6 delete horizon │ 5 control │ 4 transactional
 *               3 log append time │ 2-0 codec
 *
 * Invariants of a whole batch:
 *   - size = 12 + length, and length >= 49
 *   - crc = crc32c(bytes 21 to the end)
 *   - lastOffset = baseOffset + lastOffsetDelta
 *   - count = lastOffsetDelta + 1 as produced. After compaction, count may be lower, even 0
 *   - with the delete horizon bit, baseTimestamp is the horizon instead of a record's timestamp
 *
 * The CRC does not cover the base offset, length, leader epoch and magic. The broker sets the base
 * offset and leader epoch in place. These accessors never validate or throw. They clamp 64-bit
 * values to the safe integer range (`big-endian.ts`).
 */
import { crc32c } from "../crc32c.ts";
import { int16At, int32At, int64At, isSafeInt64At, uint32At } from "./big-endian.ts";

/** Byte position of the base offset (int64) in a record batch. */
export const BASE_OFFSET_AT = 0;
/** Byte position of the length (int32), which counts the bytes after it. */
export const LENGTH_AT = 8;
/** Byte position of the partition leader epoch (int32). */
export const PARTITION_LEADER_EPOCH_AT = 12;
/** Byte position of the format version (int8). */
export const MAGIC_AT = 16;
/** Byte position of the CRC-32C (uint32), which covers the bytes after it. */
export const CRC_AT = 17;
/** Byte position of the attributes (int16). */
export const ATTRIBUTES_AT = 21;
/** Byte position of the last offset delta (int32). */
export const LAST_OFFSET_DELTA_AT = 23;
/** Byte position of the base timestamp (int64). */
export const BASE_TIMESTAMP_AT = 27;
/** Byte position of the maximum timestamp (int64). */
export const MAX_TIMESTAMP_AT = 35;
/** Byte position of the producer id (int64). */
export const PRODUCER_ID_AT = 43;
/** Byte position of the producer epoch (int16). */
export const PRODUCER_EPOCH_AT = 51;
/** Byte position of the base sequence number (int32). */
export const BASE_SEQUENCE_AT = 53;
/** Byte position of the record count (int32). */
export const RECORD_COUNT_AT = 57;

/** The size of the header, which is also the minimum batch size. */
export const BATCH_HEADER_BYTES = 61;
/** The size of the base offset and length fields, which the length excludes. */
export const LOG_OVERHEAD_BYTES = 12;
/** The number of bytes needed to read a batch's magic. */
export const HEADER_UP_TO_MAGIC_BYTES = 17;
/** The batch version that Naru reads and writes. */
export const MAGIC_V2 = 2;

/** The attribute bits that hold the compression codec. */
export const COMPRESSION_CODEC_MASK = 0x07;
/** The attribute bit that is set if the broker assigned the timestamps. */
export const LOG_APPEND_TIME_BIT = 0x08;
/** The attribute bit that is set if the batch belongs to a transaction. */
export const TRANSACTIONAL_BIT = 0x10;
/** The attribute bit that is set if the batch holds control records. */
export const CONTROL_BIT = 0x20;
/** The attribute bit that is set if the base timestamp is a delete horizon (KIP-534). */
export const DELETE_HORIZON_BIT = 0x40;

/** An absent producer id, epoch, sequence number, timestamp or leader epoch is -1. */
export const NO_PRODUCER_ID = -1;
/** The producer epoch of a batch that has no producer id. */
export const NO_PRODUCER_EPOCH = -1;
/** The base sequence number of a batch that is not idempotent. */
export const NO_SEQUENCE = -1;
/** Stands for a missing timestamp. */
export const NO_TIMESTAMP = -1;
/** The leader epoch of a batch that no leader has appended yet. */
export const NO_PARTITION_LEADER_EPOCH = -1;

/** Returns the offset of the first record, even if compaction has removed that record. */
export function batchBaseOffset(bytes: Uint8Array, position: number): number {
  return int64At(bytes, position + BASE_OFFSET_AT);
}

/** Returns the offset of the last record, even if compaction has removed that record. */
export function batchLastOffset(bytes: Uint8Array, position: number): number {
  return batchBaseOffset(bytes, position) + int32At(bytes, position + LAST_OFFSET_DELTA_AT);
}

/** Returns the total size of the batch, including the 12-byte log overhead. Reads only 12 bytes. */
export function batchLengthBytes(bytes: Uint8Array, position: number): number {
  return int32At(bytes, position + LENGTH_AT) + LOG_OVERHEAD_BYTES;
}

/** Returns the leader epoch in which the batch was appended. Producers send -1. */
export function batchPartitionLeaderEpoch(bytes: Uint8Array, position: number): number {
  return int32At(bytes, position + PARTITION_LEADER_EPOCH_AT);
}

/** Returns the batch's format version: 2, or 0 or 1 for messages from before Kafka 0.11. */
export function batchMagic(bytes: Uint8Array, position: number): number {
  return (bytes[position + MAGIC_AT]! << 24) >> 24;
}

/** Returns the codec, timestamp type, and transactional, control and delete horizon bits. */
export function batchAttributes(bytes: Uint8Array, position: number): number {
  return int16At(bytes, position + ATTRIBUTES_AT);
}

/** Returns the largest record timestamp, or the append time with LogAppendTime. */
export function batchMaxTimestamp(bytes: Uint8Array, position: number): number {
  return int64At(bytes, position + MAX_TIMESTAMP_AT);
}

/** Returns the record count from the header. */
export function batchRecordCount(bytes: Uint8Array, position: number): number {
  return int32At(bytes, position + RECORD_COUNT_AT);
}

/** Returns the CRC-32C that is stored in the header. */
export function batchCrc(bytes: Uint8Array, position: number): number {
  return uint32At(bytes, position + CRC_AT);
}

/** Computes the batch's CRC-32C. The whole batch must be present. */
export function computeBatchCrc(bytes: Uint8Array, position: number): number {
  const end = position + batchLengthBytes(bytes, position);
  return crc32c(bytes.subarray(position + ATTRIBUTES_AT, end));
}

/** Returns whether the base offset, timestamps and producer id are all safe integers. */
export function batchNumbersAreSafe(bytes: Uint8Array, position: number): boolean {
  return (
    isSafeInt64At(bytes, position + BASE_OFFSET_AT) &&
    isSafeInt64At(bytes, position + BASE_TIMESTAMP_AT) &&
    isSafeInt64At(bytes, position + MAX_TIMESTAMP_AT) &&
    isSafeInt64At(bytes, position + PRODUCER_ID_AT)
  );
}
