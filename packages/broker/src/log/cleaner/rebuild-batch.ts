/**
 * Rebuilds a batch with fewer records, like Kafka's cleaner. The base offset, last offset, producer
 * and sequence numbers are preserved. The base timestamp is the delete horizon if there is one
 * (KIP-534), and otherwise the timestamp of the first retained record.
 */
import {
  ATTRIBUTES_AT,
  BATCH_HEADER_BYTES,
  BASE_TIMESTAMP_AT,
  CRC_AT,
  COMPRESSION_CODEC_MASK,
  DELETE_HORIZON_BIT,
  LENGTH_AT,
  LOG_OVERHEAD_BYTES,
  MAX_TIMESTAMP_AT,
  NO_TIMESTAMP,
  RECORD_COUNT_AT,
  RecordCursor,
  compress,
  computeBatchCrc,
  int16At,
  putInt16,
  putInt32,
  putInt64,
  putVarint,
  putVarlong,
  varintBytes,
  varlongBytes,
} from "@naru/protocol";
import type { CompressionType, RecordBatch } from "@naru/protocol";

/** The records to retain from a batch, and its delete horizon. */
export interface KeptRecords {
  /** The batch's records, decompressed. */
  readonly records: Uint8Array;
  /** One flag per record: 1 if it is retained. */
  readonly isKept: Uint8Array;
  readonly count: number;
  readonly deleteHorizonMs: number | undefined;
}

export function rebuildBatch(batch: RecordBatch, kept: KeptRecords): Uint8Array {
  const times = timesOf(batch, kept);
  const baseTimestamp = kept.deleteHorizonMs ?? times.first;
  const records = encodeRecords(batch, kept, baseTimestamp);
  const stored = compress(batch.compressionType as CompressionType, records);
  const bytes = new Uint8Array(BATCH_HEADER_BYTES + stored.length);
  bytes.set(batch.batchBytes.subarray(0, BATCH_HEADER_BYTES));
  bytes.set(stored, BATCH_HEADER_BYTES);
  const horizonBit = kept.deleteHorizonMs === undefined ? 0 : DELETE_HORIZON_BIT;
  putInt16(
    bytes,
    ATTRIBUTES_AT,
    (int16At(bytes, ATTRIBUTES_AT) & ~DELETE_HORIZON_BIT) | horizonBit,
  );
  putInt64(bytes, BASE_TIMESTAMP_AT, baseTimestamp);
  putInt64(bytes, MAX_TIMESTAMP_AT, times.largest);
  return sealBatch(bytes, kept.count);
}

/** Returns a copy of the batch with no records, but the same offsets, producer and sequences. */
export function emptyBatch(batch: RecordBatch): Uint8Array {
  const bytes = new Uint8Array(batch.batchBytes.subarray(0, BATCH_HEADER_BYTES));
  const attributesMask = ~(COMPRESSION_CODEC_MASK | DELETE_HORIZON_BIT);
  putInt16(bytes, ATTRIBUTES_AT, int16At(bytes, ATTRIBUTES_AT) & attributesMask);
  putInt64(bytes, BASE_TIMESTAMP_AT, NO_TIMESTAMP);
  return sealBatch(bytes, 0);
}

/**
 * Returns a copy of an uncompressed batch with only the records in a range of offsets. Returns
 * undefined if the batch is corrupt, so that its damage does not get a valid CRC.
 */
export function sliceBatch(
  batch: RecordBatch,
  firstOffset: number,
  lastOffset: number,
): Uint8Array | undefined {
  const cursor = new RecordCursor(batch.recordsBytes);
  const { baseOffset } = batch;
  let [start, end, count] = [0, 0, 0];
  while (cursor.next() && baseOffset + cursor.offsetDelta <= lastOffset) {
    end = cursor.position;
    if (baseOffset + cursor.offsetDelta < firstOffset) start = end;
    else count += 1;
  }
  if (cursor.fault !== undefined || !batch.crcIsValid) return undefined;

  const bytes = new Uint8Array(BATCH_HEADER_BYTES + end - start);
  bytes.set(batch.batchBytes.subarray(0, BATCH_HEADER_BYTES));
  bytes.set(cursor.bytes.subarray(start, end), BATCH_HEADER_BYTES);
  return sealBatch(bytes, count);
}

function sealBatch(bytes: Uint8Array, count: number): Uint8Array {
  putInt32(bytes, LENGTH_AT, bytes.length - LOG_OVERHEAD_BYTES);
  putInt32(bytes, RECORD_COUNT_AT, count);
  putInt32(bytes, CRC_AT, computeBatchCrc(bytes, 0));
  return bytes;
}

function timesOf(batch: RecordBatch, kept: KeptRecords): { first: number; largest: number } {
  // With LogAppendTime, every record has the batch's timestamp.
  if (batch.timestampType === "LogAppendTime") {
    return { first: batch.maxTimestamp, largest: batch.maxTimestamp };
  }
  const { baseTimestamp } = batch;
  let first: number | undefined;
  let largest = NO_TIMESTAMP;
  for (const cursor of keptRecords(kept)) {
    const timestamp = baseTimestamp + cursor.timestampDelta;
    first ??= timestamp;
    largest = Math.max(largest, timestamp);
  }
  return { first: first ?? NO_TIMESTAMP, largest };
}

function encodeRecords(batch: RecordBatch, kept: KeptRecords, baseTimestamp: number): Uint8Array {
  const hasAppendTime = batch.timestampType === "LogAppendTime";
  // A new timestamp delta can add a few bytes to a record and to its length prefix.
  const encoded = new Uint8Array(kept.records.length + kept.count * 12);
  let end = 0;
  for (const cursor of keptRecords(kept)) {
    const timestamp = hasAppendTime
      ? batch.maxTimestamp
      : batch.baseTimestamp + cursor.timestampDelta;
    const delta = timestamp - baseTimestamp;
    const keyLength = Math.max(-1, cursor.keyLength);
    // The key, value and headers are copied unchanged.
    const rest = kept.records.subarray(cursor.keyAt, cursor.position);

    const bodyBytes =
      1 +
      varlongBytes(delta) +
      varintBytes(cursor.offsetDelta) +
      varintBytes(keyLength) +
      rest.length;

    end = putVarint(encoded, end, bodyBytes);
    encoded[end] = 0;
    end = putVarlong(encoded, end + 1, delta);
    end = putVarint(encoded, end, cursor.offsetDelta);
    end = putVarint(encoded, end, keyLength);
    encoded.set(rest, end);
    end += rest.length;
  }

  return encoded.subarray(0, end);
}

/** Yields the same cursor, positioned at each retained record. */
function* keptRecords({ records, isKept }: KeptRecords): Generator<RecordCursor> {
  const cursor = new RecordCursor(records);
  for (let index = 0; cursor.next(); index += 1) if (isKept[index] === 1) yield cursor;
}
