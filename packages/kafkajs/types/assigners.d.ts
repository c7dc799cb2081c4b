import type { Admin } from "./admin";
import type { Logger } from "./logging";
import type { Offsets, PartitionMetadata, TopicOffsets } from "./partitions";
import type { ProducerBatch } from "./producer";
import type { Message } from "./records";

export const PartitionAssigners: {
  /** KafkaJS's own, named "RoundRobinAssigner". It deals out the topics of the group's leader. */
  roundRobin: PartitionAssigner;
  /** Not in KafkaJS. Java's "range": a member gets the same partitions of each topic. */
  range: PartitionAssigner;
  /** Not in KafkaJS. Java's "cooperative-sticky": only partitions that move stop (KIP-429). */
  cooperativeSticky: PartitionAssigner;
};

/** Called once for each consumer. */
export type PartitionAssigner = (consumer: {
  groupId: string;
  logger: Logger;
  cluster: Cluster;
}) => Assigner;

export type Assigner = {
  name: string;
  version: number;
  /** This member's entry in JoinGroup. */
  protocol(subscription: { topics: string[] }): GroupState;
  /** Called on the group's leader, with the leader's topics. */
  assign(group: { topics: string[]; members: GroupMember[] }): Promise<GroupMemberAssignment[]>;
};

export type GroupState = { name: string; metadata: Buffer };
export type GroupMember = { memberId: string; memberMetadata: Buffer };
export type GroupMemberAssignment = { memberId: string; memberAssignment: Buffer };
/** Partitions by topic. */
export type Assignment = { [topic: string]: number[] };
export type MemberMetadata = { topics: string[]; version: number; userData: Buffer };
export type MemberAssignment = { assignment: Assignment; version: number; userData: Buffer };

export interface ISerializer<Value> {
  encode(value: Value): Buffer;
  decode(bytes: Buffer): Value | null;
}

/** Version 0 of Kafka's consumer protocol, under any version number. */
export const AssignerProtocol: {
  MemberAssignment: ISerializer<MemberAssignment>;
  MemberMetadata: ISerializer<MemberMetadata>;
};

export interface BrokerMetadata {
  topicMetadata: {
    topic: string;
    topicErrorCode: number;
    partitionMetadata: PartitionMetadata[];
  }[];
  brokers: { nodeId: number; host: string; port: number; rack?: string }[];
}

export interface CoordinatorMetadata {
  coordinator: { nodeId: number; host: string; port: number };
  errorCode: number;
}

/** The cluster as the assigner's consumer knows it. */
export type Cluster = Pick<Broker, "connect" | "disconnect" | "isConnected"> & {
  /** Empty for a topic that is neither subscribed to nor a target. */
  findTopicPartitionMetadata(topic: string): PartitionMetadata[];
  /** These partitions by the node id of their leader. */
  findLeaderForPartitions(topic: string, partitions: number[]): Record<string, number[]>;
  getNodeIds(): number[];
  /** Loads the metadata of a topic, and keeps it fresh. */
  addTargetTopic(topic: string): Promise<void>;
  addMultipleTargetTopics(topics: string[]): Promise<void>;
  refreshMetadata(): Promise<void>;
  refreshMetadataIfNecessary(): Promise<void>;
  /** Has the brokers looked up again. One that the cluster still names stays. */
  removeBroker(address: { host: string; port: number }): void;
  /** Asks for all topics. */
  metadata(): Promise<BrokerMetadata>;
  findGroupCoordinatorMetadata(group: { groupId: string }): Promise<CoordinatorMetadata>;
  /** -2 from the beginning, else -1. */
  defaultOffset(topic: { fromBeginning: boolean }): number;
  fetchTopicsOffset(
    topics: (XOR<{ fromBeginning: boolean }, { fromTimestamp: number }> & {
      topic: string;
      partitions: { partition: number }[];
    })[],
  ): Promise<TopicOffsets[]>;
  /** These three reject with KafkaJSNotImplemented. */
  findBroker(node: { nodeId: string }): Promise<Broker>;
  findControllerBroker(): Promise<Broker>;
  findGroupCoordinator(group: { groupId: string }): Promise<Broker>;
};

export type Without<All, Kept> = Partial<Record<Exclude<keyof All, keyof Kept>, never>>;
/** The fields of one of the two, and none of the other. */
export type XOR<One, Other> = (One & Without<Other, One>) | (Other & Without<One, Other>);

export interface ApiVersions {
  [apiKey: number]: Record<"minVersion" | "maxVersion", number>;
}

/** An inner object of KafkaJS. The type is here for programs that name it; no call returns one. */
export type Broker = Pick<Admin, "connect" | "disconnect" | "listPartitionReassignments"> & {
  isConnected(): boolean;
  apiVersions(): Promise<ApiVersions>;
  metadata(topics: string[]): Promise<BrokerMetadata>;
  alterPartitionReassignments(
    ...request: Parameters<Admin["alterPartitionReassignments"]>
  ): Promise<any>;
  describeGroups(request: { groupIds: string[] }): Promise<any>;
  offsetFetch(request: Offsets & { groupId: string }): Promise<{ responses: TopicOffsets[] }>;
  offsetCommit(
    request: Offsets & {
      groupId: string;
      memberId: string;
      groupGenerationId: number;
      retentionTime?: number;
    },
  ): Promise<any>;
  fetch(
    request: Partial<
      Record<"replicaId" | "isolationLevel" | "maxWaitTime" | "minBytes" | "maxBytes", number>
    > & {
      rackId?: string;
      topics: {
        topic: string;
        partitions: { partition: number; fetchOffset: string; maxBytes: number }[];
      }[];
    },
  ): Promise<any>;
  produce(
    request: Omit<ProducerBatch, "topicMessages"> & {
      transactionalId?: string;
      producerId?: number;
      producerEpoch?: number;
      topicData: {
        topic: string;
        partitions: { partition: number; messages: Message[]; firstSequence?: number }[];
      }[];
    },
  ): Promise<any>;
};

/** An inner object of KafkaJS, like `Broker`. */
export type ConsumerGroup = {
  coordinator: Broker;
  groupId: string;
  memberId: string;
  generationId: number;
};
