import type { RecordToWrite } from "@naru/protocol";
import type { OutgoingRecord } from "./producer-batch.ts";

/** The size of a batch header, plus the maximum overhead of one record. */
const BATCH_AND_RECORD_BYTES = 61 + 21;

/** Returns the maximum size of a batch that contains only this record. */
export function recordBytes(record: OutgoingRecord): number {
  return sumOf(record, exactBytes);
}

/**
 * Returns an upper bound of `recordBytes` without scanning strings, at three bytes per character.
 */
export function recordBytesAtMost(record: OutgoingRecord): number {
  return sumOf(record, upperBoundBytes);
}

/** Returns an upper bound of the size of a batch that contains these records. */
export function batchBytes(records: readonly RecordToWrite[]): number {
  return records.reduce((sum, record) => sum + sumOf(record, exactBytes), 0);
}

function sumOf({ key, value, headers }: RecordToWrite, payloadBytes: typeof exactBytes): number {
  let bytes = BATCH_AND_RECORD_BYTES + payloadBytes(key) + payloadBytes(value);
  if (headers === undefined) return bytes;
  for (const header of headers) {
    bytes += 10 + payloadBytes(header.key) + payloadBytes(header.value);
  }
  return bytes;
}

function upperBoundBytes(payload: Uint8Array | string | null): number {
  if (payload === null) return 0;
  return typeof payload === "string" ? 3 * payload.length : payload.length;
}

function exactBytes(payload: Uint8Array | string | null): number {
  if (payload === null) return 0;
  return typeof payload === "string" ? Buffer.byteLength(payload) : payload.length;
}
