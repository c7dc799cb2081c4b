import { apis } from "@naru/protocol";
import * as alterQuotas from "@naru/protocol/messages/alter-client-quotas";
import * as alterConfigs from "@naru/protocol/messages/alter-configs";
import * as reassign from "@naru/protocol/messages/alter-partition-reassignments";
import * as alterLogDirs from "@naru/protocol/messages/alter-replica-log-dirs";
import * as alterScram from "@naru/protocol/messages/alter-user-scram-credentials";
import * as createAcls from "@naru/protocol/messages/create-acls";
import * as createToken from "@naru/protocol/messages/create-delegation-token";
import * as deleteAcls from "@naru/protocol/messages/delete-acls";
import * as describeAcls from "@naru/protocol/messages/describe-acls";
import * as describeQuotas from "@naru/protocol/messages/describe-client-quotas";
import * as describeCluster from "@naru/protocol/messages/describe-cluster";
import * as describeToken from "@naru/protocol/messages/describe-delegation-token";
import * as describeLogDirs from "@naru/protocol/messages/describe-log-dirs";
import * as describeProducers from "@naru/protocol/messages/describe-producers";
import * as describeTopicPartitions from "@naru/protocol/messages/describe-topic-partitions";
import * as describeScram from "@naru/protocol/messages/describe-user-scram-credentials";
import * as elect from "@naru/protocol/messages/elect-leaders";
import * as expireToken from "@naru/protocol/messages/expire-delegation-token";
import * as listResources from "@naru/protocol/messages/list-config-resources";
import * as listReassignments from "@naru/protocol/messages/list-partition-reassignments";
import * as renewToken from "@naru/protocol/messages/renew-delegation-token";
import * as unregister from "@naru/protocol/messages/unregister-broker";
import { call } from "./calls.ts";

/** Admin APIs for the cluster, replica placement, ACLs and quotas. */
export const adminCalls = {
  describeAcls: call(
    apis.DescribeAcls,
    describeAcls.encodeDescribeAclsRequest,
    describeAcls.decodeDescribeAclsResponse,
  ),
  createAcls: call(
    apis.CreateAcls,
    createAcls.encodeCreateAclsRequest,
    createAcls.decodeCreateAclsResponse,
  ),
  deleteAcls: call(
    apis.DeleteAcls,
    deleteAcls.encodeDeleteAclsRequest,
    deleteAcls.decodeDeleteAclsResponse,
  ),
  createDelegationToken: call(
    apis.CreateDelegationToken,
    createToken.encodeCreateDelegationTokenRequest,
    createToken.decodeCreateDelegationTokenResponse,
  ),
  renewDelegationToken: call(
    apis.RenewDelegationToken,
    renewToken.encodeRenewDelegationTokenRequest,
    renewToken.decodeRenewDelegationTokenResponse,
  ),
  expireDelegationToken: call(
    apis.ExpireDelegationToken,
    expireToken.encodeExpireDelegationTokenRequest,
    expireToken.decodeExpireDelegationTokenResponse,
  ),
  describeDelegationToken: call(
    apis.DescribeDelegationToken,
    describeToken.encodeDescribeDelegationTokenRequest,
    describeToken.decodeDescribeDelegationTokenResponse,
  ),
  describeClientQuotas: call(
    apis.DescribeClientQuotas,
    describeQuotas.encodeDescribeClientQuotasRequest,
    describeQuotas.decodeDescribeClientQuotasResponse,
  ),
  alterClientQuotas: call(
    apis.AlterClientQuotas,
    alterQuotas.encodeAlterClientQuotasRequest,
    alterQuotas.decodeAlterClientQuotasResponse,
  ),
  describeUserScramCredentials: call(
    apis.DescribeUserScramCredentials,
    describeScram.encodeDescribeUserScramCredentialsRequest,
    describeScram.decodeDescribeUserScramCredentialsResponse,
  ),
  alterUserScramCredentials: call(
    apis.AlterUserScramCredentials,
    alterScram.encodeAlterUserScramCredentialsRequest,
    alterScram.decodeAlterUserScramCredentialsResponse,
  ),
  electLeaders: call(
    apis.ElectLeaders,
    elect.encodeElectLeadersRequest,
    elect.decodeElectLeadersResponse,
  ),
  alterPartitionReassignments: call(
    apis.AlterPartitionReassignments,
    reassign.encodeAlterPartitionReassignmentsRequest,
    reassign.decodeAlterPartitionReassignmentsResponse,
  ),
  alterReplicaLogDirs: call(
    apis.AlterReplicaLogDirs,
    alterLogDirs.encodeAlterReplicaLogDirsRequest,
    alterLogDirs.decodeAlterReplicaLogDirsResponse,
  ),
  unregisterBroker: call(
    apis.UnregisterBroker,
    unregister.encodeUnregisterBrokerRequest,
    unregister.decodeUnregisterBrokerResponse,
  ),
  alterConfigs: call(
    apis.AlterConfigs,
    alterConfigs.encodeAlterConfigsRequest,
    alterConfigs.decodeAlterConfigsResponse,
  ),
  describeCluster: call(
    apis.DescribeCluster,
    describeCluster.encodeDescribeClusterRequest,
    describeCluster.decodeDescribeClusterResponse,
  ),
  describeLogDirs: call(
    apis.DescribeLogDirs,
    describeLogDirs.encodeDescribeLogDirsRequest,
    describeLogDirs.decodeDescribeLogDirsResponse,
  ),
  describeProducers: call(
    apis.DescribeProducers,
    describeProducers.encodeDescribeProducersRequest,
    describeProducers.decodeDescribeProducersResponse,
  ),
  describeTopicPartitions: call(
    apis.DescribeTopicPartitions,
    describeTopicPartitions.encodeDescribeTopicPartitionsRequest,
    describeTopicPartitions.decodeDescribeTopicPartitionsResponse,
  ),
  listConfigResources: call(
    apis.ListConfigResources,
    listResources.encodeListConfigResourcesRequest,
    listResources.decodeListConfigResourcesResponse,
  ),
  listPartitionReassignments: call(
    apis.ListPartitionReassignments,
    listReassignments.encodeListPartitionReassignmentsRequest,
    listReassignments.decodeListPartitionReassignmentsResponse,
  ),
} as const;
