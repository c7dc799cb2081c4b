// RenewDelegationToken, api key 39, versions 1-2 (KIP-48).
//   v2  flexible versions
import { codeOf } from "@naru/protocol";
import {
  decodeRenewDelegationTokenRequest,
  encodeRenewDelegationTokenResponse,
  type RenewDelegationTokenRequest,
  type RenewDelegationTokenResponseDraft,
} from "@naru/protocol/messages/renew-delegation-token";

import type { Api } from "./api.ts";

/** Always rejects the request, as Apache Kafka does on an unauthenticated connection. */
export function renewDelegationTokenApi(): Api<
  RenewDelegationTokenRequest,
  RenewDelegationTokenResponseDraft
> {
  return {
    key: 39,
    name: "RenewDelegationToken",
    minVersion: 1,
    maxVersion: 2,
    limitations: [
      "Delegation tokens are not supported. Always fails with DELEGATION_TOKEN_REQUEST_NOT_ALLOWED.",
    ],
    requiredAcls: [],
    decode: decodeRenewDelegationTokenRequest,
    handle: () => ({
      throttleTimeMs: 0,
      errorCode: codeOf("DELEGATION_TOKEN_REQUEST_NOT_ALLOWED"),
      expiryTimestampMs: -1,
    }),
    encode: encodeRenewDelegationTokenResponse,
  };
}
