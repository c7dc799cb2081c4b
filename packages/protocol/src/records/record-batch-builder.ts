import { compress } from "../compression/compression.ts";
import { compressionCodecs, type CompressionType } from "../compression/compression-type.ts";
import { crc32c } from "../crc32c.ts";
import { asBuffer, type FastBuffer } from "../node-buffer.ts";
import * as header from "./batch-header.ts";
import { putInt16, putInt32, putInt64, putInt64Wide } from "./big-endian.ts";
import { payloadBytes, payloadLength, putPayload } from "./payload.ts";
import type { TimestampType } from "./record-batch.ts";
import { putVarint, putVarlong, VarintCursor, varintBytes, varlongBytes } from "./varint.ts";

/** A header of a record: a name and a value. */
export interface RecordHeader {
  readonly key: string;
  readonly value: Uint8Array | null;
}

/** A record header to write. A string value is encoded as UTF-8. */
export interface HeaderToWrite {
  readonly key: string;
  readonly value: Uint8Array | string | null;
}

/** A record to write. Strings are encoded as UTF-8. */
export interface RecordToWrite {
  readonly timestamp: number;
  readonly key: Uint8Array | string | null;
  readonly value: Uint8Array | string | null;
  readonly headers?: readonly HeaderToWrite[] | undefined;
  /** The record's offset. Default: the next offset in the batch. */
  readonly offset?: number | undefined;
}

/**
 * The header fields of a batch. The defaults are those of a non-idempotent producer without
 * compression.
 */
export interface BatchOptions {
  readonly baseOffset?: number;
  readonly partitionLeaderEpoch?: number;
  readonly compression?: CompressionType;
  /** Applies only to gzip and zstd. */
  readonly compressionLevel?: number | undefined;
  readonly timestampType?: TimestampType;
  readonly producerId?: number | bigint;
  readonly producerEpoch?: number;
  readonly baseSequence?: number;
  readonly isTransactional?: boolean;
  readonly isControl?: boolean;
  /** Stored in place of the base timestamp (KIP-534). */
  readonly deleteHorizonMs?: number | undefined;
  /** Overrides the last offset, for a batch whose last records were removed by compaction. */
  readonly lastOffset?: number | undefined;
  /** Overrides the maximum timestamp of the records, for LogAppendTime. */
  readonly maxTimestamp?: number | undefined;
}

const INITIAL_BYTES = 16_384;
/** In another batch, a record's length, timestamp delta and offset delta may need more bytes. */
const REBASE_BYTES_MAX = 1 + 7 + 4;

/**
 * Builds record batches in a reusable buffer. Call `begin`, `append` for each record, and `build`.
 * A batch may be empty, because compaction keeps a producer's last batch without its records.
 */
export class RecordBatchBuilder {
  #bytes: Uint8Array;
  /** A Buffer view of `#bytes`, for writing strings. */
  #buffer: FastBuffer;
  #compressed = new Uint8Array(0);
  #precompressed: Uint8Array | undefined;
  #at = header.BATCH_HEADER_BYTES;
  #options: BatchOptions = {};
  #producerId: number | bigint = header.NO_PRODUCER_ID;
  #producerEpoch = header.NO_PRODUCER_EPOCH;
  #baseSequence = header.NO_SEQUENCE;
  #isTransactional = false;
  #count = 0;
  #baseOffset = 0;
  #nextOffset = 0;
  #baseTimestamp = header.NO_TIMESTAMP;
  #maxTimestamp = header.NO_TIMESTAMP;

  constructor(initialBytes: number = INITIAL_BYTES) {
    this.#bytes = new Uint8Array(Math.max(initialBytes, header.BATCH_HEADER_BYTES));
    this.#buffer = asBuffer(this.#bytes);
  }

  /** Starts a new batch, and discards the previous one. */
  begin(options: BatchOptions = {}): this {
    this.#options = options;
    this.#producerId = options.producerId ?? header.NO_PRODUCER_ID;
    this.#producerEpoch = options.producerEpoch ?? header.NO_PRODUCER_EPOCH;
    this.#baseSequence = options.baseSequence ?? header.NO_SEQUENCE;
    this.#isTransactional = options.isTransactional ?? false;
    this.#precompressed = undefined;
    this.#at = header.BATCH_HEADER_BYTES;
    this.#count = 0;
    this.#baseOffset = options.baseOffset ?? 0;
    this.#nextOffset = this.#baseOffset;
    this.#baseTimestamp = options.deleteHorizonMs ?? header.NO_TIMESTAMP;
    this.#maxTimestamp = header.NO_TIMESTAMP;
    return this;
  }

