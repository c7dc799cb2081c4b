// UnregisterController, api key 94, version 0.
import { codeOf } from "@naru/protocol";
import {
  decodeUnregisterControllerRequest,
  encodeUnregisterControllerResponse,
  type UnregisterControllerRequest,
  type UnregisterControllerResponseDraft,
} from "@naru/protocol/messages/unregister-controller";

import { checkedByController } from "../controller/controller-apis.ts";
import { controllerCalls } from "../controller/controller-calls.ts";
import type { Api } from "./api.ts";
import type { ApiBroker } from "./api-broker.ts";

/** Forwards the removal of a former controller's registration to the active controller. */
export function unregisterControllerApi(
  broker: Pick<ApiBroker, "controller">,
): Api<UnregisterControllerRequest, UnregisterControllerResponseDraft> {
  return {
    key: 94,
    name: "UnregisterController",
    minVersion: 0,
    maxVersion: 0,
    requiredAcls: checkedByController(controllerCalls.unregisterController),
    decode: decodeUnregisterControllerRequest,
    handle: (request, context) =>
      broker.controller.request(controllerCalls.unregisterController, request, context),
    encode: encodeUnregisterControllerResponse,
    errorResponse: (_request, error, errorMessage) => ({
      throttleTimeMs: 0,
      errorCode: codeOf(error),
      errorMessage,
    }),
  };
}
