// DescribeCluster, api key 60, versions 0-2 (KIP-700).
//   v1  endpointType: brokers or controllers (KIP-919)
//   v2  includeFencedBrokers (KIP-1073)
import { codeOf, type ErrorName } from "@naru/protocol";
import {
  decodeDescribeClusterRequest,
  encodeDescribeClusterResponse,
  type DescribeClusterRequest,
  type DescribeClusterResponseDraft,
} from "@naru/protocol/messages/describe-cluster";

import { checkedInHandler } from "../security/required-acls.ts";
import type { Api, RequestContext } from "./api.ts";
import { clusterOperations, OPERATIONS_OMITTED } from "./authorized-operations.ts";
import { ClusterView } from "./cluster-view.ts";
import type { ApiBroker } from "./api-broker.ts";

type Broker = Pick<ApiBroker, "nodeId" | "clusterId" | "image">;

const BROKER_ENDPOINT_TYPE = 1;
const CONTROLLER_ENDPOINT_TYPE = 2;

/** Lists the brokers with their addresses, without topics. */
export function describeClusterApi(
  broker: Broker,
): Api<DescribeClusterRequest, DescribeClusterResponseDraft> {
  return {
    key: 60,
    name: "DescribeCluster",
    minVersion: 0,
    maxVersion: 2,
    requiredAcls: [checkedInHandler("DESCRIBE", "CLUSTER", "for the authorized operations only")],
    decode: decodeDescribeClusterRequest,
    handle: (request, context) => handleDescribeCluster(request, context, broker),
    encode: encodeDescribeClusterResponse,
    errorResponse,
  };
}

function handleDescribeCluster(
  request: DescribeClusterRequest,
  context: RequestContext,
  broker: Broker,
): DescribeClusterResponseDraft {
  const { endpointType } = request;
  if (endpointType === CONTROLLER_ENDPOINT_TYPE) {
    const message =
      "The request was sent to an endpoint of type BROKER, but we wanted an endpoint of type CONTROLLER";
    return errorResponse(request, "MISMATCHED_ENDPOINT_TYPE", message);
  }
  if (endpointType !== BROKER_ENDPOINT_TYPE) {
    const message = `Unsupported endpoint type ${endpointType}`;
    return errorResponse(request, "UNSUPPORTED_ENDPOINT_TYPE", message);
  }

  const view = new ClusterView(broker.image(), context.listenerName);
  const withFenced = request.includeFencedBrokers;

  return {
    throttleTimeMs: 0,
    errorCode: 0,
    endpointType,
    clusterId: broker.clusterId,
    controllerId: view.controllerFor(broker.nodeId),
    brokers: view.brokers({ withFenced }).map(({ broker: { id, rack, fenced }, endpoint }) => ({
      brokerId: id,
      host: endpoint.host,
      port: endpoint.port,
      rack,
      // Can be true only with includeFencedBrokers, so older versions never need the field.
      isFenced: fenced,
    })),
    clusterAuthorizedOperations: request.includeClusterAuthorizedOperations
      ? clusterOperations(context)
      : OPERATIONS_OMITTED,
  };
}

function errorResponse(
  _request: DescribeClusterRequest,
  error: ErrorName,
  errorMessage: string | null,
): DescribeClusterResponseDraft {
  return {
    throttleTimeMs: 0,
    errorCode: codeOf(error),
    errorMessage,
    clusterId: "",
    brokers: [],
  };
}
