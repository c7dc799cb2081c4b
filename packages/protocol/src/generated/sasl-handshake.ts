// Generated from schema/api/sasl-handshake.schema by `npm run gen`: change that file, not this one.
import { checkVersion } from "../messages-errors.ts";
import { callOf } from "../generated-call.ts";
import type { Reader } from "../reader.ts";
import { readStringArray } from "../reader-arrays.ts";
import type { Writer } from "../writer.ts";

/** Selects the SASL mechanism for authentication. Api key 17, versions 0-1. */
export interface SaslHandshakeRequest {
  mechanism: string;
}

/** The input of `encodeSaslHandshakeRequest`. */
export interface SaslHandshakeRequestDraft {
  mechanism: string;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeSaslHandshakeRequest(
  writer: Writer,
  draft: SaslHandshakeRequestDraft,
  version: number,
): void {
  checkVersion("SaslHandshakeRequest", version, 0, 1);
  writer.string(draft.mechanism, false);
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeSaslHandshakeRequest(reader: Reader, version: number): SaslHandshakeRequest {
  reader.begin("SaslHandshakeRequest", version, 0, 1);
  const mechanism = reader.string("mechanism", false);
  return { mechanism };
}

/** Api key 17, versions 0-1. */
export interface SaslHandshakeResponse {
  errorCode: number;
  mechanisms: string[];
}

/** The input of `encodeSaslHandshakeResponse`. */
export interface SaslHandshakeResponseDraft {
  errorCode: number;
  mechanisms: readonly string[];
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeSaslHandshakeResponse(
  writer: Writer,
  draft: SaslHandshakeResponseDraft,
  version: number,
): void {
  checkVersion("SaslHandshakeResponse", version, 0, 1);
  writer.int16(draft.errorCode);
  const mechanisms = draft.mechanisms;
  writer.count(mechanisms.length, false);
  for (const element of mechanisms) writer.string(element, false);
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeSaslHandshakeResponse(
  reader: Reader,
  version: number,
): SaslHandshakeResponse {
  reader.begin("SaslHandshakeResponse", version, 0, 1);
  const errorCode = reader.int16("errorCode");
  const mechanisms: string[] = readStringArray(
    reader,
    "mechanisms",
    reader.count("mechanisms", false, 2),
    false,
  );
  return { errorCode, mechanisms };
}

/** SaslHandshake in all stable versions, for `Connection.request`. */
export const saslHandshakeCall = /* @__PURE__ */ callOf(
  "SaslHandshake",
  encodeSaslHandshakeRequest,
  decodeSaslHandshakeResponse,
);
