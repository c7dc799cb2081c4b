import { ProtocolError } from "@naru/protocol";
import { addRaftVoterCall } from "@naru/protocol/messages/add-raft-voter";
import {
  describeQuorumCall,
  type DescribeQuorumResponseReplicaState as DescribedReplica,
} from "@naru/protocol/messages/describe-quorum";
import { removeRaftVoterCall } from "@naru/protocol/messages/remove-raft-voter";
import type { Cluster } from "../../cluster/cluster.ts";
import { callRouted } from "../calls/batched-call.ts";
import { throwErrorOf } from "../calls/item-results.ts";
import { requestTimeoutMs, type AdminCallOptions } from "../calls/call-options.ts";
import { quorumLeader } from "../calls/routing.ts";

/** The state of the controller quorum, as reported by its leader. */
export interface QuorumInfo {
  readonly leaderId: number;
  readonly leaderEpoch: number;
  readonly highWatermark: number;
  readonly voters: readonly QuorumReplicaState[];
  /** Brokers and non-voting controllers. */
  readonly observers: readonly QuorumReplicaState[];
  readonly nodes: readonly QuorumNode[];
}

/** The replication progress of a voter or observer of the metadata quorum. */
export interface QuorumReplicaState {
  readonly replicaId: number;
  readonly replicaDirectoryId: string;
  readonly logEndOffset: number;
  /** Milliseconds since the epoch. Undefined if unknown, as for the leader itself. */
  readonly lastFetchTimestamp: number | undefined;
  readonly lastCaughtUpTimestamp: number | undefined;
}

/** A controller of the metadata quorum, with its endpoints. */
export interface QuorumNode {
  readonly nodeId: number;
  readonly endpoints: readonly RaftVoterEndpoint[];
}

/** A controller's address for one listener name. */
export interface RaftVoterEndpoint {
  readonly name: string;
  readonly host: string;
  readonly port: number;
}

/** A controller that joins or leaves the quorum (KIP-853). */
export interface RaftVoter {
  readonly voterId: number;
  /** The `directory.id` in meta.properties of the controller's metadata directory. */
  readonly voterDirectoryId: string;
}

/** Options of `addRaftVoter` and `removeRaftVoter`. */
export interface RaftVoterOptions extends AdminCallOptions {
  /** The expected cluster id. A cluster with another id rejects the request. */
  readonly clusterId?: string | undefined;
}

const METADATA_TOPIC = "__cluster_metadata";

export function describeMetadataQuorum(
  cluster: Cluster,
  options: AdminCallOptions,
): Promise<QuorumInfo> {
  const call = { failureText: "the quorum was not described", route: quorumLeader };
  return callRouted(cluster, call, options, async () => {
    const response = await cluster.requestAny(describeQuorumCall, {
      topics: [{ topicName: METADATA_TOPIC, partitions: [{ partitionIndex: 0 }] }],
    });
    throwErrorOf("metadata quorum", response);

    const partition = response.topics[0]?.partitions[0];
    if (partition === undefined) {
      throw new ProtocolError("UNKNOWN_SERVER_ERROR", "The response does not include the quorum.");
    }
    throwErrorOf("metadata quorum", partition);

    return {
      leaderId: partition.leaderId,
      leaderEpoch: partition.leaderEpoch,
      highWatermark: partition.highWatermark,
      voters: partition.currentVoters.map(stateOf),
      observers: partition.observers.map(stateOf),
      nodes: response.nodes.map(({ nodeId, listeners }) => ({ nodeId, endpoints: listeners })),
    };
  });
}

function stateOf(replica: DescribedReplica): QuorumReplicaState {
  const { lastFetchTimestamp, lastCaughtUpTimestamp, ...state } = replica;
  return {
    ...state,
    lastFetchTimestamp: lastFetchTimestamp < 0 ? undefined : lastFetchTimestamp,
    lastCaughtUpTimestamp: lastCaughtUpTimestamp < 0 ? undefined : lastCaughtUpTimestamp,
  };
}

export function addRaftVoter(
  cluster: Cluster,
  voter: RaftVoter & { readonly endpoints: readonly RaftVoterEndpoint[] },
  options: RaftVoterOptions,
): Promise<void> {
  const subject = `controller ${voter.voterId}`;
  const call = { failureText: `${subject} was not added`, route: quorumLeader };
  return callRouted(cluster, call, options, async () => {
    const response = await cluster.requestAny(addRaftVoterCall, {
      clusterId: options.clusterId ?? null,
      timeoutMs: requestTimeoutMs(cluster, options),
      voterId: voter.voterId,
      voterDirectoryId: voter.voterDirectoryId,
      listeners: voter.endpoints,
    });
    throwErrorOf(subject, response);
  });
}

export function removeRaftVoter(
  cluster: Cluster,
  voter: RaftVoter,
  options: RaftVoterOptions,
): Promise<void> {
  const subject = `controller ${voter.voterId}`;
  const call = { failureText: `${subject} was not removed`, route: quorumLeader };
  return callRouted(cluster, call, options, async () => {
    const response = await cluster.requestAny(removeRaftVoterCall, {
      clusterId: options.clusterId ?? null,
      ...voter,
    });
    throwErrorOf(subject, response);
  });
}
