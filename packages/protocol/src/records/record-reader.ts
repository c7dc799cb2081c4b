import { TextDecoder } from "@naru/runtime";
import { decompress, DECOMPRESSION_BUDGET_BYTES } from "../compression/compression.ts";
import { ProtocolError } from "../error-classes.ts";
import type { RecordBatch } from "./record-batch.ts";
import type { RecordHeader } from "./record-batch-builder.ts";
import { RecordCursor } from "./record-cursor.ts";
import { VarintCursor } from "./varint.ts";

/** A decoded record. The key and value are views of the batch's bytes. */
export interface LogRecord {
  readonly offset: number;
  readonly timestamp: number;
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headers: readonly RecordHeader[];
}

const NO_HEADERS: readonly RecordHeader[] = [];
const textDecoder = new TextDecoder();

/**
 * Iterates over the records of a batch, and decompresses them first if necessary. Getters decode on
 * access. Throws CORRUPT_MESSAGE for malformed records, and MESSAGE_TOO_LARGE if they would
 * decompress to more than the budget. The caller must verify the CRC.
 */
export class RecordReader {
  readonly batch: RecordBatch;
  readonly #cursor: RecordCursor;
  readonly #baseOffset: number;
  readonly #baseTimestamp: number;
  /** With LogAppendTime, all records have the batch's maximum timestamp. */
  readonly #appendTime: number | undefined;
  #readCount = 0;

  constructor(batch: RecordBatch, budgetBytes: number = DECOMPRESSION_BUDGET_BYTES) {
    this.batch = batch;
    this.#cursor = new RecordCursor(openRecords(batch, budgetBytes));
    this.#baseOffset = batch.baseOffset;
    this.#baseTimestamp = batch.baseTimestamp;
    this.#appendTime = batch.timestampType === "LogAppendTime" ? batch.maxTimestamp : undefined;
  }

  /** Advances to the next record. Returns false after the last one. */
  next(): boolean {
    const cursor = this.#cursor;
    if (this.#readCount === this.batch.count) {
      if (cursor.isAtEnd) return false;
      throw corruptBatchError(this.batch, `bytes are left after its ${this.#readCount} records`);
    }
    if (!cursor.next()) {
      throw corruptBatchError(
        this.batch,
        `record ${this.#readCount}: ${cursor.fault ?? "is missing"}`,
      );
    }
    this.#readCount += 1;
    return true;
  }

  /** The offset of the current record. */
  get offset(): number {
    return this.#baseOffset + this.#cursor.offsetDelta;
  }

  /** The timestamp of the current record. With LogAppendTime, it is the batch's. */
  get timestamp(): number {
    return this.#appendTime ?? this.#baseTimestamp + this.#cursor.timestampDelta;
  }

  /** The key of the current record, as a view of the underlying bytes. */
  get key(): Uint8Array | null {
    return sliceOrNull(this.#cursor.bytes, this.#cursor.keyAt, this.#cursor.keyLength);
  }

  /** The value of the current record, as a view of the underlying bytes. */
  get value(): Uint8Array | null {
    return sliceOrNull(this.#cursor.bytes, this.#cursor.valueAt, this.#cursor.valueLength);
  }

  /** The number of headers of the current record. */
  get headerCount(): number {
    return this.#cursor.headerCount;
  }

  /** All headers of the current record. */
  get headers(): readonly RecordHeader[] {
    return this.firstHeaders(this.#cursor.headerCount);
  }

  /** Decodes at most `countMax` headers. A two-byte header takes about 100 bytes as an object. */
  firstHeaders(countMax: number): readonly RecordHeader[] {
    const { bytes, headersAt, headerCount } = this.#cursor;
    if (headerCount === 0) return NO_HEADERS;
    const varints = new VarintCursor(bytes, headersAt);
    return Array.from({ length: Math.min(headerCount, countMax) }, () => {
      const key = readSizedBytes(varints)!;
      return { key: textDecoder.decode(key), value: readSizedBytes(varints) };
    });
  }
}

/** Decodes all records of a batch. Throws the same errors as `RecordReader`. */
export function readRecords(batch: RecordBatch, budgetBytes?: number): LogRecord[] {
  const reader = new RecordReader(batch, budgetBytes);
  const records: LogRecord[] = [];
  while (reader.next()) {
    const { offset, timestamp, key, value, headers } = reader;
    records.push({ offset, timestamp, key, value, headers });
  }
  return records;
}

/** Returns the decompressed records of a batch, or a view if it is not compressed. */
export function openRecords(batch: RecordBatch, budgetBytes?: number): Uint8Array {
  const type = batch.compressionType;
  if (type === undefined)
    throw corruptBatchError(batch, `compression codec is ${batch.compressionCodec}`);
  const decompressed = decompress(type, batch.recordsBytes, budgetBytes);
  if (decompressed.ok) return decompressed.bytes;
  if (decompressed.fault === "damaged") throw corruptBatchError(batch, decompressed.reason);
  throw new ProtocolError("MESSAGE_TOO_LARGE", `${describe(batch)} ${decompressed.reason}.`);
}

function sliceOrNull(bytes: Uint8Array, at: number, length: number): Uint8Array | null {
  return length < 0 ? null : bytes.subarray(at, at + length);
}

function readSizedBytes(varints: VarintCursor): Uint8Array | null {
  const length = varints.varint();
  const at = varints.position;
  if (length > 0) varints.skip(length);
  return sliceOrNull(varints.bytes, at, length);
}

function corruptBatchError(batch: RecordBatch, reason: string): ProtocolError {
  return new ProtocolError("CORRUPT_MESSAGE", `${describe(batch)} cannot be read: ${reason}.`);
}

function describe(batch: RecordBatch): string {
  return `record batch at offset ${batch.baseOffset}`;
}
