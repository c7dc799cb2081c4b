import { apiVersionsCall, SOFTWARE, type BrokerConnection } from "@naru/connection";
import { apis, errorByCode, ProtocolError } from "@naru/protocol";
import {
  describeClusterCall,
  type DescribeClusterResponse,
} from "@naru/protocol/messages/describe-cluster";
import type {
  DescribeQuorumResponse,
  DescribeQuorumResponseReplicaState,
} from "@naru/protocol/messages/describe-quorum";
import { controllerCalls } from "../../controller/controller-calls.ts";
import { CLUSTER_METADATA_TOPIC } from "../../controller/create-topics.ts";
import { checkFeatures, checkStreamsVersion } from "./check-cluster.ts";
import { serverOf, type ControllerAddress } from "./controller-address.ts";

const controllersCall = {
  ...describeClusterCall,
  api: { ...apis.DescribeCluster, minVersion: 1 },
};
const CONTROLLER_ENDPOINT_TYPE = 2;

/** A quorum as its leader describes it. */
export interface QuorumDescription {
  readonly highWatermark: number;
  readonly leaderId: number;
  readonly voterIds: readonly number[];
  readonly voters: readonly DescribeQuorumResponseReplicaState[];
  readonly observers: readonly DescribeQuorumResponseReplicaState[];
  readonly nodes: DescribeQuorumResponse["nodes"];
}

/** A quorum's leader, and its description of the quorum. */
export interface FoundLeader extends QuorumDescription {
  readonly clusterId: string;
  readonly server: string;
  /** False for Naru's single controller. */
  readonly isApacheKafka: boolean;
}

/**
 * Makes one attempt to find the quorum's leader. A follower's leader hint is kept for the next
 * attempt. Rejects with a DataFolderError if the cluster's feature levels are unsupported.
 * With `ownClusterId`, a controller of another cluster counts as a failed attempt.
 */
export async function findQuorum(
  address: ControllerAddress,
  ownClusterId?: string,
): Promise<FoundLeader> {
  const connection = await address.connect();
  const server = serverOf(connection.address);
  try {
    const { finalizedFeatures, finalizedFeaturesEpoch } = await connection.request(
      apiVersionsCall,
      SOFTWARE,
    );
    // Until it has loaded the metadata, Kafka's controller reports the oldest metadata.version.
    if (finalizedFeaturesEpoch < 0) throw new Error(`${server} has not loaded the metadata yet.`);
    const levels = new Map(
      finalizedFeatures.map(({ name, maxVersionLevel }) => [name, maxVersionLevel]),
    );
    const { clusterId, controllerId, brokers, errorCode, errorMessage } =
      await describeControllers(connection);
    if (errorByCode(errorCode) === "MISMATCHED_ENDPOINT_TYPE") {
      throw new Error(
        `${server} is a broker's listener. Specify the controller's listener in --controllers ` +
          "(controller.quorum.bootstrap.servers). Its default port is 9093.",
      );
    }
    if (errorCode !== 0) {
      // DescribeCluster fails on controllers below metadata.version 15, so report that first.
      checkFeatures(levels, undefined);
      const error = errorByCode(errorCode);
      throw new ProtocolError(error, `${server}: ${errorMessage ?? error}`);
    }
    if (clusterId !== (ownClusterId ?? clusterId))
      throw new Error(`${server} belongs to cluster ${clusterId}, not to ${ownClusterId}.`);

    const leader = brokers.find(({ brokerId }) => brokerId === controllerId);
    if (leader !== undefined) address.setLeader(leader);
    const quorum = await describeQuorum(connection);
    checkFeatures(levels, server);
    if (!address.config.naruAllowStreamsVersion) checkStreamsVersion(levels, server);
    address.setLeader(connection.address);
    await address.updateVoters(quorum.nodes.map(({ listeners }) => listeners));
    return { ...quorum, clusterId, server, isApacheKafka: isApacheKafka(connection) };
  } catch (error) {
    address.invalidateLeader(connection.address);
    throw error;
  } finally {
    connection.close();
  }
}

/** Returns whether a controller is Apache Kafka's. Naru's does not support the Vote API. */
export function isApacheKafka({ versions }: BrokerConnection): boolean {
  return versions.has(apis.Vote.key);
}

/** Sends DescribeCluster to a controller listener. */
export function describeControllers(
  connection: BrokerConnection,
): Promise<DescribeClusterResponse> {
  const request = {
    includeClusterAuthorizedOperations: false,
    endpointType: CONTROLLER_ENDPOINT_TYPE,
  };
  return connection.request(controllersCall, request);
}

/** Sends DescribeQuorum. Rejects unless the controller is the leader and has a high watermark. */
export async function describeQuorum(
  connection: BrokerConnection,
  options?: { readonly timeoutMs: number },
): Promise<QuorumDescription> {
  const request = {
    topics: [{ topicName: CLUSTER_METADATA_TOPIC, partitions: [{ partitionIndex: 0 }] }],
  };
  const { topics, nodes, errorCode } = await connection.request(
    controllerCalls.describeQuorum,
    request,
    options,
  );

  const partition = topics[0]?.partitions[0];
  if (partition?.errorCode !== 0 || partition.highWatermark < 0) {
    const error = errorCode === 0 ? "NOT_CONTROLLER" : errorByCode(errorCode);
    throw new ProtocolError(
      error,
      `${serverOf(connection.address)} did not describe its quorum: ${error}.`,
    );
  }

  const { highWatermark, leaderId, currentVoters: voters, observers } = partition;
  const voterIds = voters.map(({ replicaId }) => replicaId);
  return { highWatermark, leaderId, voterIds, voters, observers, nodes };
}
