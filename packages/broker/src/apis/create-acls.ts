// CreateAcls, api key 30, versions 1-3 (KIP-140).
//   v1  resource pattern types (KIP-290)
//   v2  flexible versions
//   v3  the resource type User
import { codeOf } from "@naru/protocol";
import {
  decodeCreateAclsRequest,
  encodeCreateAclsResponse,
  type CreateAclsRequest,
  type CreateAclsResponseDraft,
} from "@naru/protocol/messages/create-acls";

import { checkedByController } from "../controller/controller-apis.ts";
import { controllerCalls } from "../controller/controller-calls.ts";
import type { ApiBroker } from "./api-broker.ts";
import type { Api } from "./api.ts";

/** Forwards new ACLs to the controller. */
export function createAclsApi(
  broker: Pick<ApiBroker, "controller">,
): Api<CreateAclsRequest, CreateAclsResponseDraft> {
  return {
    key: 30,
    name: "CreateAcls",
    minVersion: 1,
    maxVersion: 3,
    requiredAcls: checkedByController(controllerCalls.createAcls),
    decode: decodeCreateAclsRequest,
    handle: (request, context) =>
      broker.controller.request(controllerCalls.createAcls, request, context),
    encode: encodeCreateAclsResponse,
    errorResponse: ({ creations }, error, errorMessage) => ({
      throttleTimeMs: 0,
      results: creations.map(() => ({ errorCode: codeOf(error), errorMessage })),
    }),
  };
}
