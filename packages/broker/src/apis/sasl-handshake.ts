// SaslHandshake, api key 17, versions 0-1 (KIP-43).
//   v1  SASL messages are wrapped in SaslAuthenticate requests (KIP-152)
import { codeOf } from "@naru/protocol";
import {
  decodeSaslHandshakeRequest,
  encodeSaslHandshakeResponse,
  type SaslHandshakeRequest,
  type SaslHandshakeResponseDraft,
} from "@naru/protocol/messages/sasl-handshake";
import type { Api } from "./api.ts";

/** Selects the SASL mechanism for the connection. */
export function saslHandshakeApi(): Api<SaslHandshakeRequest, SaslHandshakeResponseDraft> {
  return {
    key: 17,
    name: "SaslHandshake",
    minVersion: 0,
    maxVersion: 1,
    limitations: ["No GSSAPI (Kerberos)."],
    requiredAcls: [],
    decode: decodeSaslHandshakeRequest,
    handle: ({ mechanism }, { authenticator, apiVersion }) => {
      const { error = "ILLEGAL_SASL_STATE", mechanisms = [] } =
        authenticator?.handshake(mechanism, apiVersion) ?? {};
      return { errorCode: codeOf(error), mechanisms };
    },
    encode: encodeSaslHandshakeResponse,
  };
}
