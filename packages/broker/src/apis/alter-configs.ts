// AlterConfigs, api key 33, versions 0-2 (KIP-133); IncrementalAlterConfigs replaces it.
//   v2  flexible versions
import { codeOf } from "@naru/protocol";
import {
  decodeAlterConfigsRequest,
  encodeAlterConfigsResponse,
  type AlterConfigsRequest,
  type AlterConfigsResponseDraft,
} from "@naru/protocol/messages/alter-configs";

import { replaceBrokerConfigs } from "../config/alter-broker-configs.ts";
import { checkedByController } from "../controller/controller-apis.ts";
import { controllerCalls } from "../controller/controller-calls.ts";
import { validateAlteredResources, forwardAcceptedResources } from "./altered-resources.ts";
import type { Api } from "./api.ts";
import type { ApiBroker } from "./api-broker.ts";

type Broker = Pick<ApiBroker, "nodeId" | "logger" | "controller" | "configLayers" | "checkStores">;

/** Replaces the whole configuration of a resource. Omitted keys revert to their defaults. */
export function alterConfigsApi(
  broker: Broker,
): Api<AlterConfigsRequest, AlterConfigsResponseDraft> {
  return {
    key: 33,
    name: "AlterConfigs",
    minVersion: 0,
    maxVersion: 2,
    limitations: ["Naru's built-in controller rejects client metrics resources."],
    requiredAcls: checkedByController(controllerCalls.alterConfigs),
    decode: decodeAlterConfigsRequest,
    handle: (request, context) => {
      const rejections = validateAlteredResources(broker, request.resources, {
        caller: context,
        broker: (layers, scope, { configs }) => replaceBrokerConfigs(layers, scope, configs),
      });
      return forwardAcceptedResources(request.resources, rejections, async (resources) => {
        const forwarded = { ...request, resources };
        const response = await broker.controller.request(
          controllerCalls.alterConfigs,
          forwarded,
          context,
        );

        return response.responses;
      });
    },
    encode: encodeAlterConfigsResponse,
    errorResponse: (request, error, errorMessage) => ({
      throttleTimeMs: 0,
      responses: request.resources.map(({ resourceType, resourceName }) => ({
        errorCode: codeOf(error),
        errorMessage,
        resourceType,
        resourceName,
      })),
    }),
  };
}
