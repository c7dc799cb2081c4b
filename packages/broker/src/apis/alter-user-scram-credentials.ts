// AlterUserScramCredentials, api key 51, version 0 (KIP-554).
import { codeOf, type Reader } from "@naru/protocol";
import {
  decodeAlterUserScramCredentialsRequest,
  encodeAlterUserScramCredentialsResponse,
  type AlterUserScramCredentialsRequest,
  type AlterUserScramCredentialsResponseDraft,
} from "@naru/protocol/messages/alter-user-scram-credentials";

import { checkedByController } from "../controller/controller-apis.ts";
import { controllerCalls } from "../controller/controller-calls.ts";
import type { Api } from "./api.ts";
import type { ApiBroker } from "./api-broker.ts";

/** Forwards SCRAM credential upserts and deletions to the controller. */
export function alterUserScramCredentialsApi(
  broker: Pick<ApiBroker, "controller">,
): Api<AlterUserScramCredentialsRequest, AlterUserScramCredentialsResponseDraft> {
  return {
    key: 51,
    name: "AlterUserScramCredentials",
    minVersion: 0,
    maxVersion: 0,
    requiredAcls: checkedByController(controllerCalls.alterUserScramCredentials),
    decode: decodeScramChanges,
    handle: (request, context) =>
      broker.controller.request(controllerCalls.alterUserScramCredentials, request, context),
    encode: encodeAlterUserScramCredentialsResponse,
    errorResponse: ({ deletions, upsertions }, error, errorMessage) => ({
      throttleTimeMs: 0,
      results: [...new Set([...deletions, ...upsertions].map(({ name }) => name))].map((user) => ({
        user,
        errorCode: codeOf(error),
        errorMessage,
      })),
    }),
  };
}

/**
 * Decodes a request and copies its salts and passwords, as the frame buffer is reused before the
 * controller reads them.
 */
export function decodeScramChanges(
  reader: Reader,
  version: number,
): AlterUserScramCredentialsRequest {
  const request = decodeAlterUserScramCredentialsRequest(reader, version);
  const upsertions = request.upsertions.map((upsertion) => ({
    ...upsertion,
    salt: new Uint8Array(upsertion.salt),
    saltedPassword: new Uint8Array(upsertion.saltedPassword),
  }));
  return { ...request, upsertions };
}
