// SaslHandshake, api key 17, versions 0-1 (KIP-43).
//   v1  the messages of SASL follow in SaslAuthenticate requests (KIP-152)
import { codeOf } from "@naru/protocol";
import {
  decodeSaslHandshakeRequest,
  encodeSaslHandshakeResponse,
  type SaslHandshakeRequest,
  type SaslHandshakeResponseDraft,
} from "@naru/protocol/messages/sasl-handshake";
import type { Api } from "./api.ts";

/** Chooses the mechanism of a login. */
export function saslHandshakeApi(): Api<SaslHandshakeRequest, SaslHandshakeResponseDraft> {
  return {
    key: 17,
    name: "SaslHandshake",
    minVersion: 0,
    maxVersion: 1,
    gaps: ["No GSSAPI (Kerberos)."],
    needs: [],
    decode: decodeSaslHandshakeRequest,
    handle: ({ mechanism }, { login, apiVersion }) => {
      const { error = "ILLEGAL_SASL_STATE", mechanisms = [] } =
        login?.handshake(mechanism, apiVersion) ?? {};
      return { errorCode: codeOf(error), mechanisms };
    },
    encode: encodeSaslHandshakeResponse,
  };
}
