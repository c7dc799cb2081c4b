import type { RecordDetail, DisplayValue, ShownRecord } from "../api.ts";
import { decodePlain, type Decoded } from "./plain-formats.ts";
import type { RawRecord, RecordDecoder } from "./record-decoder.ts";

/** Maximum characters shown: in a list, for one record, and for all its headers together. */
const PREVIEW_LENGTH_MAX = 300;
const DETAIL_LENGTH_MAX = 262_144;

/** The full details of one record, and its bytes. */
export interface FullRecord extends Pick<RecordDetail, "headers"> {
  readonly shown: ShownRecord;
  readonly raw: RawRecord;
}

export function toRecordSummary(
  record: RawRecord,
  decoder: RecordDecoder,
  length = PREVIEW_LENGTH_MAX,
): ShownRecord {
  const { headers: _, key, value, ...metadata } = record;
  return {
    ...metadata,
    key: toDisplayValue(key, decoder.decode(record, "key"), length),
    value: toDisplayValue(value, decoder.decode(record, "value"), length),
  };
}

export function toFullRecord(raw: RawRecord, decoder: RecordDecoder): FullRecord {
  const length = Math.floor(DETAIL_LENGTH_MAX / raw.headers.length);
  const headers = raw.headers.map(({ key, value }) => ({
    name: key.slice(0, PREVIEW_LENGTH_MAX),
    value: toDisplayValue(value, value && decodePlain(value, "auto"), length),
  }));
  return { shown: toRecordSummary(raw, decoder, DETAIL_LENGTH_MAX), headers, raw };
}

function toDisplayValue(
  bytes: Uint8Array | null,
  decoded: Decoded | null,
  length: number,
): DisplayValue | null {
  if (bytes === null || decoded === null) return null;
  const { text } = decoded;
  const format = decoded.format === "text" && isJson(text) ? "json" : decoded.format;
  return {
    ...decoded,
    format,
    text: text.slice(0, length),
    bytes: bytes.length,
    isCut: text.length > length,
  };
}

function isJson(text: string): boolean {
  if (text.length > DETAIL_LENGTH_MAX || !/^\s*[[{]/.test(text)) return false;
  return decodePlain(Buffer.from(text), "json").fault === undefined;
}