  /** Sets the producer fields, which are known only at send time. Call it before `build`. */
  setProducer(
    producer: Pick<
      BatchOptions,
      "producerId" | "producerEpoch" | "baseSequence" | "isTransactional"
    >,
  ): void {
    this.#producerId = producer.producerId ?? this.#producerId;
    this.#producerEpoch = producer.producerEpoch ?? this.#producerEpoch;
    this.#baseSequence = producer.baseSequence ?? this.#baseSequence;
    this.#isTransactional = producer.isTransactional ?? this.#isTransactional;
  }

  /** The allocated memory, including unused capacity. */
  get capacityBytes(): number {
    return this.#bytes.length + this.#compressed.length;
  }

  /** The number of records appended so far. */
  get count(): number {
    return this.#count;
  }

  /** The current size of the batch before compression. */
  get sizeBytes(): number {
    return this.#at;
  }

  /** Returns the uncompressed size that the batch would have with one more record. */
  sizeBytesWith(record: RecordToWrite): number {
    const body =
      overheadBytes(record, this.#timestampDelta(record), this.#offsetDelta(record)) +
      payloadBytes(payloadLength(record.key)) +
      payloadBytes(payloadLength(record.value));
    return this.#at + varintBytes(body) + body;
  }

  /** Adds a record. Its bytes are copied. */
  append(record: RecordToWrite): void {
    this.tryAppend(record, Number.POSITIVE_INFINITY);
  }

  /**
   * Adds a record if the uncompressed batch stays within `limitBytes`. Returns whether it was
   * added.
   */
  tryAppend(record: RecordToWrite, limitBytes: number): boolean {
    const timestampDelta = this.#timestampDelta(record);
    const offsetDelta = this.#offsetDelta(record);
    const keyLength = payloadLength(record.key);
    const valueLength = payloadLength(record.value);
    const bodyBytes =
      overheadBytes(record, timestampDelta, offsetDelta) +
      payloadBytes(keyLength) +
      payloadBytes(valueLength);
    const recordBytes = varintBytes(bodyBytes) + bodyBytes;
    if (this.#at + recordBytes > limitBytes) return false;

    if (this.#count === 0 && this.#options.deleteHorizonMs === undefined) {
      this.#baseTimestamp = record.timestamp;
    }
    this.#reserve(recordBytes);

    const bytes = this.#buffer;
    let at = putVarint(bytes, this.#at, bodyBytes);
    bytes[at] = 0;
    at = putVarlong(bytes, at + 1, timestampDelta);
    at = putVarint(bytes, at, offsetDelta);
    at = putPayload(bytes, at, record.key, keyLength);
    at = putPayload(bytes, at, record.value, valueLength);
    const { headers } = record;
    this.#at = headers === undefined ? putVarint(bytes, at, 0) : putHeaders(bytes, at, headers);

    this.#count += 1;
    this.#nextOffset = this.#baseOffset + offsetDelta + 1;
    if (record.timestamp > this.#maxTimestamp) this.#maxTimestamp = record.timestamp;
    return true;
  }

  /** An upper bound of the bytes that this builder's records add in `appendRecordsOf`. */
  get rebasedBytesMax(): number {
    return this.#at - header.BATCH_HEADER_BYTES + this.#count * REBASE_BYTES_MAX;
  }

  /** Adds the records of another builder at the next offsets, without decoding their payloads. */
  appendRecordsOf(other: RecordBatchBuilder): void {
    if (this.#count === 0 && this.#options.deleteHorizonMs === undefined) {
      this.#baseTimestamp = other.#baseTimestamp;
    }

    // Moving each record within one buffer needs no view per record.
    this.#reserve(other.rebasedBytesMax);
    const bytes = this.#bytes;
    const source = new VarintCursor(bytes, this.#at + other.#count * REBASE_BYTES_MAX);
    bytes.set(other.recordsBytes, source.position);

    const shiftMs = other.#baseTimestamp - this.#baseTimestamp;
    for (let index = 0; index < other.#count; index += 1) {
      const end = source.varint() + source.position;
      source.skip(1);
      const timestampDelta = source.varlong() + shiftMs;
      const offsetDelta = this.#nextOffset - this.#baseOffset + index;
      source.varint();

      const restBytes = end - source.position;
      const bodyBytes = 1 + varlongBytes(timestampDelta) + varintBytes(offsetDelta) + restBytes;
      let at = putVarint(bytes, this.#at, bodyBytes);
      bytes[at] = 0;
      at = putVarint(bytes, putVarlong(bytes, at + 1, timestampDelta), offsetDelta);
      bytes.copyWithin(at, source.position, end);
      this.#at = at + restBytes;
      source.position = end;
    }

    this.#count += other.#count;
    this.#nextOffset += other.#count;
    this.#maxTimestamp = Math.max(this.#maxTimestamp, other.#maxTimestamp);
  }

  /** The uncompressed records, as a view of the builder's buffer. */
  get recordsBytes(): Uint8Array {
    return this.#bytes.subarray(header.BATCH_HEADER_BYTES, this.#at);
  }

  /** Changes the codec before `build`. Pass `records` if `recordsBytes` is already compressed. */
  setCompression(compression: CompressionType, records?: Uint8Array): void {
    this.#options = { ...this.#options, compression };
    this.#precompressed = records;
  }

  /** Returns the batch as a copy. */
  build(): Uint8Array {
    return this.buildView().slice();
  }

  /** Returns the batch as a view of the builder's buffer, valid until `begin` or `append`. */
  buildView(): Uint8Array {
    const bytes = this.#assemble();
    const options = this.#options;
    const lastOffset = options.lastOffset ?? Math.max(this.#nextOffset - 1, this.#baseOffset);

    putInt64(bytes, header.BASE_OFFSET_AT, this.#baseOffset);
    putInt32(bytes, header.LENGTH_AT, bytes.length - header.LOG_OVERHEAD_BYTES);
    putInt32(bytes, header.PARTITION_LEADER_EPOCH_AT, options.partitionLeaderEpoch ?? -1);
    bytes[header.MAGIC_AT] = header.MAGIC_V2;
    const transactional = this.#isTransactional ? header.TRANSACTIONAL_BIT : 0;
    putInt16(bytes, header.ATTRIBUTES_AT, attributesOf(options) | transactional);
    putInt32(bytes, header.LAST_OFFSET_DELTA_AT, lastOffset - this.#baseOffset);
    putInt64(bytes, header.BASE_TIMESTAMP_AT, this.#baseTimestamp);
    putInt64(bytes, header.MAX_TIMESTAMP_AT, options.maxTimestamp ?? this.#maxTimestamp);
    putInt64Wide(bytes, header.PRODUCER_ID_AT, this.#producerId);
    putInt16(bytes, header.PRODUCER_EPOCH_AT, this.#producerEpoch);
    putInt32(bytes, header.BASE_SEQUENCE_AT, this.#baseSequence);
    putInt32(bytes, header.RECORD_COUNT_AT, this.#count);

    putInt32(bytes, header.CRC_AT, crc32c(bytes.subarray(header.ATTRIBUTES_AT)));
    return bytes;
  }

  /**
   * Returns the batch's buffer with its records in place. A compressed batch uses a second buffer.
   */
  #assemble(): Uint8Array {
    const type = this.#options.compression ?? "none";
    if (type === "none") return this.#bytes.subarray(0, this.#at);
    const compressed =
      this.#precompressed ?? compress(type, this.recordsBytes, this.#options.compressionLevel);
    const end = header.BATCH_HEADER_BYTES + compressed.length;
    if (this.#compressed.length < end)
      this.#compressed = new Uint8Array(Math.max(end, INITIAL_BYTES));
    this.#compressed.set(compressed, header.BATCH_HEADER_BYTES);
    return this.#compressed.subarray(0, end);
  }

  #timestampDelta(record: RecordToWrite): number {
    const hasBase = this.#count > 0 || this.#options.deleteHorizonMs !== undefined;
    return hasBase ? record.timestamp - this.#baseTimestamp : 0;
  }

  #offsetDelta(record: RecordToWrite): number {
    return (record.offset ?? this.#nextOffset) - this.#baseOffset;
  }

  #reserve(moreBytes: number): void {
    const needed = this.#at + moreBytes;
    if (needed <= this.#bytes.length) return;
    const grown = new Uint8Array(Math.max(needed, this.#bytes.length * 2));
    grown.set(this.#bytes.subarray(0, this.#at));
    this.#bytes = grown;
    this.#buffer = asBuffer(grown);
  }
}

/** Returns the size of a record's body, excluding its key and value. */
function overheadBytes(record: RecordToWrite, timestampDelta: number, offsetDelta: number): number {
  const bytes = 1 + varlongBytes(timestampDelta) + varintBytes(offsetDelta);
  return bytes + (record.headers === undefined ? 1 : headersBytes(record.headers));
}

function headersBytes(headers: readonly HeaderToWrite[]): number {
  let bytes = varintBytes(headers.length);
  for (const { key, value } of headers)
    bytes += payloadBytes(payloadLength(key)) + payloadBytes(payloadLength(value));
  return bytes;
}

function putHeaders(bytes: FastBuffer, start: number, headers: readonly HeaderToWrite[]): number {
  let at = putVarint(bytes, start, headers.length);
  for (const { key, value } of headers) {
    at = putPayload(bytes, at, key, payloadLength(key));
    at = putPayload(bytes, at, value, payloadLength(value));
  }
  return at;
}

function attributesOf(options: BatchOptions): number {
  return (
    compressionCodecs[options.compression ?? "none"] |
    (options.timestampType === "LogAppendTime" ? header.LOG_APPEND_TIME_BIT : 0) |
    (options.isControl === true ? header.CONTROL_BIT : 0) |
    (options.deleteHorizonMs === undefined ? 0 : header.DELETE_HORIZON_BIT)
  );
}
