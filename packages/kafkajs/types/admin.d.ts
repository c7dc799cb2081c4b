import type { AclEntry, AclFilter, DeleteAclResponse, DescribeAclResponse } from "./acls";
import type {
  DescribeConfigResponse,
  IResourceConfig,
  IResourceConfigEntry,
  ResourceConfigQuery,
} from "./configs";
import type { DeleteGroupsResult } from "./errors";
import type { AdminEvents, ClientPayloads, EventSource } from "./events";
import type { Logger } from "./logging";
import type {
  PartitionMetadata,
  PartitionOffset,
  ReplicaAssignment,
  TopicOffsets,
  TopicPartitions,
} from "./partitions";
import type { RetryOptions } from "./retry";

export interface AdminConfig {
  retry?: RetryOptions;
}

/** A `timeout` is how many milliseconds the controller may take. Default: 5,000. */
export type Admin = EventSource<AdminEvents, ClientPayloads> & {
  connect(): Promise<void>;
  disconnect(): Promise<void>;
  logger(): Logger;
  describeCluster(): Promise<{
    clusterId: string;
    controller: number | null;
    brokers: { nodeId: number; host: string; port: number }[];
  }>;

  /** Internal topics included. */
  listTopics(): Promise<string[]>;
  /** Without topics, all of them. */
  fetchTopicMetadata(options?: { topics: string[] }): Promise<{ topics: ITopicMetadata[] }>;
  /** Resolves to false when a topic exists already. `waitForLeaders` is true by default. */
  createTopics(options: {
    topics: ITopicConfig[];
    waitForLeaders?: boolean;
    validateOnly?: boolean;
    timeout?: number;
  }): Promise<boolean>;
  /** As in KafkaJS, it resolves to undefined. */
  createPartitions(options: {
    topicPartitions: ITopicPartitionConfig[];
    validateOnly?: boolean;
    timeout?: number;
  }): Promise<boolean>;
  deleteTopics(options: { topics: string[]; timeout?: number }): Promise<void>;
  /** Deletes the records before each offset; with "-1" all of them. */
  deleteTopicRecords(options: TopicOffsets): Promise<void>;
  alterPartitionReassignments(options: {
    topics: PartitionReassignment[];
    timeout?: number;
  }): Promise<void>;
  listPartitionReassignments(options: {
    topics?: TopicPartitions[];
    timeout?: number;
  }): Promise<ListPartitionReassignmentsResponse>;

  /** `low` is the log start offset; `high` and `offset` are the last stable offset. */
  fetchTopicOffsets(topic: string): Promise<(PartitionOffset & { low: string; high: string })[]>;
  /** The first offset at or after a time (milliseconds since 1970), else the partition's end. */
  fetchTopicOffsetsByTimestamp(topic: string, timestamp?: number): Promise<PartitionOffset[]>;
  /** A group's offsets, "-1" for none. `resolveOffsets` commits real ones for "-1" and "-2". */
  fetchOffsets(options: {
    groupId: string;
    topics?: string[];
    resolveOffsets?: boolean;
  }): Promise<{ topic: string; partitions: FetchOffsetsPartition[] }[]>;
  /** The group must have no members. */
  setOffsets(options: TopicOffsets & { groupId: string }): Promise<void>;
  /** Commits "-2" (earliest) or "-1". Consumers then begin as their `fromBeginning` says. */
  resetOffsets(options: { groupId: string; topic: string; earliest: boolean }): Promise<void>;

  listGroups(): Promise<{ groups: GroupOverview[] }>;
  /** An unknown group has the state "Dead". */
  describeGroups(groupIds: string[]): Promise<GroupDescriptions>;
  /** Rejects with a KafkaJSDeleteGroupsError that lists the groups which were not deleted. */
  deleteGroups(groupIds: string[]): Promise<DeleteGroupsResult[]>;

  describeConfigs(options: {
    resources: ResourceConfigQuery[];
    includeSynonyms: boolean;
  }): Promise<DescribeConfigResponse>;
  /** Replaces the whole configuration: keys that are left out go back to their defaults. */
  alterConfigs(options: { resources: IResourceConfig[]; validateOnly: boolean }): Promise<any>;

  createAcls(options: { acl: AclEntry[] }): Promise<boolean>;
  describeAcls(filter: AclFilter): Promise<DescribeAclResponse>;
  deleteAcls(options: { filters: AclFilter[] }): Promise<DeleteAclResponse>;
};

export interface ITopicConfig {
  topic: string;
  /** Default: the broker's `num.partitions`. */
  numPartitions?: number;
  /** Default: the broker's `default.replication.factor`. */
  replicationFactor?: number;
  /** In place of the two above. */
  replicaAssignment?: ReplicaAssignment[];
  configEntries?: IResourceConfigEntry[];
}

export interface ITopicPartitionConfig {
  topic: string;
  /** Partitions in all, the present ones included. */
  count: number;
  /** The node ids of each new partition's replicas. */
  assignments?: number[][];
}

export interface ITopicMetadata {
  name: string;
  partitions: PartitionMetadata[];
}

export type FetchOffsetsPartition = { metadata: string | null } & PartitionOffset;

export interface PartitionReassignment {
  topic: string;
  partitionAssignment: ReplicaAssignment[];
}
export interface ListPartitionReassignmentsResponse {
  topics: OngoingTopicReassignment[];
}
export interface OngoingTopicReassignment {
  topic: string;
  partitions: OngoingPartitionReassignment[];
}
export interface OngoingPartitionReassignment {
  partitionIndex: number;
  replicas: number[];
  addingReplicas?: number[];
  removingReplicas?: number[];
}

export type ConsumerGroupState =
  | "Empty"
  | "PreparingRebalance"
  | "CompletingRebalance"
  | "Stable"
  | "Dead"
  | "Unknown";
export type GroupOverview = { groupId: string; protocolType: string };
export type GroupDescription = GroupOverview & {
  state: ConsumerGroupState;
  /** The name of the group's assigner. */
  protocol: string;
  members: MemberDescription[];
};
export type GroupDescriptions = { groups: GroupDescription[] };

/** `AssignerProtocol` decodes the two buffers. */
export type MemberDescription = {
  memberId: string;
  clientId: string;
  clientHost: string;
  memberMetadata: Buffer;
  memberAssignment: Buffer;
};
