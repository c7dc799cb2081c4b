// Generated from schema/api/push-telemetry.schema by `npm run gen`: change that file, not this one.
import { checkVersion } from "../messages-errors.ts";
import { callOf } from "../generated-call.ts";
import type { Reader } from "../reader.ts";
import type { Writer } from "../writer.ts";

/** Sends client metrics to the broker (KIP-714). Api key 72, version 0. */
export interface PushTelemetryRequest {
  clientInstanceId: string;
  subscriptionId: number;
  terminating: boolean;
  compressionType: number;
  metrics: Uint8Array;
}

/** The input of `encodePushTelemetryRequest`. */
export interface PushTelemetryRequestDraft {
  clientInstanceId: string;
  subscriptionId: number;
  terminating: boolean;
  compressionType: number;
  metrics: Uint8Array;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodePushTelemetryRequest(
  writer: Writer,
  draft: PushTelemetryRequestDraft,
  version: number,
): void {
  checkVersion("PushTelemetryRequest", version, 0, 0);
  writer.uuid(draft.clientInstanceId);
  writer.int32(draft.subscriptionId);
  writer.bool(draft.terminating);
  writer.int8(draft.compressionType);
  writer.bytes(draft.metrics, true);
  writer.uvarint(0);
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodePushTelemetryRequest(reader: Reader, version: number): PushTelemetryRequest {
  reader.begin("PushTelemetryRequest", version, 0, 0);
  const clientInstanceId = reader.uuid("clientInstanceId");
  const subscriptionId = reader.int32("subscriptionId");
  const terminating = reader.bool("terminating");
  const compressionType = reader.int8("compressionType");
  const metrics = reader.bytes("metrics", true);
  reader.skipTags();
  return { clientInstanceId, subscriptionId, terminating, compressionType, metrics };
}

/** Api key 72, version 0. */
export interface PushTelemetryResponse {
  throttleTimeMs: number;
  errorCode: number;
}

/** The input of `encodePushTelemetryResponse`. */
export interface PushTelemetryResponseDraft {
  throttleTimeMs: number;
  errorCode: number;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodePushTelemetryResponse(
  writer: Writer,
  draft: PushTelemetryResponseDraft,
  version: number,
): void {
  checkVersion("PushTelemetryResponse", version, 0, 0);
  writer.int32(draft.throttleTimeMs);
  writer.int16(draft.errorCode);
  writer.uvarint(0);
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodePushTelemetryResponse(
  reader: Reader,
  version: number,
): PushTelemetryResponse {
  reader.begin("PushTelemetryResponse", version, 0, 0);
  const throttleTimeMs = reader.int32("throttleTimeMs");
  const errorCode = reader.int16("errorCode");
  reader.skipTags();
  return { throttleTimeMs, errorCode };
}

/** PushTelemetry in all stable versions, for `Connection.request`. */
export const pushTelemetryCall = /* @__PURE__ */ callOf(
  "PushTelemetry",
  encodePushTelemetryRequest,
  decodePushTelemetryResponse,
);
