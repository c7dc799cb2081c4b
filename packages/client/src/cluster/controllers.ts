import { apiCall } from "@naru/connection";
import { ProtocolError, apis, errorByCode } from "@naru/protocol";
import {
  decodeDescribeClusterResponse,
  encodeDescribeClusterRequest,
  type DescribeClusterRequestDraft,
  type DescribeClusterResponse,
} from "@naru/protocol/messages/describe-cluster";
import type { ClusterView } from "./cluster-view.ts";

/** Controllers do not support Metadata, so clients use DescribeCluster instead (KIP-919). */
export const controllersCall = apiCall(
  apis.DescribeCluster,
  encodeDescribeClusterRequest,
  decodeDescribeClusterResponse,
);

/** The DescribeCluster endpoint type for controllers. */
const CONTROLLERS = 2;

export const controllersRequest: DescribeClusterRequestDraft = {
  includeClusterAuthorizedOperations: false,
  endpointType: CONTROLLERS,
};

/** Converts a DescribeCluster response to a view of the controllers, without topics. */
export function controllersViewOf(response: DescribeClusterResponse): ClusterView {
  const error = errorByCode(response.errorCode);
  if (error !== "NONE") throw new ProtocolError(error, response.errorMessage);
  return {
    clusterId: response.clusterId,
    controllerId: response.controllerId,
    brokers: new Map(
      response.brokers.map(({ brokerId, ...node }) => [brokerId, { nodeId: brokerId, ...node }]),
    ),
    topics: new Map(),
  };
}

/** Returns the error for a call that controllers do not support, with the Java client's message. */
export function unsupportedByControllers(): ProtocolError {
  return new ProtocolError(
    "UNSUPPORTED_ENDPOINT_TYPE",
    "This Admin API is not yet supported when communicating directly with the controller quorum.",
  );
}
