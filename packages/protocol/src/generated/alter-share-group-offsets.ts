// Generated from schema/api/alter-share-group-offsets.schema by `npm run gen`: change that file, not this one.
import { checkVersion } from "../messages-errors.ts";
import { callOf } from "../generated-call.ts";
import type { Reader } from "../reader.ts";
import type { Writer } from "../writer.ts";

/** Sets the start offsets of a share group. Api key 91, version 0. */
export interface AlterShareGroupOffsetsRequest {
  groupId: string;
  topics: AlterShareGroupOffsetsRequestAlterShareGroupOffsetsRequestTopic[];
}

export interface AlterShareGroupOffsetsRequestAlterShareGroupOffsetsRequestTopic {
  topicName: string;
  partitions: AlterShareGroupOffsetsRequestAlterShareGroupOffsetsRequestPartition[];
}

export interface AlterShareGroupOffsetsRequestAlterShareGroupOffsetsRequestPartition {
  partitionIndex: number;
  startOffset: number;
}

/** The input of `encodeAlterShareGroupOffsetsRequest`. */
export interface AlterShareGroupOffsetsRequestDraft {
  groupId: string;
  topics: readonly AlterShareGroupOffsetsRequestAlterShareGroupOffsetsRequestTopicDraft[];
}

/** Part of the input of `encodeAlterShareGroupOffsetsRequest`. */
export interface AlterShareGroupOffsetsRequestAlterShareGroupOffsetsRequestTopicDraft {
  topicName: string;
  partitions: readonly AlterShareGroupOffsetsRequestAlterShareGroupOffsetsRequestPartitionDraft[];
}

