// DescribeDelegationToken, api key 41, versions 1-3 (KIP-48).
//   v2  flexible versions
//   v3  the requester's principal (KIP-373)
import { codeOf } from "@naru/protocol";
import {
  decodeDescribeDelegationTokenRequest,
  encodeDescribeDelegationTokenResponse,
  type DescribeDelegationTokenRequest,
  type DescribeDelegationTokenResponseDraft,
} from "@naru/protocol/messages/describe-delegation-token";

import type { Api } from "./api.ts";

/** Always rejects the request, as Apache Kafka does on an unauthenticated connection. */
export function describeDelegationTokenApi(): Api<
  DescribeDelegationTokenRequest,
  DescribeDelegationTokenResponseDraft
> {
  return {
    key: 41,
    name: "DescribeDelegationToken",
    minVersion: 1,
    maxVersion: 3,
    limitations: [
      "Delegation tokens are not supported. Always fails with DELEGATION_TOKEN_REQUEST_NOT_ALLOWED.",
    ],
    requiredAcls: [],
    decode: decodeDescribeDelegationTokenRequest,
    handle: () => ({
      throttleTimeMs: 0,
      errorCode: codeOf("DELEGATION_TOKEN_REQUEST_NOT_ALLOWED"),
      tokens: [],
    }),
    encode: encodeDescribeDelegationTokenResponse,
  };
}
