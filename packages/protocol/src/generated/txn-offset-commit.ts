// Generated from schema/api/txn-offset-commit.schema by `npm run gen`: change that file, not this one.
import { checkVersion, unsupportedField } from "../messages-errors.ts";
import { callOf } from "../generated-call.ts";
import type { Reader } from "../reader.ts";
import { ZERO_UUID } from "../uuid.ts";
import type { Writer } from "../writer.ts";

/** Commits a group's offsets as part of a transaction. Api key 28, versions 0-6. */
export interface TxnOffsetCommitRequest {
  transactionalId: string;
  groupId: string;
  producerId: number;
  producerEpoch: number;
  /** Kafka 4.4 names this field generationIdOrMemberEpoch. Versions 3 and later. */
  generationId: number;
  /** Versions 3 and later. */
  memberId: string;
  /** Versions 3 and later. */
  groupInstanceId: string | null;
  topics: TxnOffsetCommitRequestTxnOffsetCommitRequestTopic[];
}

export interface TxnOffsetCommitRequestTxnOffsetCommitRequestTopic {
  /** Versions up to 5. */
  name: string;
  /** Version 6. */
  topicId: string;
  partitions: TxnOffsetCommitRequestTxnOffsetCommitRequestPartition[];
}

export interface TxnOffsetCommitRequestTxnOffsetCommitRequestPartition {
  partitionIndex: number;
  committedOffset: number;
  /** Versions 2 and later. */
  committedLeaderEpoch: number;
  committedMetadata: string | null;
}

/** The input of `encodeTxnOffsetCommitRequest`. */
export interface TxnOffsetCommitRequestDraft {
  transactionalId: string;
  groupId: string;
  producerId: number | bigint;
  producerEpoch: number;
  generationId?: number | undefined;
  memberId?: string | undefined;
  groupInstanceId?: string | null | undefined;
  topics: readonly TxnOffsetCommitRequestTxnOffsetCommitRequestTopicDraft[];
}

/** Part of the input of `encodeTxnOffsetCommitRequest`. */
export interface TxnOffsetCommitRequestTxnOffsetCommitRequestTopicDraft {
  name?: string | undefined;
  topicId?: string | undefined;
  partitions: readonly TxnOffsetCommitRequestTxnOffsetCommitRequestPartitionDraft[];
}

