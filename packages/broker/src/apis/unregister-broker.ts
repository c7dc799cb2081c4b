// UnregisterBroker, api key 64, version 0 (KIP-631).
import { codeOf } from "@naru/protocol";
import {
  decodeUnregisterBrokerRequest,
  encodeUnregisterBrokerResponse,
  type UnregisterBrokerRequest,
  type UnregisterBrokerResponseDraft,
} from "@naru/protocol/messages/unregister-broker";

import { checkedByController } from "../controller/controller-apis.ts";
import { controllerCalls } from "../controller/controller-calls.ts";
import type { Api } from "./api.ts";
import type { ApiBroker } from "./api-broker.ts";

/** Forwards a request to remove a broker's registration. A running broker registers again. */
export function unregisterBrokerApi(
  broker: Pick<ApiBroker, "controller">,
): Api<UnregisterBrokerRequest, UnregisterBrokerResponseDraft> {
  return {
    key: 64,
    name: "UnregisterBroker",
    minVersion: 0,
    maxVersion: 0,
    requiredAcls: checkedByController(controllerCalls.unregisterBroker),
    decode: decodeUnregisterBrokerRequest,
    handle: (request, context) =>
      broker.controller.request(controllerCalls.unregisterBroker, request, context),
    encode: encodeUnregisterBrokerResponse,
    errorResponse: (_request, error, errorMessage) => ({
      throttleTimeMs: 0,
      errorCode: codeOf(error),
      errorMessage,
    }),
  };
}
