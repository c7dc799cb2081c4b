/**
 * The framing of a `__cluster_metadata` record's value:
 *
 *   uvarint frame version (1) | uvarint type | uvarint version | body
 */
import { Reader } from "./reader.ts";
import type { Writer } from "./writer.ts";

const FRAME_VERSION = 1;

/** Reads a metadata record's type and version, and leaves the reader at its body. */
export function readMetadataRecordFrame(reader: Reader): { apiKey: number; version: number } {
  const frame = reader.uvarint("frame version");
  if (frame !== FRAME_VERSION) {
    throw reader.error("frame version", `found ${frame}, expected ${FRAME_VERSION}`);
  }
  return { apiKey: reader.uvarint("type"), version: reader.uvarint("version") };
}

/** Returns a metadata record's type and version without decoding its body, which may be unknown. */
export function peekMetadataRecord(bytes: Uint8Array): { apiKey: number; version: number } {
  return readMetadataRecordFrame(new Reader(bytes));
}

export function frameMetadataRecord(writer: Writer, apiKey: number, version: number): void {
  writer.uvarint(FRAME_VERSION);
  writer.uvarint(apiKey);
  writer.uvarint(version);
}
