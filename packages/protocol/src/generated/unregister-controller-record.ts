// Generated from schema/metadata/unregister-controller-record.schema by `npm run gen`: change that file, not this one.
import { checkVersion } from "../messages-errors.ts";
import type { Reader } from "../reader.ts";
import { NO_UNKNOWN_TAGS, writeUnknownTags } from "../tagged-fields.ts";
import type { UnknownTaggedField } from "../tagged-fields.ts";
import type { Writer } from "../writer.ts";

/** Unregisters a controller. Record type 29, version 0. */
export interface UnregisterControllerRecord {
  controllerId: number;
  unknownTaggedFields: readonly UnknownTaggedField[];
}

/** The input of `encodeUnregisterControllerRecord`. */
export interface UnregisterControllerRecordDraft {
  controllerId: number;
  unknownTaggedFields?: readonly UnknownTaggedField[] | undefined;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeUnregisterControllerRecord(
  writer: Writer,
  draft: UnregisterControllerRecordDraft,
  version: number,
): void {
  checkVersion("UnregisterControllerRecord", version, 0, 0);
  writer.int32(draft.controllerId);
  const unknown = draft.unknownTaggedFields ?? NO_UNKNOWN_TAGS;
  writer.uvarint(unknown.length);
  writeUnknownTags(writer, unknown, 0, Infinity);
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeUnregisterControllerRecord(
  reader: Reader,
  version: number,
): UnregisterControllerRecord {
  reader.begin("UnregisterControllerRecord", version, 0, 0);
  const controllerId = reader.int32("controllerId");
  const unknownTaggedFields = reader.keepTags();
  return { controllerId, unknownTaggedFields };
}
