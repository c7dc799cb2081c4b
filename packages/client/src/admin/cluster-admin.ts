import type { Cluster } from "../cluster/cluster.ts";
import {
  describeCluster,
  type ClusterDescription,
  type DescribeClusterOptions,
} from "./brokers/describe-cluster.ts";
import { describeLogDirsOf, type BrokerLogDirs } from "./brokers/log-dirs.ts";
import {
  addRaftVoter,
  describeMetadataQuorum,
  removeRaftVoter,
  type QuorumInfo,
  type RaftVoter,
  type RaftVoterEndpoint,
  type RaftVoterOptions,
} from "./brokers/quorum.ts";
import {
  alterReplicaLogDirsOf,
  describeReplicaLogDirsOf,
  type ReplicaLogDir,
  type ReplicaLogDirInfo,
  type TopicPartitionReplica,
} from "./brokers/replica-log-dirs.ts";
import { unregisterBroker } from "./brokers/unregister-broker.ts";
import { unregisterController } from "./brokers/unregister-controller.ts";
import { callRouted, callForEach } from "./calls/batched-call.ts";
import { withAdminRetries, type AdminCallOptions } from "./calls/call-options.ts";
import { anyBroker, transientErrors } from "./calls/routing.ts";
import {
  describeFeatures,
  updateFeatures,
  type ClusterFeatures,
  type FeatureUpdate,
} from "./features.ts";
import {
  createAclsOf,
  deleteAclsOf,
  describeAcls,
  type AclBinding,
  type AclBindingFilter,
} from "./security/acls.ts";
import {
  alterClientQuotasOf,
  describeClientQuotas,
  type ClientQuota,
  type ClientQuotaAlteration,
  type ClientQuotaFilter,
} from "./security/quotas.ts";
import {
  alterUserScramCredentialsOf,
  describeUserScramCredentials,
  type UserScramCredentialAlteration,
  type UserScramCredentials,
} from "./security/scram-credentials.ts";
import type { CreateTopicsOptions } from "./topics/create-topics.ts";

/** The `Admin` operations for brokers, security and quotas. */
export class ClusterAdmin {
  readonly #cluster: Cluster;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  // Security

