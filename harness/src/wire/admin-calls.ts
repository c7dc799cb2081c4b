import { alterClientQuotasCall } from "@naru/protocol/messages/alter-client-quotas";
import { alterConfigsCall } from "@naru/protocol/messages/alter-configs";
import { alterPartitionReassignmentsCall } from "@naru/protocol/messages/alter-partition-reassignments";
import { alterReplicaLogDirsCall } from "@naru/protocol/messages/alter-replica-log-dirs";
import { alterUserScramCredentialsCall } from "@naru/protocol/messages/alter-user-scram-credentials";
import { createAclsCall } from "@naru/protocol/messages/create-acls";
import { createDelegationTokenCall } from "@naru/protocol/messages/create-delegation-token";
import { deleteAclsCall } from "@naru/protocol/messages/delete-acls";
import { describeAclsCall } from "@naru/protocol/messages/describe-acls";
import { describeClientQuotasCall } from "@naru/protocol/messages/describe-client-quotas";
import { describeClusterCall } from "@naru/protocol/messages/describe-cluster";
import { describeDelegationTokenCall } from "@naru/protocol/messages/describe-delegation-token";
import { describeLogDirsCall } from "@naru/protocol/messages/describe-log-dirs";
import { describeProducersCall } from "@naru/protocol/messages/describe-producers";
import { describeTopicPartitionsCall } from "@naru/protocol/messages/describe-topic-partitions";
import { describeUserScramCredentialsCall } from "@naru/protocol/messages/describe-user-scram-credentials";
import { electLeadersCall } from "@naru/protocol/messages/elect-leaders";
import { expireDelegationTokenCall } from "@naru/protocol/messages/expire-delegation-token";
import { listConfigResourcesCall } from "@naru/protocol/messages/list-config-resources";
import { listPartitionReassignmentsCall } from "@naru/protocol/messages/list-partition-reassignments";
import { renewDelegationTokenCall } from "@naru/protocol/messages/renew-delegation-token";
import { unregisterBrokerCall } from "@naru/protocol/messages/unregister-broker";

/** Admin APIs for the cluster, replica placement, ACLs and quotas. */
export const adminCalls = {
  describeAcls: describeAclsCall,
  createAcls: createAclsCall,
  deleteAcls: deleteAclsCall,
  createDelegationToken: createDelegationTokenCall,
  renewDelegationToken: renewDelegationTokenCall,
  expireDelegationToken: expireDelegationTokenCall,
  describeDelegationToken: describeDelegationTokenCall,
  describeClientQuotas: describeClientQuotasCall,
  alterClientQuotas: alterClientQuotasCall,
  describeUserScramCredentials: describeUserScramCredentialsCall,
  alterUserScramCredentials: alterUserScramCredentialsCall,
  electLeaders: electLeadersCall,
  alterPartitionReassignments: alterPartitionReassignmentsCall,
  alterReplicaLogDirs: alterReplicaLogDirsCall,
  unregisterBroker: unregisterBrokerCall,
  alterConfigs: alterConfigsCall,
  describeCluster: describeClusterCall,
  describeLogDirs: describeLogDirsCall,
  describeProducers: describeProducersCall,
  describeTopicPartitions: describeTopicPartitionsCall,
  listConfigResources: listConfigResourcesCall,
  listPartitionReassignments: listPartitionReassignmentsCall,
} as const;
