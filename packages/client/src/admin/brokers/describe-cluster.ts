import { describeClusterCall } from "@naru/protocol/messages/describe-cluster";
import type { DescribeClusterResponse } from "@naru/protocol/messages/describe-cluster";
import { metadataCall } from "@naru/protocol/messages/metadata";
import type { Cluster } from "../../cluster/cluster.ts";
import type { BrokerView } from "../../cluster/cluster-view.ts";
import { throwErrorOf } from "../calls/item-results.ts";
import { withAdminRetries } from "../calls/call-options.ts";
import { fromVersion, withFallback } from "../calls/version-fallback.ts";
import { authorizedOperationsOf, type AclOperation } from "../security/acl-operations.ts";
import { type DescribeOptions } from "../topics/describe-topics.ts";

/** Options of `describeCluster`. */
export interface DescribeClusterOptions extends DescribeOptions {
  /** Whether to include fenced brokers, which are registered but not active. Needs Kafka 4.0. */
  readonly includeFencedBrokers?: boolean | undefined;
}

/** The cluster's id and brokers. */
export interface ClusterDescription {
  readonly clusterId: string;
  /** The broker that accepts controller requests, or undefined if there is none. */
  readonly controller: ClusterNode | undefined;
  readonly nodes: readonly ClusterNode[];
  /** Undefined unless authorized operations were requested. */
  readonly authorizedOperations: readonly (AclOperation | "unknown")[] | undefined;
}

/** A broker in the result of `describeCluster`. */
export interface ClusterNode extends BrokerView {
  /** Whether the broker is registered but not active. */
  readonly isFenced: boolean;
}

export function describeCluster(
  cluster: Cluster,
  options: DescribeClusterOptions,
): Promise<ClusterDescription> {
  return withAdminRetries(cluster, "admin: the cluster was not described", options, async () => {
    const response = await requestCluster(cluster, options);
    throwErrorOf("cluster", response);

    const nodes = response.brokers.map(({ brokerId, ...broker }) => {
      return { nodeId: brokerId, ...broker };
    });
    return {
      clusterId: response.clusterId,
      controller: nodes.find(({ nodeId }) => nodeId === response.controllerId),
      nodes,
      authorizedOperations: authorizedOperationsOf(response.clusterAuthorizedOperations),
    };
  });
}

/** Sends DescribeCluster, or Metadata to a broker before Kafka 2.8. */
function requestCluster(
  cluster: Cluster,
  { includeAuthorizedOperations = false, includeFencedBrokers = false }: DescribeClusterOptions,
): Promise<DescribeClusterResponse> {
  const request = { includeClusterAuthorizedOperations: includeAuthorizedOperations };
  if (includeFencedBrokers) {
    return cluster.requestAny(fromVersion(describeClusterCall, 2), {
      ...request,
      includeFencedBrokers,
    });
  }

  return withFallback(cluster.requestAny(describeClusterCall, request), async () => {
    const metadata = await cluster.requestAny(metadataCall, { ...request, topics: [] });
    const brokers = metadata.brokers.map(({ nodeId, ...broker }) => {
      return { brokerId: nodeId, ...broker, isFenced: false };
    });
    return {
      ...metadata,
      clusterId: metadata.clusterId ?? "",
      brokers,
      endpointType: 1,
      errorMessage: null,
    };
  });
}
