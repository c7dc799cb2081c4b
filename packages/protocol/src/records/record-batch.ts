import type { CompressionType } from "../compression/compression-type.ts";
import { compressionTypeOf } from "../compression/compression-type.ts";
import { batchFrameAt } from "./batch-frame.ts";
import * as header from "./batch-header.ts";
import {
  bigInt64At,
  int16At,
  int32At,
  int64At,
  isSafeInt64At,
  putInt16,
  putInt32,
  putInt64,
  putInt64Wide,
} from "./big-endian.ts";

/** The source of a record's timestamp: the producer, or the broker at append time. */
export type TimestampType = "CreateTime" | "LogAppendTime";

/**
 * A zero-copy view of a record batch, which decodes fields on access. The header must be complete.
 * See `batch-header.ts` for the layout and for what is not validated.
 */
export class RecordBatch {
  readonly bytes: Uint8Array;
  readonly position: number;

  constructor(bytes: Uint8Array, position: number) {
    this.bytes = bytes;
    this.position = position;
  }

  /** Returns a view of the batch at `position`. Use `batchFrameAt` to check that it is whole. */
  static at(bytes: Uint8Array, position = 0): RecordBatch {
    return new RecordBatch(bytes, position);
  }

  /** Offset of the first record. The setter leaves the CRC valid. */
  get baseOffset(): number {
    return header.batchBaseOffset(this.bytes, this.position);
  }

  set baseOffset(offset: number) {
    putInt64(this.bytes, this.position + header.BASE_OFFSET_AT, offset);
  }

  /** The total size of the batch, including the 12-byte log overhead. */
  get lengthBytes(): number {
    return header.batchLengthBytes(this.bytes, this.position);
  }

  /** The position at which the next batch starts. */
  get endPosition(): number {
    return this.position + this.lengthBytes;
  }

  /** The leader epoch of the append. The setter leaves the CRC valid. */
  get partitionLeaderEpoch(): number {
    return header.batchPartitionLeaderEpoch(this.bytes, this.position);
  }

  set partitionLeaderEpoch(epoch: number) {
    putInt32(this.bytes, this.position + header.PARTITION_LEADER_EPOCH_AT, epoch);
  }

  /** The version of the record format. */
  get magic(): number {
    return header.batchMagic(this.bytes, this.position);
  }

  /** The CRC-32C that is stored in the header. */
  get crc(): number {
    return header.batchCrc(this.bytes, this.position);
  }

  /** Computes the CRC-32C. The whole batch must be present. */
  computeCrc(): number {
    return header.computeBatchCrc(this.bytes, this.position);
  }

  /** Whether the stored CRC matches the computed one. */
  get crcIsValid(): boolean {
    return this.crc === this.computeCrc();
  }

  /** The raw attribute bits. */
  get attributes(): number {
    return header.batchAttributes(this.bytes, this.position);
  }

  /** The raw codec id, from 0 to 7. The ids 5 to 7 are unassigned. */
  get compressionCodec(): number {
    return this.attributes & header.COMPRESSION_CODEC_MASK;
  }

  /** The codec's name, or undefined for an unassigned id. */
  get compressionType(): CompressionType | undefined {
    return compressionTypeOf(this.compressionCodec);
  }

  /** Whether the producer or the broker assigned the timestamps. */
  get timestampType(): TimestampType {
    return (this.attributes & header.LOG_APPEND_TIME_BIT) === 0 ? "CreateTime" : "LogAppendTime";
  }

  /** Whether the batch belongs to a transaction. */
  get isTransactional(): boolean {
    return (this.attributes & header.TRANSACTIONAL_BIT) !== 0;
  }

  /** Whether the batch holds control records, such as a transaction marker. */
  get isControl(): boolean {
    return (this.attributes & header.CONTROL_BIT) !== 0;
  }

  /** Whether the log cleaner has stored a delete horizon in the base timestamp. */
  get hasDeleteHorizon(): boolean {
    return (this.attributes & header.DELETE_HORIZON_BIT) !== 0;
  }

  /** The last offset, relative to the base offset. */
  get lastOffsetDelta(): number {
    return int32At(this.bytes, this.position + header.LAST_OFFSET_DELTA_AT);
  }

  /** The last offset that the batch covers. Compaction may have removed that record. */
  get lastOffset(): number {
    return header.batchLastOffset(this.bytes, this.position);
  }

  /** The offset after the batch. */
  get nextOffset(): number {
    return this.lastOffset + 1;
  }

  /**
   * The base of the records' timestamp deltas: the first record's timestamp, or the delete horizon.
   */
  get baseTimestamp(): number {
    return int64At(this.bytes, this.position + header.BASE_TIMESTAMP_AT);
  }

  /** The largest timestamp in the batch. */
  get maxTimestamp(): number {
    return header.batchMaxTimestamp(this.bytes, this.position);
  }

