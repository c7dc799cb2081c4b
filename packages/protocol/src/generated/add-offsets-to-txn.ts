// Generated from schema/api/add-offsets-to-txn.schema by `npm run gen`: change that file, not this one.
import { checkVersion } from "../messages-errors.ts";
import { callOf } from "../generated-call.ts";
import type { Reader } from "../reader.ts";
import type { Writer } from "../writer.ts";

/** Adds a group's offsets to a transaction. Api key 25, versions 0-4. */
export interface AddOffsetsToTxnRequest {
  transactionalId: string;
  producerId: number;
  producerEpoch: number;
  groupId: string;
}

/** The input of `encodeAddOffsetsToTxnRequest`. */
export interface AddOffsetsToTxnRequestDraft {
  transactionalId: string;
  producerId: number | bigint;
  producerEpoch: number;
  groupId: string;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeAddOffsetsToTxnRequest(
  writer: Writer,
  draft: AddOffsetsToTxnRequestDraft,
  version: number,
): void {
  checkVersion("AddOffsetsToTxnRequest", version, 0, 4);
  const flexible = version >= 3;
  writer.string(draft.transactionalId, flexible);
  writer.int64Wide(draft.producerId);
  writer.int16(draft.producerEpoch);
  writer.string(draft.groupId, flexible);
  if (flexible) {
    writer.uvarint(0);
  }
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeAddOffsetsToTxnRequest(
  reader: Reader,
  version: number,
): AddOffsetsToTxnRequest {
  reader.begin("AddOffsetsToTxnRequest", version, 0, 4);
  const flexible = version >= 3;
  const transactionalId = reader.string("transactionalId", flexible);
  const producerId = reader.int64("producerId");
  const producerEpoch = reader.int16("producerEpoch");
  const groupId = reader.string("groupId", flexible);
  if (flexible) reader.skipTags();
  return { transactionalId, producerId, producerEpoch, groupId };
}

/** Api key 25, versions 0-4. */
export interface AddOffsetsToTxnResponse {
  throttleTimeMs: number;
  errorCode: number;
}

/** The input of `encodeAddOffsetsToTxnResponse`. */
export interface AddOffsetsToTxnResponseDraft {
  throttleTimeMs: number;
  errorCode: number;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeAddOffsetsToTxnResponse(
  writer: Writer,
  draft: AddOffsetsToTxnResponseDraft,
  version: number,
): void {
  checkVersion("AddOffsetsToTxnResponse", version, 0, 4);
  const flexible = version >= 3;
  writer.int32(draft.throttleTimeMs);
  writer.int16(draft.errorCode);
  if (flexible) {
    writer.uvarint(0);
  }
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeAddOffsetsToTxnResponse(
  reader: Reader,
  version: number,
): AddOffsetsToTxnResponse {
  reader.begin("AddOffsetsToTxnResponse", version, 0, 4);
  const flexible = version >= 3;
  const throttleTimeMs = reader.int32("throttleTimeMs");
  const errorCode = reader.int16("errorCode");
  if (flexible) reader.skipTags();
  return { throttleTimeMs, errorCode };
}

/** AddOffsetsToTxn in all stable versions, for `Connection.request`. */
export const addOffsetsToTxnCall = /* @__PURE__ */ callOf(
  "AddOffsetsToTxn",
  encodeAddOffsetsToTxnRequest,
  decodeAddOffsetsToTxnResponse,
);
