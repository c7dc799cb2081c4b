// ExpireDelegationToken, api key 40, versions 1-2 (KIP-48).
//   v2  flexible versions
import { codeOf } from "@naru/protocol";
import {
  decodeExpireDelegationTokenRequest,
  encodeExpireDelegationTokenResponse,
  type ExpireDelegationTokenRequest,
  type ExpireDelegationTokenResponseDraft,
} from "@naru/protocol/messages/expire-delegation-token";

import type { Api } from "./api.ts";

/** Always rejects the request, as Apache Kafka does on an unauthenticated connection. */
export function expireDelegationTokenApi(): Api<
  ExpireDelegationTokenRequest,
  ExpireDelegationTokenResponseDraft
> {
  return {
    key: 40,
    name: "ExpireDelegationToken",
    minVersion: 1,
    maxVersion: 2,
    limitations: [
      "Delegation tokens are not supported. Always fails with DELEGATION_TOKEN_REQUEST_NOT_ALLOWED.",
    ],
    requiredAcls: [],
    decode: decodeExpireDelegationTokenRequest,
    handle: () => ({
      throttleTimeMs: 0,
      errorCode: codeOf("DELEGATION_TOKEN_REQUEST_NOT_ALLOWED"),
      expiryTimestampMs: -1,
    }),
    encode: encodeExpireDelegationTokenResponse,
  };
}