  /**
   * When compaction may remove the batch's tombstones and markers (KIP-534). Undefined before the
   * batch is first compacted.
   */
  get deleteHorizonMs(): number | undefined {
    return this.hasDeleteHorizon ? this.baseTimestamp : undefined;
  }

  /** The producer id, or -1 if there is none. */
  get producerId(): number {
    return int64At(this.bytes, this.position + header.PRODUCER_ID_AT);
  }

  /** The producer id if it is beyond 2^53, where `producerId` is clamped. */
  get exactProducerId(): bigint | undefined {
    const at = this.position + header.PRODUCER_ID_AT;
    return isSafeInt64At(this.bytes, at) ? undefined : bigInt64At(this.bytes, at);
  }

  /** Whether the batch has a producer id, as idempotent and transactional batches do. */
  get hasProducerId(): boolean {
    return this.producerId > header.NO_PRODUCER_ID;
  }

  /** The producer epoch, or -1 if there is none. */
  get producerEpoch(): number {
    return int16At(this.bytes, this.position + header.PRODUCER_EPOCH_AT);
  }

  /** The sequence number of the first record, or -1 if there is none. */
  get baseSequence(): number {
    return int32At(this.bytes, this.position + header.BASE_SEQUENCE_AT);
  }

  /** The sequence number of the last record. It wraps from 2^31 - 1 to 0. */
  get lastSequence(): number {
    const first = this.baseSequence;
    return first === header.NO_SEQUENCE ? first : addToSequence(first, this.lastOffsetDelta);
  }

  /** The number of records. */
  get count(): number {
    return header.batchRecordCount(this.bytes, this.position);
  }

  /** A view of the records, which may be compressed. */
  get recordsBytes(): Uint8Array {
    return this.bytes.subarray(this.position + header.BATCH_HEADER_BYTES, this.endPosition);
  }

  /** A view of the whole batch. */
  get batchBytes(): Uint8Array {
    const { bytes, position, endPosition } = this;
    const isWholeBuffer = position === 0 && endPosition === bytes.length;
    return isWholeBuffer ? bytes : bytes.subarray(position, endPosition);
  }

  /** Whether all 64-bit fields are safe integers, so that none is clamped. */
  get numbersAreSafe(): boolean {
    return header.batchNumbersAreSafe(this.bytes, this.position);
  }

  /**
   * Sets the timestamp of all records to the append time (`message.timestamp.type=LogAppendTime`).
   */
  setLogAppendTime(appendTimeMs: number): void {
    this.setMaxTimestamp("LogAppendTime", appendTimeMs);
  }

  /** Sets the producer id, epoch and base sequence, and recomputes the CRC. */
  setProducer(producer: {
    readonly producerId: number | bigint;
    readonly producerEpoch: number;
    readonly baseSequence: number;
  }): void {
    putInt64Wide(this.bytes, this.position + header.PRODUCER_ID_AT, producer.producerId);
    putInt16(this.bytes, this.position + header.PRODUCER_EPOCH_AT, producer.producerEpoch);
    putInt32(this.bytes, this.position + header.BASE_SEQUENCE_AT, producer.baseSequence);
    putInt32(this.bytes, this.position + header.CRC_AT, this.computeCrc());
  }

  /** Sets the timestamp type and maximum timestamp, and recomputes the CRC. */
  setMaxTimestamp(timestampType: TimestampType, maxTimestampMs: number): void {
    const bit = timestampType === "LogAppendTime" ? header.LOG_APPEND_TIME_BIT : 0;
    const attributes = (this.attributes & ~header.LOG_APPEND_TIME_BIT) | bit;
    putInt16(this.bytes, this.position + header.ATTRIBUTES_AT, attributes);
    putInt64(this.bytes, this.position + header.MAX_TIMESTAMP_AT, maxTimestampMs);
    putInt32(this.bytes, this.position + header.CRC_AT, this.computeCrc());
  }
}

/** Adds to a sequence number, which wraps from 2^31 - 1 to 0. */
export function addToSequence(sequence: number, increment: number): number {
  return (sequence + increment) % 0x8000_0000;
}

/**
 * Yields the consecutive whole batches that start at `position`. `batchFrameAt` gives the reason
 * why iteration stopped. On a hot path, loop over `batchFrameAt` and `batchLengthBytes` instead.
 */
export function* batchesIn(
  bytes: Uint8Array,
  position = 0,
  end: number = bytes.length,
): Generator<RecordBatch, void, void> {
  for (let at = position; batchFrameAt(bytes, at, end) === "whole";) {
    // Read the length before yielding, because the caller may transfer the buffer.
    const lengthBytes = header.batchLengthBytes(bytes, at);
    yield new RecordBatch(bytes, at);
    at += lengthBytes;
  }
}
