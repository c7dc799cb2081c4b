// ElectLeaders, api key 43, versions 0-2 (KIP-183).
//   v1  unclean elections, and a top-level error code (KIP-460)
//   v2  flexible versions
import { codeOf, type Writer } from "@naru/protocol";
import {
  decodeElectLeadersRequest,
  encodeElectLeadersResponse,
  type ElectLeadersRequest,
  type ElectLeadersResponseDraft,
} from "@naru/protocol/messages/elect-leaders";

import { checkedByController } from "../controller/controller-apis.ts";
import { controllerCalls } from "../controller/controller-calls.ts";
import type { Api } from "./api.ts";
import type { ApiBroker } from "./api-broker.ts";

/** Forwards leader elections to the controller. */
export function electLeadersApi(
  broker: Pick<ApiBroker, "controller">,
): Api<ElectLeadersRequest, ElectLeadersResponseDraft> {
  return {
    key: 43,
    name: "ElectLeaders",
    minVersion: 0,
    maxVersion: 2,
    requiredAcls: checkedByController(controllerCalls.electLeaders),
    decode: decodeElectLeadersRequest,
    handle: (request, context) =>
      broker.controller.request(controllerCalls.electLeaders, request, context),
    encode: encodeElections,
    errorResponse: ({ topicPartitions }, error, errorMessage) => ({
      throttleTimeMs: 0,
      replicaElectionResults: (topicPartitions ?? []).map(({ topic, partitions }) => ({
        topic,
        partitionResult: partitions.map((partitionId) => ({
          partitionId,
          errorCode: codeOf(error),
          errorMessage,
        })),
      })),
    }),
  };
}

/** Encodes the controller's response. Version 0 has no top-level error code. */
export function encodeElections(
  writer: Writer,
  response: ElectLeadersResponseDraft,
  version: number,
): void {
  encodeElectLeadersResponse(
    writer,
    version === 0 ? { ...response, errorCode: 0 } : response,
    version,
  );
}
