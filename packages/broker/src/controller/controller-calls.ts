import { apiCall } from "@naru/connection";
import { apis } from "@naru/protocol";
import * as quotas from "@naru/protocol/messages/alter-client-quotas";
import * as producerIds from "@naru/protocol/messages/allocate-producer-ids";
import * as configs from "@naru/protocol/messages/alter-configs";
import * as partition from "@naru/protocol/messages/alter-partition";
import * as moves from "@naru/protocol/messages/alter-partition-reassignments";
import * as scram from "@naru/protocol/messages/alter-user-scram-credentials";
import * as directories from "@naru/protocol/messages/assign-replicas-to-dirs";
import * as elections from "@naru/protocol/messages/elect-leaders";
import * as heartbeat from "@naru/protocol/messages/broker-heartbeat";
import * as registration from "@naru/protocol/messages/broker-registration";
import * as newAcls from "@naru/protocol/messages/create-acls";
import * as newPartitions from "@naru/protocol/messages/create-partitions";
import * as newTopics from "@naru/protocol/messages/create-topics";
import * as aclDeletion from "@naru/protocol/messages/delete-acls";
import * as deletion from "@naru/protocol/messages/delete-topics";
import * as quorum from "@naru/protocol/messages/describe-quorum";
import * as incremental from "@naru/protocol/messages/incremental-alter-configs";
import * as reassignments from "@naru/protocol/messages/list-partition-reassignments";
import * as voterAddition from "@naru/protocol/messages/add-raft-voter";
import * as voterRemoval from "@naru/protocol/messages/remove-raft-voter";
import * as unregistration from "@naru/protocol/messages/unregister-broker";
import * as controllerRemoval from "@naru/protocol/messages/unregister-controller";
import * as features from "@naru/protocol/messages/update-features";

/**
 * The requests that brokers send to the controller, either on their own behalf or forwarded for
 * clients.
 */
export const controllerCalls = {
  registerBroker: apiCall(
    apis.BrokerRegistration,
    registration.encodeBrokerRegistrationRequest,
    registration.decodeBrokerRegistrationResponse,
  ),
  heartbeat: apiCall(
    apis.BrokerHeartbeat,
    heartbeat.encodeBrokerHeartbeatRequest,
    heartbeat.decodeBrokerHeartbeatResponse,
  ),
  unregisterBroker: apiCall(
    apis.UnregisterBroker,
    unregistration.encodeUnregisterBrokerRequest,
    unregistration.decodeUnregisterBrokerResponse,
  ),
  unregisterController: apiCall(
    apis.UnregisterController,
    controllerRemoval.encodeUnregisterControllerRequest,
    controllerRemoval.decodeUnregisterControllerResponse,
  ),
  allocateProducerIds: apiCall(
    apis.AllocateProducerIds,
    producerIds.encodeAllocateProducerIdsRequest,
    producerIds.decodeAllocateProducerIdsResponse,
  ),
  alterPartition: apiCall(
    apis.AlterPartition,
    partition.encodeAlterPartitionRequest,
    partition.decodeAlterPartitionResponse,
  ),
  assignReplicasToDirs: apiCall(
    apis.AssignReplicasToDirs,
    directories.encodeAssignReplicasToDirsRequest,
    directories.decodeAssignReplicasToDirsResponse,
  ),
  createTopics: apiCall(
    apis.CreateTopics,
    newTopics.encodeCreateTopicsRequest,
    newTopics.decodeCreateTopicsResponse,
  ),
  deleteTopics: apiCall(
    apis.DeleteTopics,
    deletion.encodeDeleteTopicsRequest,
    deletion.decodeDeleteTopicsResponse,
  ),
  createPartitions: apiCall(
    apis.CreatePartitions,
    newPartitions.encodeCreatePartitionsRequest,
    newPartitions.decodeCreatePartitionsResponse,
  ),
  alterConfigs: apiCall(
    apis.AlterConfigs,
    configs.encodeAlterConfigsRequest,
    configs.decodeAlterConfigsResponse,
  ),
  incrementalAlterConfigs: apiCall(
    apis.IncrementalAlterConfigs,
    incremental.encodeIncrementalAlterConfigsRequest,
    incremental.decodeIncrementalAlterConfigsResponse,
  ),
  createAcls: apiCall(
    apis.CreateAcls,
    newAcls.encodeCreateAclsRequest,
    newAcls.decodeCreateAclsResponse,
  ),
  deleteAcls: apiCall(
    apis.DeleteAcls,
    aclDeletion.encodeDeleteAclsRequest,
    aclDeletion.decodeDeleteAclsResponse,
  ),
  alterClientQuotas: apiCall(
    apis.AlterClientQuotas,
    quotas.encodeAlterClientQuotasRequest,
    quotas.decodeAlterClientQuotasResponse,
  ),
  alterUserScramCredentials: apiCall(
    apis.AlterUserScramCredentials,
    scram.encodeAlterUserScramCredentialsRequest,
    scram.decodeAlterUserScramCredentialsResponse,
  ),
  electLeaders: apiCall(
    apis.ElectLeaders,
    elections.encodeElectLeadersRequest,
    elections.decodeElectLeadersResponse,
  ),
  alterPartitionReassignments: apiCall(
    apis.AlterPartitionReassignments,
    moves.encodeAlterPartitionReassignmentsRequest,
    moves.decodeAlterPartitionReassignmentsResponse,
  ),
  updateFeatures: apiCall(
    apis.UpdateFeatures,
    features.encodeUpdateFeaturesRequest,
    features.decodeUpdateFeaturesResponse,
  ),
  addRaftVoter: apiCall(
    apis.AddRaftVoter,
    voterAddition.encodeAddRaftVoterRequest,
    voterAddition.decodeAddRaftVoterResponse,
  ),
  removeRaftVoter: apiCall(
    apis.RemoveRaftVoter,
    voterRemoval.encodeRemoveRaftVoterRequest,
    voterRemoval.decodeRemoveRaftVoterResponse,
  ),
  describeQuorum: apiCall(
    apis.DescribeQuorum,
    quorum.encodeDescribeQuorumRequest,
    quorum.decodeDescribeQuorumResponse,
  ),
  listPartitionReassignments: apiCall(
    apis.ListPartitionReassignments,
    reassignments.encodeListPartitionReassignmentsRequest,
    reassignments.decodeListPartitionReassignmentsResponse,
  ),
} as const;
