// Generated from schema/metadata/remove-access-control-entry-record.schema by `npm run gen`: change that file, not this one.
import { checkVersion } from "../messages-errors.ts";
import type { Reader } from "../reader.ts";
import { NO_UNKNOWN_TAGS, writeUnknownTags } from "../tagged-fields.ts";
import type { UnknownTaggedField } from "../tagged-fields.ts";
import type { Writer } from "../writer.ts";

/** Deletes an ACL. Record type 19, version 0. */
export interface RemoveAccessControlEntryRecord {
  id: string;
  unknownTaggedFields: readonly UnknownTaggedField[];
}

/** The input of `encodeRemoveAccessControlEntryRecord`. */
export interface RemoveAccessControlEntryRecordDraft {
  id: string;
  unknownTaggedFields?: readonly UnknownTaggedField[] | undefined;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeRemoveAccessControlEntryRecord(
  writer: Writer,
  draft: RemoveAccessControlEntryRecordDraft,
  version: number,
): void {
  checkVersion("RemoveAccessControlEntryRecord", version, 0, 0);
  writer.uuid(draft.id);
  const unknown = draft.unknownTaggedFields ?? NO_UNKNOWN_TAGS;
  writer.uvarint(unknown.length);
  writeUnknownTags(writer, unknown, 0, Infinity);
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeRemoveAccessControlEntryRecord(
  reader: Reader,
  version: number,
): RemoveAccessControlEntryRecord {
  reader.begin("RemoveAccessControlEntryRecord", version, 0, 0);
  const id = reader.uuid("id");
  const unknownTaggedFields = reader.keepTags();
  return { id, unknownTaggedFields };
}
