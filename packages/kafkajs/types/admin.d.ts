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

/** Options of `kafka.admin()`. */
export interface AdminConfig {
  retry?: RetryOptions;
}

/** The admin client. Each `timeout` is the controller's time limit in ms. Default: 5,000. */
export type Admin = EventSource<AdminEvents, ClientPayloads> & {
  connect(): Promise<void>;
  disconnect(): Promise<void>;
  logger(): Logger;
  describeCluster(): Promise<{
    clusterId: string;
    controller: number | null;
    brokers: { nodeId: number; host: string; port: number }[];
  }>;

  /** Lists all topics, including internal ones. */
  listTopics(): Promise<string[]>;
  /** Returns the metadata of the given topics, or of all topics. */
  fetchTopicMetadata(options?: { topics: string[] }): Promise<{ topics: ITopicMetadata[] }>;
  /** Resolves to false if a topic already exists. `waitForLeaders` defaults to true. */
  createTopics(options: {
    topics: ITopicConfig[];
    waitForLeaders?: boolean;
    validateOnly?: boolean;
    timeout?: number;
  }): Promise<boolean>;
  /** As in KafkaJS, resolves to undefined despite the declared type. */
  createPartitions(options: {
    topicPartitions: ITopicPartitionConfig[];
    validateOnly?: boolean;
    timeout?: number;
  }): Promise<boolean>;
  deleteTopics(options: { topics: string[]; timeout?: number }): Promise<void>;
  /** Deletes the records before each offset. An offset of "-1" deletes all records. */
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
  /** Returns the first offset at or after a time (ms since the epoch), or else the end offset. */
  fetchTopicOffsetsByTimestamp(topic: string, timestamp?: number): Promise<PartitionOffset[]>;
  /**
   * Returns a group's committed offsets, with "-1" for none. `resolveOffsets` replaces "-1" and
   * "-2" with actual offsets, and commits them.
   */
  fetchOffsets(options: {
    groupId: string;
    topics?: string[];
    resolveOffsets?: boolean;
  }): Promise<{ topic: string; partitions: FetchOffsetsPartition[] }[]>;
  /** Commits offsets for a group. The group must have no members. */
  setOffsets(options: TopicOffsets & { groupId: string }): Promise<void>;
  /**
   * Commits "-2" (earliest) or "-1" (latest). Consumers then start according to `fromBeginning`.
   */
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
  /** Replaces the whole configuration. Omitted keys revert to their defaults. */
  alterConfigs(options: { resources: IResourceConfig[]; validateOnly: boolean }): Promise<any>;

  createAcls(options: { acl: AclEntry[] }): Promise<boolean>;
  describeAcls(filter: AclFilter): Promise<DescribeAclResponse>;
  deleteAcls(options: { filters: AclFilter[] }): Promise<DeleteAclResponse>;
};

/** A topic for `createTopics`. */
export interface ITopicConfig {
  topic: string;
  /** Default: the broker's `num.partitions`. */
  numPartitions?: number;
  /** Default: the broker's `default.replication.factor`. */
  replicationFactor?: number;
  /** Explicit replicas, instead of `numPartitions` and `replicationFactor`. */
  replicaAssignment?: ReplicaAssignment[];
  configEntries?: IResourceConfigEntry[];
}

/** An increase of a topic's partition count, for `createPartitions`. */
export interface ITopicPartitionConfig {
  topic: string;
  /** The new total number of partitions. */
  count: number;
  /** The node ids of each new partition's replicas. */
  assignments?: number[][];
}

/** A topic in the result of `fetchTopicMetadata`. */
export interface ITopicMetadata {
  name: string;
  partitions: PartitionMetadata[];
}

/** A committed offset in the result of `fetchOffsets`. */
export type FetchOffsetsPartition = { metadata: string | null } & PartitionOffset;

/** The new replicas of a topic's partitions, for `alterPartitionReassignments`. */
export interface PartitionReassignment {
  topic: string;
  partitionAssignment: ReplicaAssignment[];
}
/** The result of `listPartitionReassignments`. */
export interface ListPartitionReassignmentsResponse {
  topics: OngoingTopicReassignment[];
}
/** The reassignments in progress in one topic. */
export interface OngoingTopicReassignment {
  topic: string;
  partitions: OngoingPartitionReassignment[];
}
/** A reassignment in progress. */
export interface OngoingPartitionReassignment {
  partitionIndex: number;
  replicas: number[];
  addingReplicas?: number[];
  removingReplicas?: number[];
}

/** The state of a classic consumer group. */
export type ConsumerGroupState =
  | "Empty"
  | "PreparingRebalance"
  | "CompletingRebalance"
  | "Stable"
  | "Dead"
  | "Unknown";
/** A group in the result of `listGroups`. */
export type GroupOverview = { groupId: string; protocolType: string };
/** A consumer group and its members. */
export type GroupDescription = GroupOverview & {
  state: ConsumerGroupState;
  /** The name of the group's assigner. */
  protocol: string;
  members: MemberDescription[];
};
/** The result of `describeGroups`. */
export type GroupDescriptions = { groups: GroupDescription[] };

/** A group member. Decode its two buffers with `AssignerProtocol`. */
export type MemberDescription = {
  memberId: string;
  clientId: string;
  clientHost: string;
  memberMetadata: Buffer;
  memberAssignment: Buffer;
};
