// Generated from schema/metadata/unregister-controller-record.schema by `npm run gen`: change that file, not this one.
import { checkVersion } from "../messages-errors.ts";
import type { Reader } from "../reader.ts";
import { NO_UNKNOWN_TAGS, writeUnknownTags } from "../tagged-fields.ts";
import type { UnknownTaggedField } from "../tagged-fields.ts";
import type { Writer } from "../writer.ts";

/** A controller is no longer part of the cluster. Record type 29, version 0. */
export interface UnregisterControllerRecord {
  controllerId: number;
  unknownTaggedFields: readonly UnknownTaggedField[];
}

/** What `encodeUnregisterControllerRecord` takes. */
export interface UnregisterControllerRecordDraft {
  controllerId: number;
  unknownTaggedFields?: readonly UnknownTaggedField[] | undefined;
}

/** A field that `version` lacks is left out; one that is set and may not be ignored is an error. */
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

/** Throws DecodeError on bytes that are no such message. */
export function decodeUnregisterControllerRecord(
  reader: Reader,
  version: number,
): UnregisterControllerRecord {
  reader.begin("UnregisterControllerRecord", version, 0, 0);
  const controllerId = reader.int32("controllerId");
  const unknownTaggedFields = reader.keepTags();
  return { controllerId, unknownTaggedFields };
}
