// AlterClientQuotas, api key 49, versions 0-1 (KIP-546).
//   v1  flexible versions
import { codeOf } from "@naru/protocol";
import {
  decodeAlterClientQuotasRequest,
  encodeAlterClientQuotasResponse,
  type AlterClientQuotasRequest,
  type AlterClientQuotasResponseDraft,
} from "@naru/protocol/messages/alter-client-quotas";

import { checkedByController } from "../controller/controller-apis.ts";
import { controllerCalls } from "../controller/controller-calls.ts";
import type { Api } from "./api.ts";
import type { ApiBroker } from "./api-broker.ts";

/** Forwards client quota changes to the controller. */
export function alterClientQuotasApi(
  broker: Pick<ApiBroker, "controller">,
): Api<AlterClientQuotasRequest, AlterClientQuotasResponseDraft> {
  return {
    key: 49,
    name: "AlterClientQuotas",
    minVersion: 0,
    maxVersion: 1,
    requiredAcls: checkedByController(controllerCalls.alterClientQuotas),
    decode: decodeAlterClientQuotasRequest,
    handle: (request, context) =>
      broker.controller.request(controllerCalls.alterClientQuotas, request, context),
    encode: encodeAlterClientQuotasResponse,
    errorResponse: ({ entries }, error, errorMessage) => ({
      throttleTimeMs: 0,
      entries: entries.map(({ entity }) => ({ errorCode: codeOf(error), errorMessage, entity })),
    }),
  };
}
