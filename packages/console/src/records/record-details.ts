import type { RecordDetail, DisplayValue, ShownRecord } from "../api.ts";
import { decodePlain, type Decoded } from "./plain-formats.ts";
import type { RawRecord, RecordDecoder } from "./record-decoder.ts";

/** Maximum characters shown: in a list, for one record, and for all its headers together. */
const LINE_LENGTH = 300;
const WHOLE_LENGTH = 262_144;

/** The full details of one record, and its bytes. */
export interface OpenedRecord extends Pick<RecordDetail, "headers"> {
  readonly shown: ShownRecord;
  readonly raw: RawRecord;
}

export function shownRecord(
  record: RawRecord,
  decoder: RecordDecoder,
  length = LINE_LENGTH,
): ShownRecord {
  const { headers: _, key, value, ...metadata } = record;
  return {
    ...metadata,
    key: cut(key, decoder.decode(record, "key"), length),
    value: cut(value, decoder.decode(record, "value"), length),
  };
}

export function openedRecord(raw: RawRecord, decoder: RecordDecoder): OpenedRecord {
  const length = Math.floor(WHOLE_LENGTH / raw.headers.length);
  const headers = raw.headers.map(({ key, value }) => ({
    name: key.slice(0, LINE_LENGTH),
    value: cut(value, value && decodePlain(value, "auto"), length),
  }));
  return { shown: shownRecord(raw, decoder, WHOLE_LENGTH), headers, raw };
}

function cut(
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
  if (text.length > WHOLE_LENGTH || !/^\s*[[{]/.test(text)) return false;
  return decodePlain(Buffer.from(text), "json").fault === undefined;
}
