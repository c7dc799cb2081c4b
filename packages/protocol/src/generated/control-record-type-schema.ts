// Generated from schema/control/control-record-type-schema.schema by `npm run gen`: change that file, not this one.
import { checkVersion } from "../messages-errors.ts";
import type { Reader } from "../reader.ts";
import type { Writer } from "../writer.ts";

/** The key of a control record. Version 0. */
export interface ControlRecordTypeSchema {
  type: number;
}

/** The input of `encodeControlRecordTypeSchema`. */
export interface ControlRecordTypeSchemaDraft {
  type: number;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeControlRecordTypeSchema(
  writer: Writer,
  draft: ControlRecordTypeSchemaDraft,
  version: number,
): void {
  checkVersion("ControlRecordTypeSchema", version, 0, 0);
  writer.int16(draft.type);
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeControlRecordTypeSchema(
  reader: Reader,
  version: number,
): ControlRecordTypeSchema {
  reader.begin("ControlRecordTypeSchema", version, 0, 0);
  const type = reader.int16("type");
  return { type };
}
