import { apiCall } from "@naru/connection";
import { apis } from "@naru/protocol";
import {
  decodeDescribeClusterResponse,
  encodeDescribeClusterRequest,
} from "@naru/protocol/messages/describe-cluster";
import type { Cluster } from "../../cluster/cluster.ts";
import type { BrokerView } from "../../cluster/cluster-view.ts";
import { throwErrorOf } from "../calls/item-results.ts";
import { withOptions } from "../calls/call-options.ts";
import { authorizedOperationsOf, type AclOperation } from "../security/acl-operations.ts";
import type { DescribeOptions } from "../topics/describe-topics.ts";

const describeClusterCall = apiCall(
  apis.DescribeCluster,
  encodeDescribeClusterRequest,
  decodeDescribeClusterResponse,
);

/** Options of `describeCluster`. */
export interface DescribeClusterOptions extends DescribeOptions {
  /** Whether to include fenced brokers, which are registered but not active. */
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
  return withOptions(cluster, "admin: the cluster was not described", options, async () => {
    const response = await cluster.requestAny(describeClusterCall, {
      includeClusterAuthorizedOperations: options.includeAuthorizedOperations ?? false,
      includeFencedBrokers: options.includeFencedBrokers ?? false,
    });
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
