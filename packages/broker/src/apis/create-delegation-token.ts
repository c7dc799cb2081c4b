// CreateDelegationToken, api key 38, versions 1-3 (KIP-48).
//   v2  flexible versions
//   v3  tokens for another owner; the requester's principal (KIP-373)
import { codeOf } from "@naru/protocol";
import {
  decodeCreateDelegationTokenRequest,
  encodeCreateDelegationTokenResponse,
  type CreateDelegationTokenRequest,
  type CreateDelegationTokenResponseDraft,
} from "@naru/protocol/messages/create-delegation-token";

import type { Api } from "./api.ts";

const REQUESTER_SINCE_VERSION = 3;

/** Always rejects the request, as Apache Kafka does on an unauthenticated connection. */
export function createDelegationTokenApi(): Api<
  CreateDelegationTokenRequest,
  CreateDelegationTokenResponseDraft
> {
  return {
    key: 38,
    name: "CreateDelegationToken",
    minVersion: 1,
    maxVersion: 3,
    limitations: [
      "Delegation tokens are not supported. Always fails with DELEGATION_TOKEN_REQUEST_NOT_ALLOWED.",
    ],
    requiredAcls: [],
    decode: decodeCreateDelegationTokenRequest,
    handle: ({ ownerPrincipalType, ownerPrincipalName }, { apiVersion, principal }) => {
      const [requesterType = "", requesterName = ""] = principal.split(":", 2);
      // Empty before version 3, where the owner is always the requester.
      const hasOwner = ownerPrincipalName !== null && ownerPrincipalName !== "";
      const requester = {
        tokenRequesterPrincipalType: requesterType,
        tokenRequesterPrincipalName: requesterName,
      };

      return {
        throttleTimeMs: 0,
        errorCode: codeOf("DELEGATION_TOKEN_REQUEST_NOT_ALLOWED"),
        principalType: hasOwner ? (ownerPrincipalType ?? "") : requesterType,
        principalName: hasOwner ? ownerPrincipalName : requesterName,
        ...(apiVersion >= REQUESTER_SINCE_VERSION ? requester : {}),
        issueTimestampMs: -1,
        expiryTimestampMs: -1,
        maxTimestampMs: -1,
        tokenId: "",
        hmac: new Uint8Array(0),
      };
    },
    encode: encodeCreateDelegationTokenResponse,
  };
}
