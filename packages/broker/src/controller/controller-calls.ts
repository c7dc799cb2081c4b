import { alterClientQuotasCall } from "@naru/protocol/messages/alter-client-quotas";
import { allocateProducerIdsCall } from "@naru/protocol/messages/allocate-producer-ids";
import { alterConfigsCall } from "@naru/protocol/messages/alter-configs";
import { alterPartitionCall } from "@naru/protocol/messages/alter-partition";
import { alterPartitionReassignmentsCall } from "@naru/protocol/messages/alter-partition-reassignments";
import { alterUserScramCredentialsCall } from "@naru/protocol/messages/alter-user-scram-credentials";
import { assignReplicasToDirsCall } from "@naru/protocol/messages/assign-replicas-to-dirs";
import { electLeadersCall } from "@naru/protocol/messages/elect-leaders";
import { brokerHeartbeatCall } from "@naru/protocol/messages/broker-heartbeat";
import { brokerRegistrationCall } from "@naru/protocol/messages/broker-registration";
import { createAclsCall } from "@naru/protocol/messages/create-acls";
import { createPartitionsCall } from "@naru/protocol/messages/create-partitions";
import { createTopicsCall } from "@naru/protocol/messages/create-topics";
import { deleteAclsCall } from "@naru/protocol/messages/delete-acls";
import { deleteTopicsCall } from "@naru/protocol/messages/delete-topics";
import { describeQuorumCall } from "@naru/protocol/messages/describe-quorum";
import { incrementalAlterConfigsCall } from "@naru/protocol/messages/incremental-alter-configs";
import { listPartitionReassignmentsCall } from "@naru/protocol/messages/list-partition-reassignments";
import { addRaftVoterCall } from "@naru/protocol/messages/add-raft-voter";
import { removeRaftVoterCall } from "@naru/protocol/messages/remove-raft-voter";
import { unregisterBrokerCall } from "@naru/protocol/messages/unregister-broker";
import { unregisterControllerCall } from "@naru/protocol/messages/unregister-controller";
import { updateFeaturesCall } from "@naru/protocol/messages/update-features";

/**
 * The requests that brokers send to the controller, either on their own behalf or forwarded for
 * clients.
 */
export const controllerCalls = {
  registerBroker: brokerRegistrationCall,
  heartbeat: brokerHeartbeatCall,
  unregisterBroker: unregisterBrokerCall,
  unregisterController: unregisterControllerCall,
  allocateProducerIds: allocateProducerIdsCall,
  alterPartition: alterPartitionCall,
  assignReplicasToDirs: assignReplicasToDirsCall,
  createTopics: createTopicsCall,
  deleteTopics: deleteTopicsCall,
  createPartitions: createPartitionsCall,
  alterConfigs: alterConfigsCall,
  incrementalAlterConfigs: incrementalAlterConfigsCall,
  createAcls: createAclsCall,
  deleteAcls: deleteAclsCall,
  alterClientQuotas: alterClientQuotasCall,
  alterUserScramCredentials: alterUserScramCredentialsCall,
  electLeaders: electLeadersCall,
  alterPartitionReassignments: alterPartitionReassignmentsCall,
  updateFeatures: updateFeaturesCall,
  addRaftVoter: addRaftVoterCall,
  removeRaftVoter: removeRaftVoterCall,
  describeQuorum: describeQuorumCall,
  listPartitionReassignments: listPartitionReassignmentsCall,
} as const;
