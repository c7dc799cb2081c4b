// Generated from schema/metadata/end-transaction-record.schema by `npm run gen`: change that file, not this one.
import { checkVersion } from "../messages-errors.ts";
import type { Reader } from "../reader.ts";
import { NO_UNKNOWN_TAGS, writeUnknownTags } from "../tagged-fields.ts";
import type { UnknownTaggedField } from "../tagged-fields.ts";
import type { Writer } from "../writer.ts";

/** Commits a metadata transaction. Record type 24, version 0. */
export interface EndTransactionRecord {
  unknownTaggedFields: readonly UnknownTaggedField[];
}

/** The input of `encodeEndTransactionRecord`. */
export interface EndTransactionRecordDraft {
  unknownTaggedFields?: readonly UnknownTaggedField[] | undefined;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeEndTransactionRecord(
  writer: Writer,
  draft: EndTransactionRecordDraft,
  version: number,
): void {
  checkVersion("EndTransactionRecord", version, 0, 0);
  const unknown = draft.unknownTaggedFields ?? NO_UNKNOWN_TAGS;
  writer.uvarint(unknown.length);
  writeUnknownTags(writer, unknown, 0, Infinity);
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeEndTransactionRecord(reader: Reader, version: number): EndTransactionRecord {
  reader.begin("EndTransactionRecord", version, 0, 0);
  const unknownTaggedFields = reader.keepTags();
  return { unknownTaggedFields };
}
