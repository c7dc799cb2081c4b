// Generated from schema/api/offset-delete.schema by `npm run gen`: change that file, not this one.
import { checkVersion } from "../messages-errors.ts";
import { callOf } from "../generated-call.ts";
import type { Reader } from "../reader.ts";
import type { Writer } from "../writer.ts";

/** Deletes a group's committed offsets for partitions. Api key 47, version 0. */
export interface OffsetDeleteRequest {
  groupId: string;
  topics: OffsetDeleteRequestOffsetDeleteRequestTopic[];
}

export interface OffsetDeleteRequestOffsetDeleteRequestTopic {
  name: string;
  partitions: OffsetDeleteRequestOffsetDeleteRequestPartition[];
}

export interface OffsetDeleteRequestOffsetDeleteRequestPartition {
  partitionIndex: number;
}

/** The input of `encodeOffsetDeleteRequest`. */
export interface OffsetDeleteRequestDraft {
  groupId: string;
  topics: readonly OffsetDeleteRequestOffsetDeleteRequestTopicDraft[];
}

/** Part of the input of `encodeOffsetDeleteRequest`. */
export interface OffsetDeleteRequestOffsetDeleteRequestTopicDraft {
  name: string;
  partitions: readonly OffsetDeleteRequestOffsetDeleteRequestPartitionDraft[];
}

