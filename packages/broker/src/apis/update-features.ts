// UpdateFeatures, api key 57, versions 0-2 (KIP-584).
//   v1  upgradeType replaces allowDowngrade; validateOnly (KIP-778)
//   v2  updates are atomic, so there are no per-feature results (KIP-1022)
import { codeOf } from "@naru/protocol";
import {
  decodeUpdateFeaturesRequest,
  encodeUpdateFeaturesResponse,
  type UpdateFeaturesRequest,
  type UpdateFeaturesResponseDraft,
} from "@naru/protocol/messages/update-features";

import { checkedByController } from "../controller/controller-apis.ts";
import { controllerCalls } from "../controller/controller-calls.ts";
import type { Api } from "./api.ts";
import type { ApiBroker } from "./api-broker.ts";

/** Forwards new feature levels of the cluster to the controller. */
export function updateFeaturesApi(
  broker: Pick<ApiBroker, "controller">,
): Api<UpdateFeaturesRequest, UpdateFeaturesResponseDraft> {
  return {
    key: 57,
    name: "UpdateFeatures",
    minVersion: 0,
    maxVersion: 2,
    limitations: ["kraft.version cannot be changed after the data directory is formatted."],
    requiredAcls: checkedByController(controllerCalls.updateFeatures),
    decode: decodeUpdateFeaturesRequest,
    handle: (request, context) =>
      broker.controller.request(controllerCalls.updateFeatures, request, context),
    encode: encodeUpdateFeaturesResponse,
    errorResponse: (_request, error, errorMessage) => ({
      throttleTimeMs: 0,
      errorCode: codeOf(error),
      errorMessage,
      results: [],
    }),
  };
}
