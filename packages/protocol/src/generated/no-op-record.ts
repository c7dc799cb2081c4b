// Generated from schema/metadata/no-op-record.schema by `npm run gen`: change that file, not this one.
import { checkVersion } from "../messages-errors.ts";
import type { Reader } from "../reader.ts";
import { NO_UNKNOWN_TAGS, writeUnknownTags } from "../tagged-fields.ts";
import type { UnknownTaggedField } from "../tagged-fields.ts";
import type { Writer } from "../writer.ts";

/**
 * Changes no state. Advances the metadata log, so that followers can detect staleness. Record
 * type 20, version 0.
 */
export interface NoOpRecord {
  unknownTaggedFields: readonly UnknownTaggedField[];
}

/** The input of `encodeNoOpRecord`. */
export interface NoOpRecordDraft {
  unknownTaggedFields?: readonly UnknownTaggedField[] | undefined;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeNoOpRecord(writer: Writer, draft: NoOpRecordDraft, version: number): void {
  checkVersion("NoOpRecord", version, 0, 0);
  const unknown = draft.unknownTaggedFields ?? NO_UNKNOWN_TAGS;
  writer.uvarint(unknown.length);
  writeUnknownTags(writer, unknown, 0, Infinity);
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeNoOpRecord(reader: Reader, version: number): NoOpRecord {
  reader.begin("NoOpRecord", version, 0, 0);
  const unknownTaggedFields = reader.keepTags();
  return { unknownTaggedFields };
}
