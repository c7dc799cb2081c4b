// DeleteAcls, api key 31, versions 1-3 (KIP-140).
//   v1  resource pattern types (KIP-290)
//   v2  flexible versions
//   v3  the resource type User
import { codeOf } from "@naru/protocol";
import {
  decodeDeleteAclsRequest,
  encodeDeleteAclsResponse,
  type DeleteAclsRequest,
  type DeleteAclsResponseDraft,
} from "@naru/protocol/messages/delete-acls";

import { checkedByController } from "../controller/controller-apis.ts";
import { controllerCalls } from "../controller/controller-calls.ts";
import type { ApiBroker } from "./api-broker.ts";
import type { Api } from "./api.ts";

/** Forwards ACL deletion requests to the controller. */
export function deleteAclsApi(
  broker: Pick<ApiBroker, "controller">,
): Api<DeleteAclsRequest, DeleteAclsResponseDraft> {
  return {
    key: 31,
    name: "DeleteAcls",
    minVersion: 1,
    maxVersion: 3,
    requiredAcls: checkedByController(controllerCalls.deleteAcls),
    decode: decodeDeleteAclsRequest,
    handle: (request, context) =>
      broker.controller.request(controllerCalls.deleteAcls, request, context),
    encode: encodeDeleteAclsResponse,
    errorResponse: ({ filters }, error, errorMessage) => ({
      throttleTimeMs: 0,
      filterResults: filters.map(() => ({
        errorCode: codeOf(error),
        errorMessage,
        matchingAcls: [],
      })),
    }),
  };
}
