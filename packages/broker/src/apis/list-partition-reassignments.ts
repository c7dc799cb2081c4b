// ListPartitionReassignments, api key 46, version 0 (KIP-455).
import { codeOf } from "@naru/protocol";
import {
  decodeListPartitionReassignmentsRequest,
  encodeListPartitionReassignmentsResponse,
  type ListPartitionReassignmentsRequest,
  type ListPartitionReassignmentsResponseDraft,
} from "@naru/protocol/messages/list-partition-reassignments";

import { checkedByController } from "../controller/controller-apis.ts";
import { controllerCalls } from "../controller/controller-calls.ts";
import type { Api } from "./api.ts";
import type { ApiBroker } from "./api-broker.ts";

/** Forwards a request for the ongoing reassignments. `kafka-topics --describe` sends it. */
export function listPartitionReassignmentsApi(
  broker: Pick<ApiBroker, "controller">,
): Api<ListPartitionReassignmentsRequest, ListPartitionReassignmentsResponseDraft> {
  return {
    key: 46,
    name: "ListPartitionReassignments",
    minVersion: 0,
    maxVersion: 0,
    requiredAcls: checkedByController(controllerCalls.listPartitionReassignments),
    decode: decodeListPartitionReassignmentsRequest,
    handle: (request, context) =>
      broker.controller.request(controllerCalls.listPartitionReassignments, request, context),
    encode: encodeListPartitionReassignmentsResponse,
    errorResponse: (_request, error, errorMessage) => ({
      throttleTimeMs: 0,
      errorCode: codeOf(error),
      errorMessage,
      topics: [],
    }),
  };
}
