// Generated from schema/metadata/remove-topic-record.schema by `npm run gen`: change that file, not this one.
import { checkVersion } from "../messages-errors.ts";
import type { Reader } from "../reader.ts";
import { NO_UNKNOWN_TAGS, writeUnknownTags } from "../tagged-fields.ts";
import type { UnknownTaggedField } from "../tagged-fields.ts";
import type { Writer } from "../writer.ts";

/** Deletes a topic, with its partitions and configuration. Record type 9, version 0. */
export interface RemoveTopicRecord {
  topicId: string;
  unknownTaggedFields: readonly UnknownTaggedField[];
}

/** The input of `encodeRemoveTopicRecord`. */
export interface RemoveTopicRecordDraft {
  topicId: string;
  unknownTaggedFields?: readonly UnknownTaggedField[] | undefined;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeRemoveTopicRecord(
  writer: Writer,
  draft: RemoveTopicRecordDraft,
  version: number,
): void {
  checkVersion("RemoveTopicRecord", version, 0, 0);
  writer.uuid(draft.topicId);
  const unknown = draft.unknownTaggedFields ?? NO_UNKNOWN_TAGS;
  writer.uvarint(unknown.length);
  writeUnknownTags(writer, unknown, 0, Infinity);
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeRemoveTopicRecord(reader: Reader, version: number): RemoveTopicRecord {
  reader.begin("RemoveTopicRecord", version, 0, 0);
  const topicId = reader.uuid("topicId");
  const unknownTaggedFields = reader.keepTags();
  return { topicId, unknownTaggedFields };
}