/** Part of the input of `encodeOffsetDeleteRequest`. */
export interface OffsetDeleteRequestOffsetDeleteRequestPartitionDraft {
  partitionIndex: number;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeOffsetDeleteRequest(
  writer: Writer,
  draft: OffsetDeleteRequestDraft,
  version: number,
): void {
  checkVersion("OffsetDeleteRequest", version, 0, 0);
  writer.string(draft.groupId, false);
  const topics = draft.topics;
  writer.count(topics.length, false);
  for (const element of topics)
    encodeOffsetDeleteRequestOffsetDeleteRequestTopic(writer, element, version);
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeOffsetDeleteRequest(reader: Reader, version: number): OffsetDeleteRequest {
  reader.begin("OffsetDeleteRequest", version, 0, 0);
  const groupId = reader.string("groupId", false);
  const topics: OffsetDeleteRequestOffsetDeleteRequestTopic[] =
    decodeOffsetDeleteRequestOffsetDeleteRequestTopicArray(
      reader,
      version,
      reader.count("topics", false, 6),
    );
  return { groupId, topics };
}

function encodeOffsetDeleteRequestOffsetDeleteRequestTopic(
  writer: Writer,
  draft: OffsetDeleteRequestOffsetDeleteRequestTopicDraft,
  version: number,
): void {
  writer.string(draft.name, false);
  const partitions = draft.partitions;
  writer.count(partitions.length, false);
  for (const element of partitions)
    encodeOffsetDeleteRequestOffsetDeleteRequestPartition(writer, element, version);
}

function decodeOffsetDeleteRequestOffsetDeleteRequestTopic(
  reader: Reader,
  version: number,
): OffsetDeleteRequestOffsetDeleteRequestTopic {
  const name = reader.string("OffsetDeleteRequestTopic.name", false);
  const partitions: OffsetDeleteRequestOffsetDeleteRequestPartition[] =
    decodeOffsetDeleteRequestOffsetDeleteRequestPartitionArray(
      reader,
      version,
      reader.count("OffsetDeleteRequestTopic.partitions", false, 4),
    );
  return { name, partitions };
}

function encodeOffsetDeleteRequestOffsetDeleteRequestPartition(
  writer: Writer,
  draft: OffsetDeleteRequestOffsetDeleteRequestPartitionDraft,
  _version: number,
): void {
  writer.int32(draft.partitionIndex);
}

function decodeOffsetDeleteRequestOffsetDeleteRequestPartition(
  reader: Reader,
  _version: number,
): OffsetDeleteRequestOffsetDeleteRequestPartition {
  const partitionIndex = reader.int32("OffsetDeleteRequestPartition.partitionIndex");
  return { partitionIndex };
}

function decodeOffsetDeleteRequestOffsetDeleteRequestTopicArray(
  reader: Reader,
  version: number,
  count: number,
): OffsetDeleteRequestOffsetDeleteRequestTopic[] {
  const elements = new Array<OffsetDeleteRequestOffsetDeleteRequestTopic>(count);
  for (let at = 0; at < count; at += 1)
    elements[at] = decodeOffsetDeleteRequestOffsetDeleteRequestTopic(reader, version);
  return elements;
}

function decodeOffsetDeleteRequestOffsetDeleteRequestPartitionArray(
  reader: Reader,
  version: number,
  count: number,
): OffsetDeleteRequestOffsetDeleteRequestPartition[] {
  const elements = new Array<OffsetDeleteRequestOffsetDeleteRequestPartition>(count);
  for (let at = 0; at < count; at += 1)
    elements[at] = decodeOffsetDeleteRequestOffsetDeleteRequestPartition(reader, version);
  return elements;
}

/** Api key 47, version 0. */
export interface OffsetDeleteResponse {
  errorCode: number;
  throttleTimeMs: number;
  topics: OffsetDeleteResponseOffsetDeleteResponseTopic[];
}

export interface OffsetDeleteResponseOffsetDeleteResponseTopic {
  name: string;
  partitions: OffsetDeleteResponseOffsetDeleteResponsePartition[];
}

export interface OffsetDeleteResponseOffsetDeleteResponsePartition {
  partitionIndex: number;
  errorCode: number;
}

/** The input of `encodeOffsetDeleteResponse`. */
export interface OffsetDeleteResponseDraft {
  errorCode: number;
  throttleTimeMs: number;
  topics: readonly OffsetDeleteResponseOffsetDeleteResponseTopicDraft[];
}

/** Part of the input of `encodeOffsetDeleteResponse`. */
export interface OffsetDeleteResponseOffsetDeleteResponseTopicDraft {
  name: string;
  partitions: readonly OffsetDeleteResponseOffsetDeleteResponsePartitionDraft[];
}

/** Part of the input of `encodeOffsetDeleteResponse`. */
export interface OffsetDeleteResponseOffsetDeleteResponsePartitionDraft {
  partitionIndex: number;
  errorCode: number;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeOffsetDeleteResponse(
  writer: Writer,
  draft: OffsetDeleteResponseDraft,
  version: number,
): void {
  checkVersion("OffsetDeleteResponse", version, 0, 0);
  writer.int16(draft.errorCode);
  writer.int32(draft.throttleTimeMs);
  const topics = draft.topics;
  writer.count(topics.length, false);
  for (const element of topics)
    encodeOffsetDeleteResponseOffsetDeleteResponseTopic(writer, element, version);
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeOffsetDeleteResponse(reader: Reader, version: number): OffsetDeleteResponse {
  reader.begin("OffsetDeleteResponse", version, 0, 0);
  const errorCode = reader.int16("errorCode");
  const throttleTimeMs = reader.int32("throttleTimeMs");
  const topics: OffsetDeleteResponseOffsetDeleteResponseTopic[] =
    decodeOffsetDeleteResponseOffsetDeleteResponseTopicArray(
      reader,
      version,
      reader.count("topics", false, 6),
    );
  return { errorCode, throttleTimeMs, topics };
}

function encodeOffsetDeleteResponseOffsetDeleteResponseTopic(
  writer: Writer,
  draft: OffsetDeleteResponseOffsetDeleteResponseTopicDraft,
  version: number,
): void {
  writer.string(draft.name, false);
  const partitions = draft.partitions;
  writer.count(partitions.length, false);
  for (const element of partitions)
    encodeOffsetDeleteResponseOffsetDeleteResponsePartition(writer, element, version);
}

function decodeOffsetDeleteResponseOffsetDeleteResponseTopic(
  reader: Reader,
  version: number,
): OffsetDeleteResponseOffsetDeleteResponseTopic {
  const name = reader.string("OffsetDeleteResponseTopic.name", false);
  const partitions: OffsetDeleteResponseOffsetDeleteResponsePartition[] =
    decodeOffsetDeleteResponseOffsetDeleteResponsePartitionArray(
      reader,
      version,
      reader.count("OffsetDeleteResponseTopic.partitions", false, 6),
    );
  return { name, partitions };
}

function encodeOffsetDeleteResponseOffsetDeleteResponsePartition(
  writer: Writer,
  draft: OffsetDeleteResponseOffsetDeleteResponsePartitionDraft,
  _version: number,
): void {
  writer.int32(draft.partitionIndex);
  writer.int16(draft.errorCode);
}

function decodeOffsetDeleteResponseOffsetDeleteResponsePartition(
  reader: Reader,
  _version: number,
): OffsetDeleteResponseOffsetDeleteResponsePartition {
  const partitionIndex = reader.int32("OffsetDeleteResponsePartition.partitionIndex");
  const errorCode = reader.int16("OffsetDeleteResponsePartition.errorCode");
  return { partitionIndex, errorCode };
}

function decodeOffsetDeleteResponseOffsetDeleteResponseTopicArray(
  reader: Reader,
  version: number,
  count: number,
): OffsetDeleteResponseOffsetDeleteResponseTopic[] {
  const elements = new Array<OffsetDeleteResponseOffsetDeleteResponseTopic>(count);
  for (let at = 0; at < count; at += 1)
    elements[at] = decodeOffsetDeleteResponseOffsetDeleteResponseTopic(reader, version);
  return elements;
}

function decodeOffsetDeleteResponseOffsetDeleteResponsePartitionArray(
  reader: Reader,
  version: number,
  count: number,
): OffsetDeleteResponseOffsetDeleteResponsePartition[] {
  const elements = new Array<OffsetDeleteResponseOffsetDeleteResponsePartition>(count);
  for (let at = 0; at < count; at += 1)
    elements[at] = decodeOffsetDeleteResponseOffsetDeleteResponsePartition(reader, version);
  return elements;
}

/** OffsetDelete in all stable versions, for `Connection.request`. */
export const offsetDeleteCall = /* @__PURE__ */ callOf(
  "OffsetDelete",
  encodeOffsetDeleteRequest,
  decodeOffsetDeleteResponse,
);
