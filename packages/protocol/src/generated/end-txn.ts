// Generated from schema/api/end-txn.schema by `npm run gen`: change that file, not this one.
import { checkVersion } from "../messages-errors.ts";
import { callOf } from "../generated-call.ts";
import { producerIdFields } from "../producer-id.ts";
import type { Reader } from "../reader.ts";
import type { Writer } from "../writer.ts";

/** Commits or aborts a transaction. Api key 26, versions 0-5. */
export interface EndTxnRequest {
  transactionalId: string;
  producerId: number;
  producerEpoch: number;
  committed: boolean;
}

/** The input of `encodeEndTxnRequest`. */
export interface EndTxnRequestDraft {
  transactionalId: string;
  producerId: number | bigint;
  producerEpoch: number;
  committed: boolean;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeEndTxnRequest(
  writer: Writer,
  draft: EndTxnRequestDraft,
  version: number,
): void {
  checkVersion("EndTxnRequest", version, 0, 5);
  const flexible = version >= 3;
  writer.string(draft.transactionalId, flexible);
  writer.int64Wide(draft.producerId);
  writer.int16(draft.producerEpoch);
  writer.bool(draft.committed);
  if (flexible) {
    writer.uvarint(0);
  }
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeEndTxnRequest(reader: Reader, version: number): EndTxnRequest {
  reader.begin("EndTxnRequest", version, 0, 5);
  const flexible = version >= 3;
  const transactionalId = reader.string("transactionalId", flexible);
  const producerId = reader.int64("producerId");
  const producerEpoch = reader.int16("producerEpoch");
  const committed = reader.bool("committed");
  if (flexible) reader.skipTags();
  return { transactionalId, producerId, producerEpoch, committed };
}

/** Api key 26, versions 0-5. */
export interface EndTxnResponse {
  throttleTimeMs: number;
  errorCode: number;
  /** Version 5. */
  producerId: number;
  /** Version 5. */
  producerEpoch: number;
  /** Set only if the id is beyond 2^53, where `producerId` is rounded. */
  exactProducerId?: bigint;
}

/** The input of `encodeEndTxnResponse`. */
export interface EndTxnResponseDraft {
  throttleTimeMs: number;
  errorCode: number;
  producerId?: (number | bigint) | undefined;
  producerEpoch?: number | undefined;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeEndTxnResponse(
  writer: Writer,
  draft: EndTxnResponseDraft,
  version: number,
): void {
  checkVersion("EndTxnResponse", version, 0, 5);
  const flexible = version >= 3;
  writer.int32(draft.throttleTimeMs);
  writer.int16(draft.errorCode);
  if (version >= 5) {
    writer.int64Wide(draft.producerId ?? -1);
  }
  if (version >= 5) {
    writer.int16(draft.producerEpoch ?? -1);
  }
  if (flexible) {
    writer.uvarint(0);
  }
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeEndTxnResponse(reader: Reader, version: number): EndTxnResponse {
  reader.begin("EndTxnResponse", version, 0, 5);
  const flexible = version >= 3;
  const throttleTimeMs = reader.int32("throttleTimeMs");
  const errorCode = reader.int16("errorCode");
  const producerId = version >= 5 ? reader.int64Wide("producerId") : -1;
  const producerEpoch = version >= 5 ? reader.int16("producerEpoch") : -1;
  if (flexible) reader.skipTags();
  return { throttleTimeMs, errorCode, ...producerIdFields(producerId), producerEpoch };
}

/** EndTxn in all stable versions, for `Connection.request`. */
export const endTxnCall = /* @__PURE__ */ callOf(
  "EndTxn",
  encodeEndTxnRequest,
  decodeEndTxnResponse,
);