  /** Returns the ACL bindings that match a filter, or all bindings. */
  describeAcls(
    filter: AclBindingFilter = {},
    options: AdminCallOptions = {},
  ): Promise<AclBinding[]> {
    return describeAcls(this.#cluster, filter, options);
  }

  /** Creates ACLs. An ACL that already exists is not an error. */
  async createAcls(acls: readonly AclBinding[], options: AdminCallOptions = {}): Promise<void> {
    await callForEach(this.#cluster, acls, createAclsOf(this.#cluster), options);
  }

  /** Deletes the ACLs that match any filter. Resolves to the deleted bindings for each filter. */
  deleteAcls(
    filters: readonly AclBindingFilter[],
    options: AdminCallOptions = {},
  ): Promise<AclBinding[][]> {
    return callForEach(this.#cluster, filters, deleteAclsOf(this.#cluster), options);
  }

  /** Returns the quotas of the entities that match a filter, or all quotas. */
  describeClientQuotas(
    filter: ClientQuotaFilter = { components: [] },
    options: AdminCallOptions = {},
  ): Promise<ClientQuota[]> {
    return withAdminRetries(this.#cluster, "admin: quotas were not described", options, () =>
      describeClientQuotas(this.#cluster, filter),
    );
  }

  /** Sets or removes quotas of users, client ids or IP addresses. */
  async alterClientQuotas(
    alterations: readonly ClientQuotaAlteration[],
    options: CreateTopicsOptions = {},
  ): Promise<void> {
    await callForEach(
      this.#cluster,
      alterations,
      alterClientQuotasOf(this.#cluster, options),
      options,
    );
  }

  /** Describes the SCRAM credentials of the given users, or of all users. */
  describeUserScramCredentials(
    users?: readonly string[],
    options: AdminCallOptions = {},
  ): Promise<UserScramCredentials[]> {
    return describeUserScramCredentials(this.#cluster, users, options);
  }

  /** Creates, replaces or deletes users' SCRAM credentials. */
  async alterUserScramCredentials(
    alterations: readonly UserScramCredentialAlteration[],
    options: AdminCallOptions = {},
  ): Promise<void> {
    const call = alterUserScramCredentialsOf(this.#cluster);
    await callForEach(this.#cluster, alterations, call, options);
  }

  // The cluster and its brokers

  /** Returns the cluster's id and brokers. */
  describeCluster(options: DescribeClusterOptions = {}): Promise<ClusterDescription> {
    return describeCluster(this.#cluster, options);
  }

  /** Describes the cluster's features as reported by the given broker, or by any broker. */
  describeFeatures(
    options: AdminCallOptions & { readonly nodeId?: number | undefined } = {},
  ): Promise<ClusterFeatures> {
    const failure = "admin: features were not described";
    return withAdminRetries(this.#cluster, failure, options, () =>
      describeFeatures(this.#cluster, options.nodeId),
    );
  }

  /** Updates feature levels atomically. */
  updateFeatures(
    updates: readonly FeatureUpdate[],
    { validateOnly = false, ...options }: CreateTopicsOptions = {},
  ): Promise<void> {
    const route = { ...anyBroker, retriableErrors: transientErrors };
    return callRouted(
      this.#cluster,
      { failureText: "features were not updated", route },
      options,
      (nodeId) => updateFeatures(this.#cluster, nodeId, updates, { validateOnly }),
    );
  }

  /** Describes the log directories of each broker. */
  describeLogDirs(
    brokerIds: readonly number[],
    options: AdminCallOptions = {},
  ): Promise<BrokerLogDirs[]> {
    const requested = brokerIds.map((brokerId) => ({ brokerId }));
    return callForEach(this.#cluster, requested, describeLogDirsOf(this.#cluster), options);
  }

  /** Returns the log directory of each replica. */
  describeReplicaLogDirs(
    replicas: readonly TopicPartitionReplica[],
    options: AdminCallOptions = {},
  ): Promise<ReplicaLogDirInfo[]> {
    return callForEach(this.#cluster, replicas, describeReplicaLogDirsOf(this.#cluster), options);
  }

  /** Starts moving replicas to other log directories on their brokers. */
  async alterReplicaLogDirs(
    replicas: readonly ReplicaLogDir[],
    options: AdminCallOptions = {},
  ): Promise<void> {
    await callForEach(this.#cluster, replicas, alterReplicaLogDirsOf(this.#cluster), options);
  }

  /** Unregisters a broker that was permanently shut down. */
  unregisterBroker(brokerId: number, options: AdminCallOptions = {}): Promise<void> {
    return unregisterBroker(this.#cluster, brokerId, options);
  }

  /** Unregisters a controller that has left the quorum. Requires metadata.version 33. */
  unregisterController(controllerId: number, options: AdminCallOptions = {}): Promise<void> {
    return unregisterController(this.#cluster, controllerId, options);
  }

  /** Returns the leader, voters and observers of the metadata quorum. */
  describeMetadataQuorum(options: AdminCallOptions = {}): Promise<QuorumInfo> {
    return describeMetadataQuorum(this.#cluster, options);
  }

  /** Adds a controller to the voters of a dynamic quorum (KIP-853). */
  addRaftVoter(
    voter: RaftVoter & { readonly endpoints: readonly RaftVoterEndpoint[] },
    options: RaftVoterOptions = {},
  ): Promise<void> {
    return addRaftVoter(this.#cluster, voter, options);
  }

  /** Removes a controller from the voters of a dynamic quorum (KIP-853). */
  removeRaftVoter(voter: RaftVoter, options: RaftVoterOptions = {}): Promise<void> {
    return removeRaftVoter(this.#cluster, voter, options);
  }
}
