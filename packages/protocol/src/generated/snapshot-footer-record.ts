// Generated from schema/control/snapshot-footer-record.schema by `npm run gen`: change that file, not this one.
import { checkVersion } from "../messages-errors.ts";
import type { Reader } from "../reader.ts";
import { NO_UNKNOWN_TAGS, writeUnknownTags } from "../tagged-fields.ts";
import type { UnknownTaggedField } from "../tagged-fields.ts";
import type { Writer } from "../writer.ts";

/** The control record that ends a snapshot. A snapshot without it is incomplete. Version 0. */
export interface SnapshotFooterRecord {
  version: number;
  unknownTaggedFields: readonly UnknownTaggedField[];
}

/** The input of `encodeSnapshotFooterRecord`. */
export interface SnapshotFooterRecordDraft {
  version: number;
  unknownTaggedFields?: readonly UnknownTaggedField[] | undefined;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeSnapshotFooterRecord(
  writer: Writer,
  draft: SnapshotFooterRecordDraft,
  version: number,
): void {
  checkVersion("SnapshotFooterRecord", version, 0, 0);
  writer.int16(draft.version);
  const unknown = draft.unknownTaggedFields ?? NO_UNKNOWN_TAGS;
  writer.uvarint(unknown.length);
  writeUnknownTags(writer, unknown, 0, Infinity);
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeSnapshotFooterRecord(reader: Reader, version: number): SnapshotFooterRecord {
  reader.begin("SnapshotFooterRecord", version, 0, 0);
  const versionValue = reader.int16("version");
  const unknownTaggedFields = reader.keepTags();
  return { version: versionValue, unknownTaggedFields };
}
