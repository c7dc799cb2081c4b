// Generated from schema/metadata/clear-elr-record.schema by `npm run gen`: change that file, not this one.
import { checkVersion } from "../messages-errors.ts";
import type { Reader } from "../reader.ts";
import { NO_UNKNOWN_TAGS, writeUnknownTags } from "../tagged-fields.ts";
import type { UnknownTaggedField } from "../tagged-fields.ts";
import type { Writer } from "../writer.ts";

/**
 * Clears the eligible leader replicas of one topic, or of all topics. Record type 28, version
 * 0.
 */
export interface ClearElrRecord {
  topicName: string;
  unknownTaggedFields: readonly UnknownTaggedField[];
}

/** The input of `encodeClearElrRecord`. */
export interface ClearElrRecordDraft {
  topicName: string;
  unknownTaggedFields?: readonly UnknownTaggedField[] | undefined;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeClearElrRecord(
  writer: Writer,
  draft: ClearElrRecordDraft,
  version: number,
): void {
  checkVersion("ClearElrRecord", version, 0, 0);
  writer.string(draft.topicName, true);
  const unknown = draft.unknownTaggedFields ?? NO_UNKNOWN_TAGS;
  writer.uvarint(unknown.length);
  writeUnknownTags(writer, unknown, 0, Infinity);
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeClearElrRecord(reader: Reader, version: number): ClearElrRecord {
  reader.begin("ClearElrRecord", version, 0, 0);
  const topicName = reader.string("topicName", true);
  const unknownTaggedFields = reader.keepTags();
  return { topicName, unknownTaggedFields };
}
