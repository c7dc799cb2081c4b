// Generated from schema/api/unregister-controller.schema by `npm run gen`: change that file, not this one.
import { checkVersion } from "../messages-errors.ts";
import { callOf } from "../generated-call.ts";
import type { Reader } from "../reader.ts";
import type { Writer } from "../writer.ts";

/** Removes the registration of a controller that has left the quorum. Api key 94, version 0. */
export interface UnregisterControllerRequest {
  controllerId: number;
}

/** The input of `encodeUnregisterControllerRequest`. */
export interface UnregisterControllerRequestDraft {
  controllerId: number;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeUnregisterControllerRequest(
  writer: Writer,
  draft: UnregisterControllerRequestDraft,
  version: number,
): void {
  checkVersion("UnregisterControllerRequest", version, 0, 0);
  writer.int32(draft.controllerId);
  writer.uvarint(0);
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeUnregisterControllerRequest(
  reader: Reader,
  version: number,
): UnregisterControllerRequest {
  reader.begin("UnregisterControllerRequest", version, 0, 0);
  const controllerId = reader.int32("controllerId");
  reader.skipTags();
  return { controllerId };
}

/** Api key 94, version 0. */
export interface UnregisterControllerResponse {
  throttleTimeMs: number;
  errorCode: number;
  errorMessage: string | null;
}

/** The input of `encodeUnregisterControllerResponse`. */
export interface UnregisterControllerResponseDraft {
  throttleTimeMs: number;
  errorCode: number;
  errorMessage: string | null;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeUnregisterControllerResponse(
  writer: Writer,
  draft: UnregisterControllerResponseDraft,
  version: number,
): void {
  checkVersion("UnregisterControllerResponse", version, 0, 0);
  writer.int32(draft.throttleTimeMs);
  writer.int16(draft.errorCode);
  writer.nullableString(draft.errorMessage, true);
  writer.uvarint(0);
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeUnregisterControllerResponse(
  reader: Reader,
  version: number,
): UnregisterControllerResponse {
  reader.begin("UnregisterControllerResponse", version, 0, 0);
  const throttleTimeMs = reader.int32("throttleTimeMs");
  const errorCode = reader.int16("errorCode");
  const errorMessage = reader.nullableString("errorMessage", true);
  reader.skipTags();
  return { throttleTimeMs, errorCode, errorMessage };
}

/** UnregisterController in all stable versions, for `Connection.request`. */
export const unregisterControllerCall = /* @__PURE__ */ callOf(
  "UnregisterController",
  encodeUnregisterControllerRequest,
  decodeUnregisterControllerResponse,
);
