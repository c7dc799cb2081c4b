import { ProtocolError, errorByCode } from "@naru/protocol";
import type {
  DescribeClusterRequestDraft,
  DescribeClusterResponse,
} from "@naru/protocol/messages/describe-cluster";
import type { ClusterView } from "./cluster-view.ts";

/** The DescribeCluster endpoint type for controllers, which do not support Metadata (KIP-919). */
const CONTROLLER_ENDPOINT_TYPE = 2;

export const controllersRequest: DescribeClusterRequestDraft = {
  includeClusterAuthorizedOperations: false,
  endpointType: CONTROLLER_ENDPOINT_TYPE,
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
