// Generated from schema/api/write-txn-markers.schema by `npm run gen`: change that file, not this one.
import { checkVersion } from "../messages-errors.ts";
import { callOf } from "../generated-call.ts";
import { producerIdFields } from "../producer-id.ts";
import type { Reader } from "../reader.ts";
import { readInt32Array } from "../reader-arrays.ts";
import type { Writer } from "../writer.ts";

/** Writes a transaction's commit or abort markers to its partitions. Api key 27, versions 1-2. */
export interface WriteTxnMarkersRequest {
  markers: WriteTxnMarkersRequestWritableTxnMarker[];
}

export interface WriteTxnMarkersRequestWritableTxnMarker {
  producerId: number;
  producerEpoch: number;
  transactionResult: boolean;
  topics: WriteTxnMarkersRequestWritableTxnMarkerTopic[];
  coordinatorEpoch: number;
  /** Version 2. */
  transactionVersion: number;
}

export interface WriteTxnMarkersRequestWritableTxnMarkerTopic {
  name: string;
  partitionIndexes: number[];
}

/** The input of `encodeWriteTxnMarkersRequest`. */
export interface WriteTxnMarkersRequestDraft {
  markers: readonly WriteTxnMarkersRequestWritableTxnMarkerDraft[];
}

/** Part of the input of `encodeWriteTxnMarkersRequest`. */
export interface WriteTxnMarkersRequestWritableTxnMarkerDraft {
  producerId: number | bigint;
  producerEpoch: number;
  transactionResult: boolean;
  topics: readonly WriteTxnMarkersRequestWritableTxnMarkerTopicDraft[];
  coordinatorEpoch: number;
  transactionVersion?: number | undefined;
}

