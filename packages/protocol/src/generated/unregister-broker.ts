// Generated from schema/api/unregister-broker.schema by `npm run gen`: change that file, not this one.
import { checkVersion } from "../messages-errors.ts";
import { callOf } from "../generated-call.ts";
import type { Reader } from "../reader.ts";
import type { Writer } from "../writer.ts";

/** Removes the registration of a decommissioned broker. Api key 64, version 0. */
export interface UnregisterBrokerRequest {
  brokerId: number;
}

/** The input of `encodeUnregisterBrokerRequest`. */
export interface UnregisterBrokerRequestDraft {
  brokerId: number;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeUnregisterBrokerRequest(
  writer: Writer,
  draft: UnregisterBrokerRequestDraft,
  version: number,
): void {
  checkVersion("UnregisterBrokerRequest", version, 0, 0);
  writer.int32(draft.brokerId);
  writer.uvarint(0);
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeUnregisterBrokerRequest(
  reader: Reader,
  version: number,
): UnregisterBrokerRequest {
  reader.begin("UnregisterBrokerRequest", version, 0, 0);
  const brokerId = reader.int32("brokerId");
  reader.skipTags();
  return { brokerId };
}

/** Api key 64, version 0. */
export interface UnregisterBrokerResponse {
  throttleTimeMs: number;
  errorCode: number;
  errorMessage: string | null;
}

/** The input of `encodeUnregisterBrokerResponse`. */
export interface UnregisterBrokerResponseDraft {
  throttleTimeMs: number;
  errorCode: number;
  errorMessage: string | null;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeUnregisterBrokerResponse(
  writer: Writer,
  draft: UnregisterBrokerResponseDraft,
  version: number,
): void {
  checkVersion("UnregisterBrokerResponse", version, 0, 0);
  writer.int32(draft.throttleTimeMs);
  writer.int16(draft.errorCode);
  writer.nullableString(draft.errorMessage, true);
  writer.uvarint(0);
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeUnregisterBrokerResponse(
  reader: Reader,
  version: number,
): UnregisterBrokerResponse {
  reader.begin("UnregisterBrokerResponse", version, 0, 0);
  const throttleTimeMs = reader.int32("throttleTimeMs");
  const errorCode = reader.int16("errorCode");
  const errorMessage = reader.nullableString("errorMessage", true);
  reader.skipTags();
  return { throttleTimeMs, errorCode, errorMessage };
}

/** UnregisterBroker in all stable versions, for `Connection.request`. */
export const unregisterBrokerCall = /* @__PURE__ */ callOf(
  "UnregisterBroker",
  encodeUnregisterBrokerRequest,
  decodeUnregisterBrokerResponse,
);
