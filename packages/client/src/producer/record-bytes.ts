import type { OutgoingRecord } from "./producer-batch.ts";

/** Bytes of a batch's header, and of a record beside its parts, at most. */
const BATCH_AND_RECORD_BYTES = 61 + 21;

/** What a batch with this record alone may take at most. */
export function recordBytes(record: OutgoingRecord): number {
  return sumOf(record, exactBytes);
}

/** An upper bound of `recordBytes` that reads no text: a character takes three bytes at most. */
export function recordBytesAtMost(record: OutgoingRecord): number {
  return sumOf(record, mostBytes);
}

function sumOf({ key, value, headers }: OutgoingRecord, payloadBytes: typeof exactBytes): number {
  let bytes = BATCH_AND_RECORD_BYTES + payloadBytes(key) + payloadBytes(value);
  if (headers === undefined) return bytes;
  for (const header of headers) {
    bytes += 10 + payloadBytes(header.key) + payloadBytes(header.value);
  }
  return bytes;
}

function mostBytes(payload: Uint8Array | string | null): number {
  if (payload === null) return 0;
  return typeof payload === "string" ? 3 * payload.length : payload.length;
}

function exactBytes(payload: Uint8Array | string | null): number {
  if (payload === null) return 0;
  return typeof payload === "string" ? Buffer.byteLength(payload) : payload.length;
}
