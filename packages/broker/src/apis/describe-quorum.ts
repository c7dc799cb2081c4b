// DescribeQuorum, api key 55, versions 0-2 (KIP-595).
//   v1  when a replica last fetched and was last caught up (KIP-836)
//   v2  error messages, directory ids, the voters' endpoints (KIP-853)
import { codeOf, ZERO_UUID, type Writer } from "@naru/protocol";
import {
  decodeDescribeQuorumRequest,
  encodeDescribeQuorumResponse,
  type DescribeQuorumRequest,
  type DescribeQuorumResponseDraft,
} from "@naru/protocol/messages/describe-quorum";

import { checkedByController } from "../controller/controller-apis.ts";
import { controllerCalls } from "../controller/controller-calls.ts";
import type { Api } from "./api.ts";
import type { ApiBroker } from "./api-broker.ts";

const ENDPOINTS_SINCE_VERSION = 2;

/** Forwards a request for the state of the metadata quorum to the controller. */
export function describeQuorumApi(
  broker: Pick<ApiBroker, "controller">,
): Api<DescribeQuorumRequest, DescribeQuorumResponseDraft> {
  return {
    key: 55,
    name: "DescribeQuorum",
    minVersion: 0,
    maxVersion: 2,
    requiredAcls: checkedByController(controllerCalls.describeQuorum),
    decode: decodeDescribeQuorumRequest,
    handle: (request, context) =>
      broker.controller.request(controllerCalls.describeQuorum, request, context),
    encode: encodeQuorum,
    errorResponse: (_request, error, errorMessage) => ({
      errorCode: codeOf(error),
      errorMessage,
      topics: [],
    }),
  };
}

/** Encodes the controller's response in any version. */
export function encodeQuorum(
  writer: Writer,
  response: DescribeQuorumResponseDraft,
  version: number,
): void {
  encodeDescribeQuorumResponse(
    writer,
    version < ENDPOINTS_SINCE_VERSION ? withoutEndpoints(response) : response,
    version,
  );
}

/** Removes the directory ids and endpoints, which versions below 2 cannot encode. */
function withoutEndpoints(response: DescribeQuorumResponseDraft): DescribeQuorumResponseDraft {
  const withoutDirectory = <Replica>(replica: Replica) => ({
    ...replica,
    replicaDirectoryId: ZERO_UUID,
  });
  const topics = response.topics.map((topic) => ({
    ...topic,
    partitions: topic.partitions.map((partition) => ({
      ...partition,
      currentVoters: partition.currentVoters.map(withoutDirectory),
      observers: partition.observers.map(withoutDirectory),
    })),
  }));
  return { ...response, topics, nodes: [] };
}
