// Generated from schema/group/streams-group-target-assignment-metadata-record.schema by `npm run gen`: change that file, not this one.
import { checkVersion } from "../messages-errors.ts";
import type { Reader } from "../reader.ts";
import { NO_UNKNOWN_TAGS, writeUnknownTags } from "../tagged-fields.ts";
import type { UnknownTaggedField } from "../tagged-fields.ts";
import type { Writer } from "../writer.ts";

/** The epoch of a streams group's target assignment. Record type 20, version 0. */
export interface StreamsGroupTargetAssignmentMetadataKey {
  groupId: string;
}

/** The input of `encodeStreamsGroupTargetAssignmentMetadataKey`. */
export interface StreamsGroupTargetAssignmentMetadataKeyDraft {
  groupId: string;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeStreamsGroupTargetAssignmentMetadataKey(
  writer: Writer,
  draft: StreamsGroupTargetAssignmentMetadataKeyDraft,
  version: number,
): void {
  checkVersion("StreamsGroupTargetAssignmentMetadataKey", version, 0, 0);
  writer.string(draft.groupId, false);
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeStreamsGroupTargetAssignmentMetadataKey(
  reader: Reader,
  version: number,
): StreamsGroupTargetAssignmentMetadataKey {
  reader.begin("StreamsGroupTargetAssignmentMetadataKey", version, 0, 0);
  const groupId = reader.string("groupId", false);
  return { groupId };
}

/** Record type 20, version 0. */
export interface StreamsGroupTargetAssignmentMetadataValue {
  assignmentEpoch: number;
  assignmentTimestamp: number;
  unknownTaggedFields: readonly UnknownTaggedField[];
}

/** The input of `encodeStreamsGroupTargetAssignmentMetadataValue`. */
export interface StreamsGroupTargetAssignmentMetadataValueDraft {
  assignmentEpoch: number;
  assignmentTimestamp?: number | undefined;
  unknownTaggedFields?: readonly UnknownTaggedField[] | undefined;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeStreamsGroupTargetAssignmentMetadataValue(
  writer: Writer,
  draft: StreamsGroupTargetAssignmentMetadataValueDraft,
  version: number,
): void {
  checkVersion("StreamsGroupTargetAssignmentMetadataValue", version, 0, 0);
  writer.int32(draft.assignmentEpoch);
  const assignmentTimestamp = draft.assignmentTimestamp ?? 0;
  const hasAssignmentTimestamp = assignmentTimestamp !== 0;
  const unknown = draft.unknownTaggedFields ?? NO_UNKNOWN_TAGS;
  writer.uvarint((hasAssignmentTimestamp ? 1 : 0) + unknown.length);
  let next = 0;
  if (hasAssignmentTimestamp) {
    next = writeUnknownTags(writer, unknown, next, 0);
    const mark = writer.beginTag(0);
    writer.int64(assignmentTimestamp);
    writer.endTag(mark);
  }
  writeUnknownTags(writer, unknown, next, Infinity);
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeStreamsGroupTargetAssignmentMetadataValue(
  reader: Reader,
  version: number,
): StreamsGroupTargetAssignmentMetadataValue {
  reader.begin("StreamsGroupTargetAssignmentMetadataValue", version, 0, 0);
  const assignmentEpoch = reader.int32("assignmentEpoch");
  let assignmentTimestamp: number = 0;
  let unknownTaggedFields = NO_UNKNOWN_TAGS;
  for (let tags = reader.tagCount(1); tags > 0; tags -= 1) {
    const tag = reader.uvarint("tag");
    const end = reader.tagEnd();
    if (tag === 0) {
      assignmentTimestamp = reader.int64("assignmentTimestamp");
      reader.closeTag(tag, end);
    } else {
      unknownTaggedFields = reader.keepTag(unknownTaggedFields, tag, end);
    }
  }
  return { assignmentEpoch, assignmentTimestamp, unknownTaggedFields };
}
