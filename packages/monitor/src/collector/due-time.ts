import { RecordReader, type RecordBatch } from "@naru/protocol";

/** Naru's listeners and Spring append this header at each retry. It holds a Java BigInteger. */
const BACKOFF_TIMESTAMP = "retry_topic-backoff-timestamp";
const TIMESTAMP_BYTES_MAX = 8;
const BATCH_BYTES_MAX = 16 * 2 ** 20;
const HEADERS_MAX = 10_000;

/** Returns when the first record at or after `offset` is due, if it has a retry header. */
export function dueMsAt(batch: RecordBatch, offset: number): number | undefined {
  const bytes = headerAt(batch, offset);
  if (!bytes?.length || bytes.length > TIMESTAMP_BYTES_MAX || bytes[0]! >= 0x80) return undefined;
  return bytes.reduce((value, byte) => value * 256 + byte, 0);
}

function headerAt(batch: RecordBatch, offset: number): Uint8Array | null | undefined {
  try {
    const reader = new RecordReader(batch, BATCH_BYTES_MAX);
    while (reader.next()) {
      if (reader.offset < offset) continue;
      return reader.firstHeaders(HEADERS_MAX).findLast(({ key }) => key === BACKOFF_TIMESTAMP)
        ?.value;
    }
  } catch {
    // A batch that cannot be decoded still has its timestamps.
  }
  return undefined;
}
