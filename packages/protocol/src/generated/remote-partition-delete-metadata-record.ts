// Generated from schema/storage/remote-partition-delete-metadata-record.schema by `npm run gen`: change that file, not this one.
import { checkVersion } from "../messages-errors.ts";
import type { Reader } from "../reader.ts";
import { NO_UNKNOWN_TAGS, writeUnknownTags } from "../tagged-fields.ts";
import type { UnknownTaggedField } from "../tagged-fields.ts";
import type { Writer } from "../writer.ts";

/** Tiered storage: a partition's remote segments are being deleted. Record type 2, version 0. */
export interface RemotePartitionDeleteMetadataRecord {
  topicIdPartition: RemotePartitionDeleteMetadataRecordTopicIdPartitionEntry;
  brokerId: number;
  eventTimestampMs: number;
  remotePartitionDeleteState: number;
  unknownTaggedFields: readonly UnknownTaggedField[];
}

export interface RemotePartitionDeleteMetadataRecordTopicIdPartitionEntry {
  name: string;
  id: string;
  partition: number;
  unknownTaggedFields: readonly UnknownTaggedField[];
}

/** The input of `encodeRemotePartitionDeleteMetadataRecord`. */
export interface RemotePartitionDeleteMetadataRecordDraft {
  topicIdPartition: RemotePartitionDeleteMetadataRecordTopicIdPartitionEntryDraft;
  brokerId: number;
  eventTimestampMs: number;
  remotePartitionDeleteState: number;
  unknownTaggedFields?: readonly UnknownTaggedField[] | undefined;
}

/** Part of the input of `encodeRemotePartitionDeleteMetadataRecord`. */
export interface RemotePartitionDeleteMetadataRecordTopicIdPartitionEntryDraft {
  name: string;
  id: string;
  partition: number;
  unknownTaggedFields?: readonly UnknownTaggedField[] | undefined;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeRemotePartitionDeleteMetadataRecord(
  writer: Writer,
  draft: RemotePartitionDeleteMetadataRecordDraft,
  version: number,
): void {
  checkVersion("RemotePartitionDeleteMetadataRecord", version, 0, 0);
  const topicIdPartition = draft.topicIdPartition;
  encodeRemotePartitionDeleteMetadataRecordTopicIdPartitionEntry(writer, topicIdPartition, version);
  writer.int32(draft.brokerId);
  writer.int64(draft.eventTimestampMs);
  writer.int8(draft.remotePartitionDeleteState);
  const unknown = draft.unknownTaggedFields ?? NO_UNKNOWN_TAGS;
  writer.uvarint(unknown.length);
  writeUnknownTags(writer, unknown, 0, Infinity);
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeRemotePartitionDeleteMetadataRecord(
  reader: Reader,
  version: number,
): RemotePartitionDeleteMetadataRecord {
  reader.begin("RemotePartitionDeleteMetadataRecord", version, 0, 0);
  const topicIdPartition = decodeRemotePartitionDeleteMetadataRecordTopicIdPartitionEntry(
    reader,
    version,
  );
  const brokerId = reader.int32("brokerId");
  const eventTimestampMs = reader.int64("eventTimestampMs");
  const remotePartitionDeleteState = reader.int8("remotePartitionDeleteState");
  const unknownTaggedFields = reader.keepTags();
  return {
    topicIdPartition,
    brokerId,
    eventTimestampMs,
    remotePartitionDeleteState,
    unknownTaggedFields,
  };
}

function encodeRemotePartitionDeleteMetadataRecordTopicIdPartitionEntry(
  writer: Writer,
  draft: RemotePartitionDeleteMetadataRecordTopicIdPartitionEntryDraft,
  _version: number,
): void {
  writer.string(draft.name, true);
  writer.uuid(draft.id);
  writer.int32(draft.partition);
  const unknown = draft.unknownTaggedFields ?? NO_UNKNOWN_TAGS;
  writer.uvarint(unknown.length);
  writeUnknownTags(writer, unknown, 0, Infinity);
}

function decodeRemotePartitionDeleteMetadataRecordTopicIdPartitionEntry(
  reader: Reader,
  _version: number,
): RemotePartitionDeleteMetadataRecordTopicIdPartitionEntry {
  const name = reader.string("TopicIdPartitionEntry.name", true);
  const id = reader.uuid("TopicIdPartitionEntry.id");
  const partition = reader.int32("TopicIdPartitionEntry.partition");
  const unknownTaggedFields = reader.keepTags();
  return { name, id, partition, unknownTaggedFields };
}