/** Part of the input of `encodeAlterShareGroupOffsetsRequest`. */
export interface AlterShareGroupOffsetsRequestAlterShareGroupOffsetsRequestPartitionDraft {
  partitionIndex: number;
  startOffset: number;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeAlterShareGroupOffsetsRequest(
  writer: Writer,
  draft: AlterShareGroupOffsetsRequestDraft,
  version: number,
): void {
  checkVersion("AlterShareGroupOffsetsRequest", version, 0, 0);
  writer.string(draft.groupId, true);
  const topics = draft.topics;
  writer.count(topics.length, true);
  for (const element of topics)
    encodeAlterShareGroupOffsetsRequestAlterShareGroupOffsetsRequestTopic(writer, element, version);
  writer.uvarint(0);
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeAlterShareGroupOffsetsRequest(
  reader: Reader,
  version: number,
): AlterShareGroupOffsetsRequest {
  reader.begin("AlterShareGroupOffsetsRequest", version, 0, 0);
  const groupId = reader.string("groupId", true);
  const topics: AlterShareGroupOffsetsRequestAlterShareGroupOffsetsRequestTopic[] =
    decodeAlterShareGroupOffsetsRequestAlterShareGroupOffsetsRequestTopicArray(
      reader,
      version,
      reader.count("topics", true, 3),
    );
  reader.skipTags();
  return { groupId, topics };
}

function encodeAlterShareGroupOffsetsRequestAlterShareGroupOffsetsRequestTopic(
  writer: Writer,
  draft: AlterShareGroupOffsetsRequestAlterShareGroupOffsetsRequestTopicDraft,
  version: number,
): void {
  writer.string(draft.topicName, true);
  const partitions = draft.partitions;
  writer.count(partitions.length, true);
  for (const element of partitions)
    encodeAlterShareGroupOffsetsRequestAlterShareGroupOffsetsRequestPartition(
      writer,
      element,
      version,
    );
  writer.uvarint(0);
}

function decodeAlterShareGroupOffsetsRequestAlterShareGroupOffsetsRequestTopic(
  reader: Reader,
  version: number,
): AlterShareGroupOffsetsRequestAlterShareGroupOffsetsRequestTopic {
  const topicName = reader.string("AlterShareGroupOffsetsRequestTopic.topicName", true);
  const partitions: AlterShareGroupOffsetsRequestAlterShareGroupOffsetsRequestPartition[] =
    decodeAlterShareGroupOffsetsRequestAlterShareGroupOffsetsRequestPartitionArray(
      reader,
      version,
      reader.count("AlterShareGroupOffsetsRequestTopic.partitions", true, 13),
    );
  reader.skipTags();
  return { topicName, partitions };
}

function encodeAlterShareGroupOffsetsRequestAlterShareGroupOffsetsRequestPartition(
  writer: Writer,
  draft: AlterShareGroupOffsetsRequestAlterShareGroupOffsetsRequestPartitionDraft,
  _version: number,
): void {
  writer.int32(draft.partitionIndex);
  writer.int64(draft.startOffset);
  writer.uvarint(0);
}

function decodeAlterShareGroupOffsetsRequestAlterShareGroupOffsetsRequestPartition(
  reader: Reader,
  _version: number,
): AlterShareGroupOffsetsRequestAlterShareGroupOffsetsRequestPartition {
  const partitionIndex = reader.int32("AlterShareGroupOffsetsRequestPartition.partitionIndex");
  const startOffset = reader.int64("AlterShareGroupOffsetsRequestPartition.startOffset");
  reader.skipTags();
  return { partitionIndex, startOffset };
}

function decodeAlterShareGroupOffsetsRequestAlterShareGroupOffsetsRequestTopicArray(
  reader: Reader,
  version: number,
  count: number,
): AlterShareGroupOffsetsRequestAlterShareGroupOffsetsRequestTopic[] {
  const elements = new Array<AlterShareGroupOffsetsRequestAlterShareGroupOffsetsRequestTopic>(
    count,
  );
  for (let at = 0; at < count; at += 1)
    elements[at] = decodeAlterShareGroupOffsetsRequestAlterShareGroupOffsetsRequestTopic(
      reader,
      version,
    );
  return elements;
}

function decodeAlterShareGroupOffsetsRequestAlterShareGroupOffsetsRequestPartitionArray(
  reader: Reader,
  version: number,
  count: number,
): AlterShareGroupOffsetsRequestAlterShareGroupOffsetsRequestPartition[] {
  const elements = new Array<AlterShareGroupOffsetsRequestAlterShareGroupOffsetsRequestPartition>(
    count,
  );
  for (let at = 0; at < count; at += 1)
    elements[at] = decodeAlterShareGroupOffsetsRequestAlterShareGroupOffsetsRequestPartition(
      reader,
      version,
    );
  return elements;
}

/** Api key 91, version 0. */
export interface AlterShareGroupOffsetsResponse {
  throttleTimeMs: number;
  errorCode: number;
  errorMessage: string | null;
  responses: AlterShareGroupOffsetsResponseAlterShareGroupOffsetsResponseTopic[];
}

export interface AlterShareGroupOffsetsResponseAlterShareGroupOffsetsResponseTopic {
  topicName: string;
  topicId: string;
  partitions: AlterShareGroupOffsetsResponseAlterShareGroupOffsetsResponsePartition[];
}

export interface AlterShareGroupOffsetsResponseAlterShareGroupOffsetsResponsePartition {
  partitionIndex: number;
  errorCode: number;
  errorMessage: string | null;
}

/** The input of `encodeAlterShareGroupOffsetsResponse`. */
export interface AlterShareGroupOffsetsResponseDraft {
  throttleTimeMs: number;
  errorCode: number;
  errorMessage?: string | null | undefined;
  responses: readonly AlterShareGroupOffsetsResponseAlterShareGroupOffsetsResponseTopicDraft[];
}

/** Part of the input of `encodeAlterShareGroupOffsetsResponse`. */
export interface AlterShareGroupOffsetsResponseAlterShareGroupOffsetsResponseTopicDraft {
  topicName: string;
  topicId: string;
  partitions: readonly AlterShareGroupOffsetsResponseAlterShareGroupOffsetsResponsePartitionDraft[];
}

/** Part of the input of `encodeAlterShareGroupOffsetsResponse`. */
export interface AlterShareGroupOffsetsResponseAlterShareGroupOffsetsResponsePartitionDraft {
  partitionIndex: number;
  errorCode: number;
  errorMessage?: string | null | undefined;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeAlterShareGroupOffsetsResponse(
  writer: Writer,
  draft: AlterShareGroupOffsetsResponseDraft,
  version: number,
): void {
  checkVersion("AlterShareGroupOffsetsResponse", version, 0, 0);
  writer.int32(draft.throttleTimeMs);
  writer.int16(draft.errorCode);
  writer.nullableString(draft.errorMessage ?? null, true);
  const responses = draft.responses;
  writer.count(responses.length, true);
  for (const element of responses)
    encodeAlterShareGroupOffsetsResponseAlterShareGroupOffsetsResponseTopic(
      writer,
      element,
      version,
    );
  writer.uvarint(0);
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeAlterShareGroupOffsetsResponse(
  reader: Reader,
  version: number,
): AlterShareGroupOffsetsResponse {
  reader.begin("AlterShareGroupOffsetsResponse", version, 0, 0);
  const throttleTimeMs = reader.int32("throttleTimeMs");
  const errorCode = reader.int16("errorCode");
  const errorMessage = reader.nullableString("errorMessage", true);
  const responses: AlterShareGroupOffsetsResponseAlterShareGroupOffsetsResponseTopic[] =
    decodeAlterShareGroupOffsetsResponseAlterShareGroupOffsetsResponseTopicArray(
      reader,
      version,
      reader.count("responses", true, 19),
    );
  reader.skipTags();
  return { throttleTimeMs, errorCode, errorMessage, responses };
}

function encodeAlterShareGroupOffsetsResponseAlterShareGroupOffsetsResponseTopic(
  writer: Writer,
  draft: AlterShareGroupOffsetsResponseAlterShareGroupOffsetsResponseTopicDraft,
  version: number,
): void {
  writer.string(draft.topicName, true);
  writer.uuid(draft.topicId);
  const partitions = draft.partitions;
  writer.count(partitions.length, true);
  for (const element of partitions)
    encodeAlterShareGroupOffsetsResponseAlterShareGroupOffsetsResponsePartition(
      writer,
      element,
      version,
    );
  writer.uvarint(0);
}

function decodeAlterShareGroupOffsetsResponseAlterShareGroupOffsetsResponseTopic(
  reader: Reader,
  version: number,
): AlterShareGroupOffsetsResponseAlterShareGroupOffsetsResponseTopic {
  const topicName = reader.string("AlterShareGroupOffsetsResponseTopic.topicName", true);
  const topicId = reader.uuid("AlterShareGroupOffsetsResponseTopic.topicId");
  const partitions: AlterShareGroupOffsetsResponseAlterShareGroupOffsetsResponsePartition[] =
    decodeAlterShareGroupOffsetsResponseAlterShareGroupOffsetsResponsePartitionArray(
      reader,
      version,
      reader.count("AlterShareGroupOffsetsResponseTopic.partitions", true, 8),
    );
  reader.skipTags();
  return { topicName, topicId, partitions };
}

function encodeAlterShareGroupOffsetsResponseAlterShareGroupOffsetsResponsePartition(
  writer: Writer,
  draft: AlterShareGroupOffsetsResponseAlterShareGroupOffsetsResponsePartitionDraft,
  _version: number,
): void {
  writer.int32(draft.partitionIndex);
  writer.int16(draft.errorCode);
  writer.nullableString(draft.errorMessage ?? null, true);
  writer.uvarint(0);
}

function decodeAlterShareGroupOffsetsResponseAlterShareGroupOffsetsResponsePartition(
  reader: Reader,
  _version: number,
): AlterShareGroupOffsetsResponseAlterShareGroupOffsetsResponsePartition {
  const partitionIndex = reader.int32("AlterShareGroupOffsetsResponsePartition.partitionIndex");
  const errorCode = reader.int16("AlterShareGroupOffsetsResponsePartition.errorCode");
  const errorMessage = reader.nullableString(
    "AlterShareGroupOffsetsResponsePartition.errorMessage",
    true,
  );
  reader.skipTags();
  return { partitionIndex, errorCode, errorMessage };
}

function decodeAlterShareGroupOffsetsResponseAlterShareGroupOffsetsResponseTopicArray(
  reader: Reader,
  version: number,
  count: number,
): AlterShareGroupOffsetsResponseAlterShareGroupOffsetsResponseTopic[] {
  const elements = new Array<AlterShareGroupOffsetsResponseAlterShareGroupOffsetsResponseTopic>(
    count,
  );
  for (let at = 0; at < count; at += 1)
    elements[at] = decodeAlterShareGroupOffsetsResponseAlterShareGroupOffsetsResponseTopic(
      reader,
      version,
    );
  return elements;
}

function decodeAlterShareGroupOffsetsResponseAlterShareGroupOffsetsResponsePartitionArray(
  reader: Reader,
  version: number,
  count: number,
): AlterShareGroupOffsetsResponseAlterShareGroupOffsetsResponsePartition[] {
  const elements = new Array<AlterShareGroupOffsetsResponseAlterShareGroupOffsetsResponsePartition>(
    count,
  );
  for (let at = 0; at < count; at += 1)
    elements[at] = decodeAlterShareGroupOffsetsResponseAlterShareGroupOffsetsResponsePartition(
      reader,
      version,
    );
  return elements;
}

/** AlterShareGroupOffsets in all stable versions, for `Connection.request`. */
export const alterShareGroupOffsetsCall = /* @__PURE__ */ callOf(
  "AlterShareGroupOffsets",
  encodeAlterShareGroupOffsetsRequest,
  decodeAlterShareGroupOffsetsResponse,
);
