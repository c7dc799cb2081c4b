// AlterPartitionReassignments, api key 45, versions 0-1 (KIP-455).
//   v1  allowReplicationFactorChange (KIP-860)
import { codeOf } from "@naru/protocol";
import {
  decodeAlterPartitionReassignmentsRequest,
  encodeAlterPartitionReassignmentsResponse,
  type AlterPartitionReassignmentsRequest,
  type AlterPartitionReassignmentsResponseDraft,
} from "@naru/protocol/messages/alter-partition-reassignments";

import { checkedByController } from "../controller/controller-apis.ts";
import { controllerCalls } from "../controller/controller-calls.ts";
import type { Api } from "./api.ts";
import type { ApiBroker } from "./api-broker.ts";

/** Forwards reassignments of partitions to the controller. */
export function alterPartitionReassignmentsApi(
  broker: Pick<ApiBroker, "controller">,
): Api<AlterPartitionReassignmentsRequest, AlterPartitionReassignmentsResponseDraft> {
  return {
    key: 45,
    name: "AlterPartitionReassignments",
    minVersion: 0,
    maxVersion: 1,
    requiredAcls: checkedByController(controllerCalls.alterPartitionReassignments),
    decode: decodeAlterPartitionReassignmentsRequest,
    handle: (request, context) =>
      broker.controller.request(controllerCalls.alterPartitionReassignments, request, context),
    encode: encodeAlterPartitionReassignmentsResponse,
    errorResponse: (_request, error, errorMessage) => ({
      throttleTimeMs: 0,
      errorCode: codeOf(error),
      errorMessage,
      responses: [],
    }),
  };
}
