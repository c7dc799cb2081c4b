// SaslAuthenticate, api key 36, versions 0-2 (KIP-152).
//   v1  the session lifetime, for re-authentication (KIP-368)
//   v2  flexible versions
import { codeOf } from "@naru/protocol";
import {
  decodeSaslAuthenticateRequest,
  encodeSaslAuthenticateResponse,
  type SaslAuthenticateRequest,
  type SaslAuthenticateResponseDraft,
} from "@naru/protocol/messages/sasl-authenticate";
import type { SaslReply } from "../network/sasl-authenticator.ts";
import type { Api } from "./api.ts";

const illegalStateReply: SaslReply = {
  error: "ILLEGAL_SASL_STATE",
  message: "SaslAuthenticate request received after successful authentication",
  bytes: new Uint8Array(0),
  sessionMs: 0,
};

/** Handles one step of a SASL authentication exchange. */
export function saslAuthenticateApi(): Api<SaslAuthenticateRequest, SaslAuthenticateResponseDraft> {
  return {
    key: 36,
    name: "SaslAuthenticate",
    minVersion: 0,
    maxVersion: 2,
    requiredAcls: [],
    decode: decodeSaslAuthenticateRequest,
    handle: async ({ authBytes }, { authenticator }) => {
      const { error, message, bytes, sessionMs } =
        (await authenticator?.authenticate(authBytes)) ?? illegalStateReply;
      return {
        errorCode: codeOf(error),
        errorMessage: message,
        authBytes: bytes,
        sessionLifetimeMs: sessionMs,
      };
    },
    encode: encodeSaslAuthenticateResponse,
  };
}
