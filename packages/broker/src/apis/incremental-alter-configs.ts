// IncrementalAlterConfigs, api key 44, versions 0-1 (KIP-339).
//   v1  flexible versions
import { codeOf } from "@naru/protocol";
import {
  decodeIncrementalAlterConfigsRequest,
  encodeIncrementalAlterConfigsResponse,
  type IncrementalAlterConfigsRequest,
  type IncrementalAlterConfigsRequestAlterConfigsResource as Resource,
  type IncrementalAlterConfigsResponseDraft,
} from "@naru/protocol/messages/incremental-alter-configs";

import { alterBrokerConfigs } from "../config/alter-broker-configs.ts";
import { alterOperations, type AlterResult, type ConfigChange } from "../config/alter-configs.ts";
import { checkedByController } from "../controller/controller-apis.ts";
import { controllerCalls } from "../controller/controller-calls.ts";
import {
  validateAlteredResources,
  forwardAcceptedResources,
  type AlterBroker,
} from "./altered-resources.ts";
import { alterLoggers } from "./broker-loggers.ts";
import type { Api } from "./api.ts";
import type { ApiBroker } from "./api-broker.ts";

type Broker = Pick<ApiBroker, "nodeId" | "logger" | "controller" | "configLayers" | "checkStores">;

/** Applies SET, DELETE, APPEND and SUBTRACT operations to individual config keys. */
export function incrementalAlterConfigsApi(
  broker: Broker,
): Api<IncrementalAlterConfigsRequest, IncrementalAlterConfigsResponseDraft> {
  return {
    key: 44,
    name: "IncrementalAlterConfigs",
    minVersion: 0,
    maxVersion: 1,
    limitations: [
      "Naru's built-in controller rejects client metrics resources. A broker has one logger, `root`.",
    ],
    requiredAcls: checkedByController(controllerCalls.incrementalAlterConfigs),
    decode: decodeIncrementalAlterConfigsRequest,
    handle: (request, context) => {
      const before = broker.logger.kafkaLevel;
      const refusals = validateAlteredResources(broker, request.resources, {
        caller: context,
        broker: alterBroker,
        logger: (resource) => alterLoggers(broker, resource, request),
      });

      const after = broker.logger.kafkaLevel;
      if (after !== before)
        context.guard.auditChanges(context, [{ what: "logger", name: "root", before, after }]);

      return forwardAcceptedResources(request.resources, refusals, async (resources) => {
        const forwarded = { ...request, resources };
        const response = await broker.controller.request(
          controllerCalls.incrementalAlterConfigs,
          forwarded,
          context,
        );
        return response.responses;
      });
    },
    encode: encodeIncrementalAlterConfigsResponse,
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

const alterBroker: AlterBroker<Resource> = (layers, scope, { configs }): AlterResult => {
  const changes: ConfigChange[] = [];
  for (const { name, configOperation, value } of configs) {
    const operation = alterOperations[configOperation];
    if (operation === undefined) {
      const message = `Unknown operations type ${configOperation}`;
      return { error: "INVALID_REQUEST", message };
    }
    changes.push({ name, operation, value });
  }
  return alterBrokerConfigs(layers, scope, changes);
};