/** Part of the input of `encodeWriteTxnMarkersRequest`. */
export interface WriteTxnMarkersRequestWritableTxnMarkerTopicDraft {
  name: string;
  partitionIndexes: readonly number[];
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeWriteTxnMarkersRequest(
  writer: Writer,
  draft: WriteTxnMarkersRequestDraft,
  version: number,
): void {
  checkVersion("WriteTxnMarkersRequest", version, 1, 2);
  const markers = draft.markers;
  writer.count(markers.length, true);
  for (const element of markers)
    encodeWriteTxnMarkersRequestWritableTxnMarker(writer, element, version);
  writer.uvarint(0);
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeWriteTxnMarkersRequest(
  reader: Reader,
  version: number,
): WriteTxnMarkersRequest {
  reader.begin("WriteTxnMarkersRequest", version, 1, 2);
  const markers: WriteTxnMarkersRequestWritableTxnMarker[] =
    decodeWriteTxnMarkersRequestWritableTxnMarkerArray(
      reader,
      version,
      reader.count("markers", true, version >= 2 ? 18 : 17),
    );
  reader.skipTags();
  return { markers };
}

function encodeWriteTxnMarkersRequestWritableTxnMarker(
  writer: Writer,
  draft: WriteTxnMarkersRequestWritableTxnMarkerDraft,
  version: number,
): void {
  writer.int64Wide(draft.producerId);
  writer.int16(draft.producerEpoch);
  writer.bool(draft.transactionResult);
  const topics = draft.topics;
  writer.count(topics.length, true);
  for (const element of topics)
    encodeWriteTxnMarkersRequestWritableTxnMarkerTopic(writer, element, version);
  writer.int32(draft.coordinatorEpoch);
  if (version >= 2) {
    writer.int8(draft.transactionVersion ?? 0);
  }
  writer.uvarint(0);
}

function decodeWriteTxnMarkersRequestWritableTxnMarker(
  reader: Reader,
  version: number,
): WriteTxnMarkersRequestWritableTxnMarker {
  const producerId = reader.int64("WritableTxnMarker.producerId");
  const producerEpoch = reader.int16("WritableTxnMarker.producerEpoch");
  const transactionResult = reader.bool("WritableTxnMarker.transactionResult");
  const topics: WriteTxnMarkersRequestWritableTxnMarkerTopic[] =
    decodeWriteTxnMarkersRequestWritableTxnMarkerTopicArray(
      reader,
      version,
      reader.count("WritableTxnMarker.topics", true, 3),
    );
  const coordinatorEpoch = reader.int32("WritableTxnMarker.coordinatorEpoch");
  const transactionVersion = version >= 2 ? reader.int8("WritableTxnMarker.transactionVersion") : 0;
  reader.skipTags();
  return {
    producerId,
    producerEpoch,
    transactionResult,
    topics,
    coordinatorEpoch,
    transactionVersion,
  };
}

function encodeWriteTxnMarkersRequestWritableTxnMarkerTopic(
  writer: Writer,
  draft: WriteTxnMarkersRequestWritableTxnMarkerTopicDraft,
  _version: number,
): void {
  writer.string(draft.name, true);
  const partitionIndexes = draft.partitionIndexes;
  writer.count(partitionIndexes.length, true);
  for (const element of partitionIndexes) writer.int32(element);
  writer.uvarint(0);
}

function decodeWriteTxnMarkersRequestWritableTxnMarkerTopic(
  reader: Reader,
  _version: number,
): WriteTxnMarkersRequestWritableTxnMarkerTopic {
  const name = reader.string("WritableTxnMarkerTopic.name", true);
  const partitionIndexes: number[] = readInt32Array(
    reader,
    "WritableTxnMarkerTopic.partitionIndexes",
    reader.count("WritableTxnMarkerTopic.partitionIndexes", true, 4),
  );
  reader.skipTags();
  return { name, partitionIndexes };
}

function decodeWriteTxnMarkersRequestWritableTxnMarkerArray(
  reader: Reader,
  version: number,
  count: number,
): WriteTxnMarkersRequestWritableTxnMarker[] {
  const elements = new Array<WriteTxnMarkersRequestWritableTxnMarker>(count);
  for (let at = 0; at < count; at += 1)
    elements[at] = decodeWriteTxnMarkersRequestWritableTxnMarker(reader, version);
  return elements;
}

function decodeWriteTxnMarkersRequestWritableTxnMarkerTopicArray(
  reader: Reader,
  version: number,
  count: number,
): WriteTxnMarkersRequestWritableTxnMarkerTopic[] {
  const elements = new Array<WriteTxnMarkersRequestWritableTxnMarkerTopic>(count);
  for (let at = 0; at < count; at += 1)
    elements[at] = decodeWriteTxnMarkersRequestWritableTxnMarkerTopic(reader, version);
  return elements;
}

/** Api key 27, versions 1-2. */
export interface WriteTxnMarkersResponse {
  markers: WriteTxnMarkersResponseWritableTxnMarkerResult[];
}

export interface WriteTxnMarkersResponseWritableTxnMarkerResult {
  producerId: number;
  topics: WriteTxnMarkersResponseWritableTxnMarkerTopicResult[];
  /** Set only if the id is beyond 2^53, where `producerId` is rounded. */
  exactProducerId?: bigint;
}

export interface WriteTxnMarkersResponseWritableTxnMarkerTopicResult {
  name: string;
  partitions: WriteTxnMarkersResponseWritableTxnMarkerPartitionResult[];
}

export interface WriteTxnMarkersResponseWritableTxnMarkerPartitionResult {
  partitionIndex: number;
  errorCode: number;
}

/** The input of `encodeWriteTxnMarkersResponse`. */
export interface WriteTxnMarkersResponseDraft {
  markers: readonly WriteTxnMarkersResponseWritableTxnMarkerResultDraft[];
}

/** Part of the input of `encodeWriteTxnMarkersResponse`. */
export interface WriteTxnMarkersResponseWritableTxnMarkerResultDraft {
  producerId: number | bigint;
  topics: readonly WriteTxnMarkersResponseWritableTxnMarkerTopicResultDraft[];
}

/** Part of the input of `encodeWriteTxnMarkersResponse`. */
export interface WriteTxnMarkersResponseWritableTxnMarkerTopicResultDraft {
  name: string;
  partitions: readonly WriteTxnMarkersResponseWritableTxnMarkerPartitionResultDraft[];
}

/** Part of the input of `encodeWriteTxnMarkersResponse`. */
export interface WriteTxnMarkersResponseWritableTxnMarkerPartitionResultDraft {
  partitionIndex: number;
  errorCode: number;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeWriteTxnMarkersResponse(
  writer: Writer,
  draft: WriteTxnMarkersResponseDraft,
  version: number,
): void {
  checkVersion("WriteTxnMarkersResponse", version, 1, 2);
  const markers = draft.markers;
  writer.count(markers.length, true);
  for (const element of markers)
    encodeWriteTxnMarkersResponseWritableTxnMarkerResult(writer, element, version);
  writer.uvarint(0);
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeWriteTxnMarkersResponse(
  reader: Reader,
  version: number,
): WriteTxnMarkersResponse {
  reader.begin("WriteTxnMarkersResponse", version, 1, 2);
  const markers: WriteTxnMarkersResponseWritableTxnMarkerResult[] =
    decodeWriteTxnMarkersResponseWritableTxnMarkerResultArray(
      reader,
      version,
      reader.count("markers", true, 10),
    );
  reader.skipTags();
  return { markers };
}

function encodeWriteTxnMarkersResponseWritableTxnMarkerResult(
  writer: Writer,
  draft: WriteTxnMarkersResponseWritableTxnMarkerResultDraft,
  version: number,
): void {
  writer.int64Wide(draft.producerId);
  const topics = draft.topics;
  writer.count(topics.length, true);
  for (const element of topics)
    encodeWriteTxnMarkersResponseWritableTxnMarkerTopicResult(writer, element, version);
  writer.uvarint(0);
}

function decodeWriteTxnMarkersResponseWritableTxnMarkerResult(
  reader: Reader,
  version: number,
): WriteTxnMarkersResponseWritableTxnMarkerResult {
  const producerId = reader.int64Wide("WritableTxnMarkerResult.producerId");
  const topics: WriteTxnMarkersResponseWritableTxnMarkerTopicResult[] =
    decodeWriteTxnMarkersResponseWritableTxnMarkerTopicResultArray(
      reader,
      version,
      reader.count("WritableTxnMarkerResult.topics", true, 3),
    );
  reader.skipTags();
  return { ...producerIdFields(producerId), topics };
}

function encodeWriteTxnMarkersResponseWritableTxnMarkerTopicResult(
  writer: Writer,
  draft: WriteTxnMarkersResponseWritableTxnMarkerTopicResultDraft,
  version: number,
): void {
  writer.string(draft.name, true);
  const partitions = draft.partitions;
  writer.count(partitions.length, true);
  for (const element of partitions)
    encodeWriteTxnMarkersResponseWritableTxnMarkerPartitionResult(writer, element, version);
  writer.uvarint(0);
}

function decodeWriteTxnMarkersResponseWritableTxnMarkerTopicResult(
  reader: Reader,
  version: number,
): WriteTxnMarkersResponseWritableTxnMarkerTopicResult {
  const name = reader.string("WritableTxnMarkerTopicResult.name", true);
  const partitions: WriteTxnMarkersResponseWritableTxnMarkerPartitionResult[] =
    decodeWriteTxnMarkersResponseWritableTxnMarkerPartitionResultArray(
      reader,
      version,
      reader.count("WritableTxnMarkerTopicResult.partitions", true, 7),
    );
  reader.skipTags();
  return { name, partitions };
}

function encodeWriteTxnMarkersResponseWritableTxnMarkerPartitionResult(
  writer: Writer,
  draft: WriteTxnMarkersResponseWritableTxnMarkerPartitionResultDraft,
  _version: number,
): void {
  writer.int32(draft.partitionIndex);
  writer.int16(draft.errorCode);
  writer.uvarint(0);
}

function decodeWriteTxnMarkersResponseWritableTxnMarkerPartitionResult(
  reader: Reader,
  _version: number,
): WriteTxnMarkersResponseWritableTxnMarkerPartitionResult {
  const partitionIndex = reader.int32("WritableTxnMarkerPartitionResult.partitionIndex");
  const errorCode = reader.int16("WritableTxnMarkerPartitionResult.errorCode");
  reader.skipTags();
  return { partitionIndex, errorCode };
}

function decodeWriteTxnMarkersResponseWritableTxnMarkerResultArray(
  reader: Reader,
  version: number,
  count: number,
): WriteTxnMarkersResponseWritableTxnMarkerResult[] {
  const elements = new Array<WriteTxnMarkersResponseWritableTxnMarkerResult>(count);
  for (let at = 0; at < count; at += 1)
    elements[at] = decodeWriteTxnMarkersResponseWritableTxnMarkerResult(reader, version);
  return elements;
}

function decodeWriteTxnMarkersResponseWritableTxnMarkerTopicResultArray(
  reader: Reader,
  version: number,
  count: number,
): WriteTxnMarkersResponseWritableTxnMarkerTopicResult[] {
  const elements = new Array<WriteTxnMarkersResponseWritableTxnMarkerTopicResult>(count);
  for (let at = 0; at < count; at += 1)
    elements[at] = decodeWriteTxnMarkersResponseWritableTxnMarkerTopicResult(reader, version);
  return elements;
}

function decodeWriteTxnMarkersResponseWritableTxnMarkerPartitionResultArray(
  reader: Reader,
  version: number,
  count: number,
): WriteTxnMarkersResponseWritableTxnMarkerPartitionResult[] {
  const elements = new Array<WriteTxnMarkersResponseWritableTxnMarkerPartitionResult>(count);
  for (let at = 0; at < count; at += 1)
    elements[at] = decodeWriteTxnMarkersResponseWritableTxnMarkerPartitionResult(reader, version);
  return elements;
}

/** WriteTxnMarkers in all stable versions, for `Connection.request`. */
export const writeTxnMarkersCall = /* @__PURE__ */ callOf(
  "WriteTxnMarkers",
  encodeWriteTxnMarkersRequest,
  decodeWriteTxnMarkersResponse,
);
