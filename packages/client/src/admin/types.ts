// The types that `Admin` takes and returns.
export type {
  ClusterDescription,
  DescribeClusterOptions,
  ClusterNode,
} from "./brokers/describe-cluster.ts";
export type { BrokerLogDirs, LogDirDescription, ReplicaInfo } from "./brokers/log-dirs.ts";
export type {
  QuorumInfo,
  RaftVoter,
  RaftVoterEndpoint,
  RaftVoterOptions,
  QuorumNode,
  QuorumReplicaState,
} from "./brokers/quorum.ts";
export type {
  ReplicaLogDir,
  ReplicaLogDirInfo,
  TopicPartitionReplica,
} from "./brokers/replica-log-dirs.ts";
export type { AdminCallOptions } from "./calls/call-options.ts";
export type { ConfigAlteration } from "./configs/alter-configs.ts";
export type { ConfigResource } from "./configs/config-resources.ts";
export type {
  Config,
  DescribeConfigsOptions,
  ConfigEntry,
  ConfigSource,
  ConfigSynonym,
} from "./configs/describe-configs.ts";
export type { ClusterFeatures, FeatureUpdate, FeatureDescription } from "./features.ts";
export type {
  AlterGroupOffsetsOptions,
  GroupOffset,
  ListGroupOffsetsOptions,
  OffsetToAlter,
} from "./groups/consumer-group-offsets.ts";
export type {
  ClassicGroupDescription,
  ConsumerGroupDescription,
} from "./groups/consumer-groups.ts";
export type { GroupListing, GroupListingOptions } from "./groups/group-listings.ts";
export type { GroupOffsetsSpec } from "./groups/offset-fetch.ts";
export type {
  ShareGroupDescription,
  ShareMemberDescription,
} from "./groups/describe-share-groups.ts";
export type { ShareGroupOffset, ShareStartOffset } from "./groups/share-group-offsets.ts";
export type { RemoveMembersOptions } from "./groups/remove-members.ts";
export type { DeletedRecords, RecordsToDelete } from "./partitions/delete-records.ts";
export type { ElectedLeader, ElectionType } from "./partitions/elect-leaders.ts";
export type { ListedOffset, ListOffsetsOptions, OffsetQuery } from "./partitions/list-offsets.ts";
export type {
  NewPartitionReassignment,
  PartitionReassignment,
  ReassignmentOptions,
} from "./partitions/reassignments.ts";
export type { AclBinding, AclBindingFilter } from "./security/acls.ts";
export type {
  ClientQuota,
  ClientQuotaAlteration,
  ClientQuotaFilter,
  ClientQuotaEntity,
  ClientQuotaFilterComponent,
} from "./security/quotas.ts";
export type {
  UserScramCredentialAlteration,
  UserScramCredentials,
  ScramCredentialInfo,
} from "./security/scram-credentials.ts";
export type { NewPartitions } from "./topics/create-partitions.ts";
export type { CreatedTopic, CreateTopicsOptions, NewTopic } from "./topics/create-topics.ts";
export type {
  DescribeOptions,
  TopicDescription,
  TopicPartitionInfo,
} from "./topics/describe-topics.ts";
export type { ListTopicsOptions, TopicListing } from "./topics/list-topics.ts";
export type { TopicRef } from "./topics/topic-ref.ts";
export type { AbortTransactionSpec } from "./transactions/abort-transaction.ts";
export type {
  DescribeProducersOptions,
  PartitionProducers,
  ProducerState,
} from "./transactions/describe-producers.ts";
export type { TransactionDescription } from "./transactions/describe-transaction.ts";
export type { FencedProducer } from "./transactions/fence-producer.ts";
export type {
  ListedTransaction,
  ListTransactionsOptions,
} from "./transactions/list-transactions.ts";
export type { AclOperation } from "./security/acl-operations.ts";
export type { AssignedTopic, GroupMember } from "./groups/group-description.ts";
export type { Coordinator } from "../cluster/coordinators.ts";
