// Generated from schema/api/read-share-group-state.schema by `npm run gen`: change that file, not this one.
import { checkVersion } from "../messages-errors.ts";
import { callOf } from "../generated-call.ts";
import type { Reader } from "../reader.ts";
import type { Writer } from "../writer.ts";

/** Reads the delivery state of share partitions. Api key 84, version 0. */
export interface ReadShareGroupStateRequest {
  groupId: string;
  topics: ReadShareGroupStateRequestReadStateData[];
}

export interface ReadShareGroupStateRequestReadStateData {
  topicId: string;
  partitions: ReadShareGroupStateRequestPartitionData[];
}

export interface ReadShareGroupStateRequestPartitionData {
  partition: number;
  leaderEpoch: number;
}

/** The input of `encodeReadShareGroupStateRequest`. */
export interface ReadShareGroupStateRequestDraft {
  groupId: string;
  topics: readonly ReadShareGroupStateRequestReadStateDataDraft[];
}

/** Part of the input of `encodeReadShareGroupStateRequest`. */
export interface ReadShareGroupStateRequestReadStateDataDraft {
  topicId: string;
  partitions: readonly ReadShareGroupStateRequestPartitionDataDraft[];
}

/** Part of the input of `encodeReadShareGroupStateRequest`. */
export interface ReadShareGroupStateRequestPartitionDataDraft {
  partition: number;
  leaderEpoch: number;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeReadShareGroupStateRequest(
  writer: Writer,
  draft: ReadShareGroupStateRequestDraft,
  version: number,
): void {
  checkVersion("ReadShareGroupStateRequest", version, 0, 0);
  writer.string(draft.groupId, true);
  const topics = draft.topics;
  writer.count(topics.length, true);
  for (const element of topics)
    encodeReadShareGroupStateRequestReadStateData(writer, element, version);
  writer.uvarint(0);
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeReadShareGroupStateRequest(
  reader: Reader,
  version: number,
): ReadShareGroupStateRequest {
  reader.begin("ReadShareGroupStateRequest", version, 0, 0);
  const groupId = reader.string("groupId", true);
  const topics: ReadShareGroupStateRequestReadStateData[] =
    decodeReadShareGroupStateRequestReadStateDataArray(
      reader,
      version,
      reader.count("topics", true, 18),
    );
  reader.skipTags();
  return { groupId, topics };
}

function encodeReadShareGroupStateRequestReadStateData(
  writer: Writer,
  draft: ReadShareGroupStateRequestReadStateDataDraft,
  version: number,
): void {
  writer.uuid(draft.topicId);
  const partitions = draft.partitions;
  writer.count(partitions.length, true);
  for (const element of partitions)
    encodeReadShareGroupStateRequestPartitionData(writer, element, version);
  writer.uvarint(0);
}

function decodeReadShareGroupStateRequestReadStateData(
  reader: Reader,
  version: number,
): ReadShareGroupStateRequestReadStateData {
  const topicId = reader.uuid("ReadStateData.topicId");
  const partitions: ReadShareGroupStateRequestPartitionData[] =
    decodeReadShareGroupStateRequestPartitionDataArray(
      reader,
      version,
      reader.count("ReadStateData.partitions", true, 9),
    );
  reader.skipTags();
  return { topicId, partitions };
}

function encodeReadShareGroupStateRequestPartitionData(
  writer: Writer,
  draft: ReadShareGroupStateRequestPartitionDataDraft,
  _version: number,
): void {
  writer.int32(draft.partition);
  writer.int32(draft.leaderEpoch);
  writer.uvarint(0);
}

function decodeReadShareGroupStateRequestPartitionData(
  reader: Reader,
  _version: number,
): ReadShareGroupStateRequestPartitionData {
  const partition = reader.int32("PartitionData.partition");
  const leaderEpoch = reader.int32("PartitionData.leaderEpoch");
  reader.skipTags();
  return { partition, leaderEpoch };
}

function decodeReadShareGroupStateRequestReadStateDataArray(
  reader: Reader,
  version: number,
  count: number,
): ReadShareGroupStateRequestReadStateData[] {
  const elements = new Array<ReadShareGroupStateRequestReadStateData>(count);
  for (let at = 0; at < count; at += 1)
    elements[at] = decodeReadShareGroupStateRequestReadStateData(reader, version);
  return elements;
}

function decodeReadShareGroupStateRequestPartitionDataArray(
  reader: Reader,
  version: number,
  count: number,
): ReadShareGroupStateRequestPartitionData[] {
  const elements = new Array<ReadShareGroupStateRequestPartitionData>(count);
  for (let at = 0; at < count; at += 1)
    elements[at] = decodeReadShareGroupStateRequestPartitionData(reader, version);
  return elements;
}

/** Api key 84, version 0. */
export interface ReadShareGroupStateResponse {
  results: ReadShareGroupStateResponseReadStateResult[];
}

export interface ReadShareGroupStateResponseReadStateResult {
  topicId: string;
  partitions: ReadShareGroupStateResponsePartitionResult[];
}

export interface ReadShareGroupStateResponsePartitionResult {
  partition: number;
  errorCode: number;
  errorMessage: string | null;
  stateEpoch: number;
  startOffset: number;
  stateBatches: ReadShareGroupStateResponseStateBatch[];
}

export interface ReadShareGroupStateResponseStateBatch {
  firstOffset: number;
  lastOffset: number;
  deliveryState: number;
  deliveryCount: number;
}

/** The input of `encodeReadShareGroupStateResponse`. */
export interface ReadShareGroupStateResponseDraft {
  results: readonly ReadShareGroupStateResponseReadStateResultDraft[];
}

/** Part of the input of `encodeReadShareGroupStateResponse`. */
export interface ReadShareGroupStateResponseReadStateResultDraft {
  topicId: string;
  partitions: readonly ReadShareGroupStateResponsePartitionResultDraft[];
}

/** Part of the input of `encodeReadShareGroupStateResponse`. */
export interface ReadShareGroupStateResponsePartitionResultDraft {
  partition: number;
  errorCode: number;
  errorMessage?: string | null | undefined;
  stateEpoch: number;
  startOffset: number;
  stateBatches: readonly ReadShareGroupStateResponseStateBatchDraft[];
}

/** Part of the input of `encodeReadShareGroupStateResponse`. */
export interface ReadShareGroupStateResponseStateBatchDraft {
  firstOffset: number;
  lastOffset: number;
  deliveryState: number;
  deliveryCount: number;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeReadShareGroupStateResponse(
  writer: Writer,
  draft: ReadShareGroupStateResponseDraft,
  version: number,
): void {
  checkVersion("ReadShareGroupStateResponse", version, 0, 0);
  const results = draft.results;
  writer.count(results.length, true);
  for (const element of results)
    encodeReadShareGroupStateResponseReadStateResult(writer, element, version);
  writer.uvarint(0);
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeReadShareGroupStateResponse(
  reader: Reader,
  version: number,
): ReadShareGroupStateResponse {
  reader.begin("ReadShareGroupStateResponse", version, 0, 0);
  const results: ReadShareGroupStateResponseReadStateResult[] =
    decodeReadShareGroupStateResponseReadStateResultArray(
      reader,
      version,
      reader.count("results", true, 18),
    );
  reader.skipTags();
  return { results };
}

function encodeReadShareGroupStateResponseReadStateResult(
  writer: Writer,
  draft: ReadShareGroupStateResponseReadStateResultDraft,
  version: number,
): void {
  writer.uuid(draft.topicId);
  const partitions = draft.partitions;
  writer.count(partitions.length, true);
  for (const element of partitions)
    encodeReadShareGroupStateResponsePartitionResult(writer, element, version);
  writer.uvarint(0);
}

function decodeReadShareGroupStateResponseReadStateResult(
  reader: Reader,
  version: number,
): ReadShareGroupStateResponseReadStateResult {
  const topicId = reader.uuid("ReadStateResult.topicId");
  const partitions: ReadShareGroupStateResponsePartitionResult[] =
    decodeReadShareGroupStateResponsePartitionResultArray(
      reader,
      version,
      reader.count("ReadStateResult.partitions", true, 21),
    );
  reader.skipTags();
  return { topicId, partitions };
}

function encodeReadShareGroupStateResponsePartitionResult(
  writer: Writer,
  draft: ReadShareGroupStateResponsePartitionResultDraft,
  version: number,
): void {
  writer.int32(draft.partition);
  writer.int16(draft.errorCode);
  writer.nullableString(draft.errorMessage ?? null, true);
  writer.int32(draft.stateEpoch);
  writer.int64(draft.startOffset);
  const stateBatches = draft.stateBatches;
  writer.count(stateBatches.length, true);
  for (const element of stateBatches)
    encodeReadShareGroupStateResponseStateBatch(writer, element, version);
  writer.uvarint(0);
}

function decodeReadShareGroupStateResponsePartitionResult(
  reader: Reader,
  version: number,
): ReadShareGroupStateResponsePartitionResult {
  const partition = reader.int32("PartitionResult.partition");
  const errorCode = reader.int16("PartitionResult.errorCode");
  const errorMessage = reader.nullableString("PartitionResult.errorMessage", true);
  const stateEpoch = reader.int32("PartitionResult.stateEpoch");
  const startOffset = reader.int64("PartitionResult.startOffset");
  const stateBatches: ReadShareGroupStateResponseStateBatch[] =
    decodeReadShareGroupStateResponseStateBatchArray(
      reader,
      version,
      reader.count("PartitionResult.stateBatches", true, 20),
    );
  reader.skipTags();
  return { partition, errorCode, errorMessage, stateEpoch, startOffset, stateBatches };
}

function encodeReadShareGroupStateResponseStateBatch(
  writer: Writer,
  draft: ReadShareGroupStateResponseStateBatchDraft,
  _version: number,
): void {
  writer.int64(draft.firstOffset);
  writer.int64(draft.lastOffset);
  writer.int8(draft.deliveryState);
  writer.int16(draft.deliveryCount);
  writer.uvarint(0);
}

function decodeReadShareGroupStateResponseStateBatch(
  reader: Reader,
  _version: number,
): ReadShareGroupStateResponseStateBatch {
  const firstOffset = reader.int64("StateBatch.firstOffset");
  const lastOffset = reader.int64("StateBatch.lastOffset");
  const deliveryState = reader.int8("StateBatch.deliveryState");
  const deliveryCount = reader.int16("StateBatch.deliveryCount");
  reader.skipTags();
  return { firstOffset, lastOffset, deliveryState, deliveryCount };
}

function decodeReadShareGroupStateResponseReadStateResultArray(
  reader: Reader,
  version: number,
  count: number,
): ReadShareGroupStateResponseReadStateResult[] {
  const elements = new Array<ReadShareGroupStateResponseReadStateResult>(count);
  for (let at = 0; at < count; at += 1)
    elements[at] = decodeReadShareGroupStateResponseReadStateResult(reader, version);
  return elements;
}

function decodeReadShareGroupStateResponsePartitionResultArray(
  reader: Reader,
  version: number,
  count: number,
): ReadShareGroupStateResponsePartitionResult[] {
  const elements = new Array<ReadShareGroupStateResponsePartitionResult>(count);
  for (let at = 0; at < count; at += 1)
    elements[at] = decodeReadShareGroupStateResponsePartitionResult(reader, version);
  return elements;
}

function decodeReadShareGroupStateResponseStateBatchArray(
  reader: Reader,
  version: number,
  count: number,
): ReadShareGroupStateResponseStateBatch[] {
  const elements = new Array<ReadShareGroupStateResponseStateBatch>(count);
  for (let at = 0; at < count; at += 1)
    elements[at] = decodeReadShareGroupStateResponseStateBatch(reader, version);
  return elements;
}

/** ReadShareGroupState in all stable versions, for `Connection.request`. */
export const readShareGroupStateCall = /* @__PURE__ */ callOf(
  "ReadShareGroupState",
  encodeReadShareGroupStateRequest,
  decodeReadShareGroupStateResponse,
);
