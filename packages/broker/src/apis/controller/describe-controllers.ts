// DescribeCluster on the controller listener, api key 60, versions 0-2. Lists the controllers.
import { codeOf } from "@naru/protocol";
import {
  decodeDescribeClusterRequest,
  encodeDescribeClusterResponse,
  type DescribeClusterRequest,
  type DescribeClusterResponseDraft,
} from "@naru/protocol/messages/describe-cluster";
import { onCluster } from "../../security/required-acls.ts";
import type { Api } from "../api.ts";
import type { ApiController } from "./api-controller.ts";

const CONTROLLER_ENDPOINT_TYPE = 2;

export function describeControllersApi({
  clusterId,
  nodeId,
  endpoint,
}: ApiController): Api<DescribeClusterRequest, DescribeClusterResponseDraft> {
  const respond = (
    errorCode: number,
    errorMessage: string | null,
  ): DescribeClusterResponseDraft => ({
    throttleTimeMs: 0,
    errorCode,
    errorMessage,
    endpointType: CONTROLLER_ENDPOINT_TYPE,
    clusterId,
    controllerId: nodeId,
    brokers: errorCode === 0 ? [{ brokerId: nodeId, ...endpoint, rack: null }] : [],
  });

  return {
    key: 60,
    name: "DescribeCluster",
    minVersion: 0,
    maxVersion: 2,
    requiredAcls: [onCluster("ALTER")],
    decode: decodeDescribeClusterRequest,
    handle: ({ endpointType }) =>
      endpointType === CONTROLLER_ENDPOINT_TYPE
        ? respond(0, null)
        : respond(
            codeOf("MISMATCHED_ENDPOINT_TYPE"),
            "The request was sent to an endpoint of type CONTROLLER, but we wanted an endpoint of type BROKER",
          ),
    encode: encodeDescribeClusterResponse,
    errorResponse: (_request, error, message) => respond(codeOf(error), message),
  };
}