/** Part of the input of `encodeTxnOffsetCommitRequest`. */
export interface TxnOffsetCommitRequestTxnOffsetCommitRequestPartitionDraft {
  partitionIndex: number;
  committedOffset: number;
  committedLeaderEpoch?: number | undefined;
  committedMetadata: string | null;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeTxnOffsetCommitRequest(
  writer: Writer,
  draft: TxnOffsetCommitRequestDraft,
  version: number,
): void {
  checkVersion("TxnOffsetCommitRequest", version, 0, 6);
  const flexible = version >= 3;
  writer.string(draft.transactionalId, flexible);
  writer.string(draft.groupId, flexible);
  writer.int64Wide(draft.producerId);
  writer.int16(draft.producerEpoch);
  if (version >= 3) {
    writer.int32(draft.generationId ?? -1);
  } else if ((draft.generationId ?? -1) !== -1) {
    throw unsupportedField("TxnOffsetCommitRequest", "generationId", version, 3);
  }
  if (version >= 3) {
    writer.string(draft.memberId ?? "", flexible);
  } else if ((draft.memberId ?? "") !== "") {
    throw unsupportedField("TxnOffsetCommitRequest", "memberId", version, 3);
  }
  if (version >= 3) {
    writer.nullableString(draft.groupInstanceId ?? null, flexible);
  } else if ((draft.groupInstanceId ?? null) !== null) {
    throw unsupportedField("TxnOffsetCommitRequest", "groupInstanceId", version, 3);
  }
  const topics = draft.topics;
  writer.count(topics.length, flexible);
  for (const element of topics)
    encodeTxnOffsetCommitRequestTxnOffsetCommitRequestTopic(writer, element, version);
  if (flexible) {
    writer.uvarint(0);
  }
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeTxnOffsetCommitRequest(
  reader: Reader,
  version: number,
): TxnOffsetCommitRequest {
  reader.begin("TxnOffsetCommitRequest", version, 0, 6);
  const flexible = version >= 3;
  const transactionalId = reader.string("transactionalId", flexible);
  const groupId = reader.string("groupId", flexible);
  const producerId = reader.int64("producerId");
  const producerEpoch = reader.int16("producerEpoch");
  const generationId = version >= 3 ? reader.int32("generationId") : -1;
  const memberId = version >= 3 ? reader.string("memberId", flexible) : "";
  const groupInstanceId = version >= 3 ? reader.nullableString("groupInstanceId", flexible) : null;
  const topics: TxnOffsetCommitRequestTxnOffsetCommitRequestTopic[] =
    decodeTxnOffsetCommitRequestTxnOffsetCommitRequestTopicArray(
      reader,
      version,
      reader.count("topics", flexible, version >= 6 ? 18 : version >= 3 ? 3 : 6),
    );
  if (flexible) reader.skipTags();
  return {
    transactionalId,
    groupId,
    producerId,
    producerEpoch,
    generationId,
    memberId,
    groupInstanceId,
    topics,
  };
}

function encodeTxnOffsetCommitRequestTxnOffsetCommitRequestTopic(
  writer: Writer,
  draft: TxnOffsetCommitRequestTxnOffsetCommitRequestTopicDraft,
  version: number,
): void {
  const flexible = version >= 3;
  if (version <= 5) {
    writer.string(draft.name ?? "", flexible);
  }
  if (version >= 6) {
    writer.uuid(draft.topicId ?? ZERO_UUID);
  }
  const partitions = draft.partitions;
  writer.count(partitions.length, flexible);
  for (const element of partitions)
    encodeTxnOffsetCommitRequestTxnOffsetCommitRequestPartition(writer, element, version);
  if (flexible) {
    writer.uvarint(0);
  }
}

function decodeTxnOffsetCommitRequestTxnOffsetCommitRequestTopic(
  reader: Reader,
  version: number,
): TxnOffsetCommitRequestTxnOffsetCommitRequestTopic {
  const flexible = version >= 3;
  const name = version <= 5 ? reader.string("TxnOffsetCommitRequestTopic.name", flexible) : "";
  const topicId = version >= 6 ? reader.uuid("TxnOffsetCommitRequestTopic.topicId") : ZERO_UUID;
  const partitions: TxnOffsetCommitRequestTxnOffsetCommitRequestPartition[] =
    decodeTxnOffsetCommitRequestTxnOffsetCommitRequestPartitionArray(
      reader,
      version,
      reader.count("TxnOffsetCommitRequestTopic.partitions", flexible, version >= 2 ? 18 : 14),
    );
  if (flexible) reader.skipTags();
  return { name, topicId, partitions };
}

function encodeTxnOffsetCommitRequestTxnOffsetCommitRequestPartition(
  writer: Writer,
  draft: TxnOffsetCommitRequestTxnOffsetCommitRequestPartitionDraft,
  version: number,
): void {
  const flexible = version >= 3;
  writer.int32(draft.partitionIndex);
  writer.int64(draft.committedOffset);
  if (version >= 2) {
    writer.int32(draft.committedLeaderEpoch ?? -1);
  }
  writer.nullableString(draft.committedMetadata, flexible);
  if (flexible) {
    writer.uvarint(0);
  }
}

function decodeTxnOffsetCommitRequestTxnOffsetCommitRequestPartition(
  reader: Reader,
  version: number,
): TxnOffsetCommitRequestTxnOffsetCommitRequestPartition {
  const flexible = version >= 3;
  const partitionIndex = reader.int32("TxnOffsetCommitRequestPartition.partitionIndex");
  const committedOffset = reader.int64("TxnOffsetCommitRequestPartition.committedOffset");
  const committedLeaderEpoch =
    version >= 2 ? reader.int32("TxnOffsetCommitRequestPartition.committedLeaderEpoch") : -1;
  const committedMetadata = reader.nullableString(
    "TxnOffsetCommitRequestPartition.committedMetadata",
    flexible,
  );
  if (flexible) reader.skipTags();
  return { partitionIndex, committedOffset, committedLeaderEpoch, committedMetadata };
}

function decodeTxnOffsetCommitRequestTxnOffsetCommitRequestTopicArray(
  reader: Reader,
  version: number,
  count: number,
): TxnOffsetCommitRequestTxnOffsetCommitRequestTopic[] {
  const elements = new Array<TxnOffsetCommitRequestTxnOffsetCommitRequestTopic>(count);
  for (let at = 0; at < count; at += 1)
    elements[at] = decodeTxnOffsetCommitRequestTxnOffsetCommitRequestTopic(reader, version);
  return elements;
}

function decodeTxnOffsetCommitRequestTxnOffsetCommitRequestPartitionArray(
  reader: Reader,
  version: number,
  count: number,
): TxnOffsetCommitRequestTxnOffsetCommitRequestPartition[] {
  const elements = new Array<TxnOffsetCommitRequestTxnOffsetCommitRequestPartition>(count);
  for (let at = 0; at < count; at += 1)
    elements[at] = decodeTxnOffsetCommitRequestTxnOffsetCommitRequestPartition(reader, version);
  return elements;
}

/** Api key 28, versions 0-6. */
export interface TxnOffsetCommitResponse {
  throttleTimeMs: number;
  topics: TxnOffsetCommitResponseTxnOffsetCommitResponseTopic[];
}

export interface TxnOffsetCommitResponseTxnOffsetCommitResponseTopic {
  /** Versions up to 5. */
  name: string;
  /** Version 6. */
  topicId: string;
  partitions: TxnOffsetCommitResponseTxnOffsetCommitResponsePartition[];
}

export interface TxnOffsetCommitResponseTxnOffsetCommitResponsePartition {
  partitionIndex: number;
  errorCode: number;
}

/** The input of `encodeTxnOffsetCommitResponse`. */
export interface TxnOffsetCommitResponseDraft {
  throttleTimeMs: number;
  topics: readonly TxnOffsetCommitResponseTxnOffsetCommitResponseTopicDraft[];
}

/** Part of the input of `encodeTxnOffsetCommitResponse`. */
export interface TxnOffsetCommitResponseTxnOffsetCommitResponseTopicDraft {
  name?: string | undefined;
  topicId?: string | undefined;
  partitions: readonly TxnOffsetCommitResponseTxnOffsetCommitResponsePartitionDraft[];
}

/** Part of the input of `encodeTxnOffsetCommitResponse`. */
export interface TxnOffsetCommitResponseTxnOffsetCommitResponsePartitionDraft {
  partitionIndex: number;
  errorCode: number;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeTxnOffsetCommitResponse(
  writer: Writer,
  draft: TxnOffsetCommitResponseDraft,
  version: number,
): void {
  checkVersion("TxnOffsetCommitResponse", version, 0, 6);
  const flexible = version >= 3;
  writer.int32(draft.throttleTimeMs);
  const topics = draft.topics;
  writer.count(topics.length, flexible);
  for (const element of topics)
    encodeTxnOffsetCommitResponseTxnOffsetCommitResponseTopic(writer, element, version);
  if (flexible) {
    writer.uvarint(0);
  }
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeTxnOffsetCommitResponse(
  reader: Reader,
  version: number,
): TxnOffsetCommitResponse {
  reader.begin("TxnOffsetCommitResponse", version, 0, 6);
  const flexible = version >= 3;
  const throttleTimeMs = reader.int32("throttleTimeMs");
  const topics: TxnOffsetCommitResponseTxnOffsetCommitResponseTopic[] =
    decodeTxnOffsetCommitResponseTxnOffsetCommitResponseTopicArray(
      reader,
      version,
      reader.count("topics", flexible, version >= 6 ? 18 : version >= 3 ? 3 : 6),
    );
  if (flexible) reader.skipTags();
  return { throttleTimeMs, topics };
}

function encodeTxnOffsetCommitResponseTxnOffsetCommitResponseTopic(
  writer: Writer,
  draft: TxnOffsetCommitResponseTxnOffsetCommitResponseTopicDraft,
  version: number,
): void {
  const flexible = version >= 3;
  if (version <= 5) {
    writer.string(draft.name ?? "", flexible);
  }
  if (version >= 6) {
    writer.uuid(draft.topicId ?? ZERO_UUID);
  }
  const partitions = draft.partitions;
  writer.count(partitions.length, flexible);
  for (const element of partitions)
    encodeTxnOffsetCommitResponseTxnOffsetCommitResponsePartition(writer, element, version);
  if (flexible) {
    writer.uvarint(0);
  }
}

function decodeTxnOffsetCommitResponseTxnOffsetCommitResponseTopic(
  reader: Reader,
  version: number,
): TxnOffsetCommitResponseTxnOffsetCommitResponseTopic {
  const flexible = version >= 3;
  const name = version <= 5 ? reader.string("TxnOffsetCommitResponseTopic.name", flexible) : "";
  const topicId = version >= 6 ? reader.uuid("TxnOffsetCommitResponseTopic.topicId") : ZERO_UUID;
  const partitions: TxnOffsetCommitResponseTxnOffsetCommitResponsePartition[] =
    decodeTxnOffsetCommitResponseTxnOffsetCommitResponsePartitionArray(
      reader,
      version,
      reader.count("TxnOffsetCommitResponseTopic.partitions", flexible, version >= 3 ? 7 : 6),
    );
  if (flexible) reader.skipTags();
  return { name, topicId, partitions };
}

function encodeTxnOffsetCommitResponseTxnOffsetCommitResponsePartition(
  writer: Writer,
  draft: TxnOffsetCommitResponseTxnOffsetCommitResponsePartitionDraft,
  version: number,
): void {
  const flexible = version >= 3;
  writer.int32(draft.partitionIndex);
  writer.int16(draft.errorCode);
  if (flexible) {
    writer.uvarint(0);
  }
}

function decodeTxnOffsetCommitResponseTxnOffsetCommitResponsePartition(
  reader: Reader,
  version: number,
): TxnOffsetCommitResponseTxnOffsetCommitResponsePartition {
  const flexible = version >= 3;
  const partitionIndex = reader.int32("TxnOffsetCommitResponsePartition.partitionIndex");
  const errorCode = reader.int16("TxnOffsetCommitResponsePartition.errorCode");
  if (flexible) reader.skipTags();
  return { partitionIndex, errorCode };
}

function decodeTxnOffsetCommitResponseTxnOffsetCommitResponseTopicArray(
  reader: Reader,
  version: number,
  count: number,
): TxnOffsetCommitResponseTxnOffsetCommitResponseTopic[] {
  const elements = new Array<TxnOffsetCommitResponseTxnOffsetCommitResponseTopic>(count);
  for (let at = 0; at < count; at += 1)
    elements[at] = decodeTxnOffsetCommitResponseTxnOffsetCommitResponseTopic(reader, version);
  return elements;
}

function decodeTxnOffsetCommitResponseTxnOffsetCommitResponsePartitionArray(
  reader: Reader,
  version: number,
  count: number,
): TxnOffsetCommitResponseTxnOffsetCommitResponsePartition[] {
  const elements = new Array<TxnOffsetCommitResponseTxnOffsetCommitResponsePartition>(count);
  for (let at = 0; at < count; at += 1)
    elements[at] = decodeTxnOffsetCommitResponseTxnOffsetCommitResponsePartition(reader, version);
  return elements;
}

/** TxnOffsetCommit in all stable versions, for `Connection.request`. */
export const txnOffsetCommitCall = /* @__PURE__ */ callOf(
  "TxnOffsetCommit",
  encodeTxnOffsetCommitRequest,
  decodeTxnOffsetCommitResponse,
);
