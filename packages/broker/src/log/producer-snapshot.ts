/**
 * `<offset>.snapshot`: a partition's producer state just before that offset.
 *
 *   0         2        6       10
 *   ┌─────────┬────────┬───────┬─ ─ ─
 *   │version 1│ crc32c │ count │ entries   crc32c covers all that follows it
 *   └─────────┴────────┴───────┴─ ─ ─
 *
 *   an entry: int64 producerId, int16 producerEpoch, int32 lastSequence, int64 lastOffset,
 *             int32 offsetDelta, int64 timestamp, int32 coordinatorEpoch,
 *             int64 currentTxnFirstOffset (-1: none)
 *
 * Only the newest of a producer's last five batches is stored. The CRC does not cover the offset in
 * the file name. A snapshot is ignored if its CRC is wrong or an entry is beyond that offset.
 *
 * This codec is written by hand, because the generated one would allocate a second object for each
 * of up to millions of entries.
 */
import { crc32c, isDecodeError, putInt64, Reader } from "@naru/protocol";

import { ProducerEntry } from "./producer-entry.ts";

const VERSION = 1;
const CRC_AT = 2;
const COUNT_AT = 6;
const HEADER_BYTES = 10;
const ENTRY_BYTES = 46;

export function encodeProducerSnapshot(producers: readonly ProducerEntry[]): Uint8Array {
  const bytes = Buffer.alloc(HEADER_BYTES + producers.length * ENTRY_BYTES);
  bytes.writeInt16BE(VERSION, 0);
  bytes.writeInt32BE(producers.length, COUNT_AT);
  let at = HEADER_BYTES;
  for (const producer of producers) {
    putInt64(bytes, at, producer.producerId);
    bytes.writeInt16BE(producer.producerEpoch, at + 8);
    bytes.writeInt32BE(producer.lastSequence, at + 10);
    putInt64(bytes, at + 14, producer.lastOffset);
    bytes.writeInt32BE(producer.lastOffsetDelta, at + 22);
    putInt64(bytes, at + 26, producer.lastTimestamp);
    bytes.writeInt32BE(producer.coordinatorEpoch, at + 34);
    putInt64(bytes, at + 38, producer.currentTxnFirstOffset);
    at += ENTRY_BYTES;
  }
  bytes.writeUInt32BE(crc32c(bytes.subarray(COUNT_AT)), CRC_AT);
  return bytes;
}

/** Decodes a snapshot. Returns an error message if it is corrupt. */
export function decodeProducerSnapshot(input: Uint8Array): ProducerEntry[] | string {
  const bytes = Buffer.from(input.buffer, input.byteOffset, input.byteLength);
  if (bytes.length < HEADER_BYTES)
    return `has ${bytes.length} bytes, expected at least ${HEADER_BYTES}`;

  const version = bytes.readInt16BE(0);
  if (version !== VERSION) return `has version ${version}, expected ${VERSION}`;

  const storedCrc = bytes.readUInt32BE(CRC_AT);
  const expected = crc32c(bytes.subarray(COUNT_AT));
  if (storedCrc !== expected)
    return `has CRC 0x${storedCrc.toString(16)}, expected 0x${expected.toString(16)}`;

  const count = bytes.readInt32BE(COUNT_AT);
  if (bytes.length !== HEADER_BYTES + count * ENTRY_BYTES)
    return `has ${bytes.length} bytes for ${count} entries`;

  const reader = new Reader(bytes.subarray(HEADER_BYTES));
  try {
    return Array.from({ length: count }, () => readEntry(reader));
  } catch (error) {
    if (isDecodeError(error)) return `cannot be read: ${error.message}`;
    throw error;
  }
}

function readEntry(reader: Reader): ProducerEntry {
  const entry = new ProducerEntry(reader.int64("producerId"));
  entry.producerEpoch = reader.int16("epoch");
  const batch = {
    lastSequence: reader.int32("lastSequence"),
    lastOffset: reader.int64("lastOffset"),
    offsetDelta: reader.int32("offsetDelta"),
    timestamp: reader.int64("timestamp"),
  };
  if (batch.lastOffset >= 0) entry.addBatch(batch);
  entry.lastTimestamp = batch.timestamp;
  entry.coordinatorEpoch = reader.int32("coordinatorEpoch");
  entry.currentTxnFirstOffset = reader.int64("currentTxnFirstOffset");
  return entry;
}
