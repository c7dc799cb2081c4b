// CreatePartitions, api key 37, versions 0-3.
//   v2  flexible versions
//   v3  the error THROTTLING_QUOTA_EXCEEDED (KIP-599)
import { codeOf } from "@naru/protocol";
import {
  decodeCreatePartitionsRequest,
  encodeCreatePartitionsResponse,
  type CreatePartitionsRequest,
  type CreatePartitionsResponseDraft,
} from "@naru/protocol/messages/create-partitions";

import { checkedByController } from "../controller/controller-apis.ts";
import { controllerCalls } from "../controller/controller-calls.ts";
import type { Api } from "./api.ts";
import type { ApiBroker } from "./api-broker.ts";

/** Forwards requests that add partitions to existing topics to the controller. */
export function createPartitionsApi(
  broker: Pick<ApiBroker, "controller">,
): Api<CreatePartitionsRequest, CreatePartitionsResponseDraft> {
  return {
    key: 37,
    name: "CreatePartitions",
    minVersion: 0,
    maxVersion: 3,
    requiredAcls: checkedByController(controllerCalls.createPartitions),
    decode: decodeCreatePartitionsRequest,
    handle: (request, context) =>
      broker.controller.request(controllerCalls.createPartitions, request, context),
    encode: encodeCreatePartitionsResponse,
    errorResponse: (request, error, errorMessage) => ({
      throttleTimeMs: 0,
      results: request.topics.map(({ name }) => ({ name, errorCode: codeOf(error), errorMessage })),
    }),
  };
}
