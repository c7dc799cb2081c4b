import type { Admin } from "./admin";
import type { Logger } from "./logging";
import type { Offsets, PartitionMetadata, TopicOffsets } from "./partitions";
import type { ProducerBatch } from "./producer";
import type { Message } from "./records";

/** The built-in assigners, for a consumer's `partitionAssigners`. */
export const PartitionAssigners: {
  /**
   * KafkaJS's default, "RoundRobinAssigner". Assigns partitions to their subscribers in rotation.
   */
  roundRobin: PartitionAssigner;
  /** Not in KafkaJS. Java's "range": a member gets the same partition numbers of each topic. */
  range: PartitionAssigner;
  /** Not in KafkaJS. Java's "cooperative-sticky": only moving partitions are revoked (KIP-429). */
  cooperativeSticky: PartitionAssigner;
};

/** Creates an assigner. Called once for each consumer. */
export type PartitionAssigner = (consumer: {
  groupId: string;
  logger: Logger;
  cluster: Cluster;
}) => Assigner;

/** A strategy that assigns partitions to the members of a group. */
export type Assigner = {
  name: string;
  version: number;
  /** Returns this member's protocol entry for JoinGroup. */
  protocol(subscription: { topics: string[] }): GroupState;
  /** Called on the group's leader, with the leader's topics. */
  assign(group: { topics: string[]; members: GroupMember[] }): Promise<GroupMemberAssignment[]>;
};

/** An assigner's name and subscription data in a JoinGroup request. */
export type GroupState = { name: string; metadata: Buffer };
/** A group member with its encoded subscription. */
export type GroupMember = { memberId: string; memberMetadata: Buffer };
/** A group member with its encoded assignment. */
export type GroupMemberAssignment = { memberId: string; memberAssignment: Buffer };
/** Partitions by topic. */
export type Assignment = { [topic: string]: number[] };
/** A decoded subscription. */
export type MemberMetadata = { topics: string[]; version: number; userData: Buffer };
/** A decoded assignment. */
export type MemberAssignment = { assignment: Assignment; version: number; userData: Buffer };

/** A codec for the consumer protocol's subscriptions or assignments. */
export interface ISerializer<Value> {
  /** Converts a value to the consumer protocol's binary format. */
  encode(value: Value): Buffer;
  /** Converts bytes in the consumer protocol's format to a value. */
  decode(bytes: Buffer): Value | null;
}

/** Encodes and decodes the version 0 consumer protocol format, with any version number. */
export const AssignerProtocol: {
  MemberAssignment: ISerializer<MemberAssignment>;
  MemberMetadata: ISerializer<MemberMetadata>;
};

/** The brokers and topics of a Metadata response. */
export interface BrokerMetadata {
  topicMetadata: {
    topic: string;
    topicErrorCode: number;
    partitionMetadata: PartitionMetadata[];
  }[];
  brokers: { nodeId: number; host: string; port: number; rack?: string }[];
}

/** The result of a coordinator lookup. */
export interface CoordinatorMetadata {
  coordinator: { nodeId: number; host: string; port: number };
  errorCode: number;
}

/** The consumer's view of the cluster, as passed to an assigner. */
export type Cluster = Pick<Broker, "connect" | "disconnect" | "isConnected"> & {
  /** Returns an empty list unless the topic is subscribed to or was added as a target topic. */
  findTopicPartitionMetadata(topic: string): PartitionMetadata[];
  /** Groups partitions by the node id of their leader. */
  findLeaderForPartitions(topic: string, partitions: number[]): Record<string, number[]>;
  getNodeIds(): number[];
  /** Loads the metadata of a topic, and keeps it fresh. */
  addTargetTopic(topic: string): Promise<void>;
  addMultipleTargetTopics(topics: string[]): Promise<void>;
  refreshMetadata(): Promise<void>;
  refreshMetadataIfNecessary(): Promise<void>;
  /** Refreshes the metadata. The broker is kept if the cluster still lists it. */
  removeBroker(address: { host: string; port: number }): void;
  /** Returns the metadata of all topics. */
  metadata(): Promise<BrokerMetadata>;
  findGroupCoordinatorMetadata(group: { groupId: string }): Promise<CoordinatorMetadata>;
  /** Returns -2 (earliest) with `fromBeginning`, otherwise -1 (latest). */
  defaultOffset(topic: { fromBeginning: boolean }): number;
  fetchTopicsOffset(
    topics: (XOR<{ fromBeginning: boolean }, { fromTimestamp: number }> & {
      topic: string;
      partitions: { partition: number }[];
    })[],
  ): Promise<TopicOffsets[]>;
  /** This method and the next two reject with KafkaJSNotImplemented. */
  findBroker(node: { nodeId: string }): Promise<Broker>;
  findControllerBroker(): Promise<Broker>;
  findGroupCoordinator(group: { groupId: string }): Promise<Broker>;
};

/** Forbids the keys of `All` that `Kept` lacks. */
export type Without<All, Kept> = Partial<Record<Exclude<keyof All, keyof Kept>, never>>;
/** The fields of exactly one of two types. */
export type XOR<One, Other> = (One & Without<Other, One>) | (Other & Without<One, Other>);

/** The range of versions that a broker supports for each API key. */
export interface ApiVersions {
  [apiKey: number]: Record<"minVersion" | "maxVersion", number>;
}

/** A KafkaJS internal. The type exists for code that imports it, but no method returns one. */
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

/** A KafkaJS internal, like `Broker`. */
export type ConsumerGroup = {
  coordinator: Broker;
  groupId: string;
  memberId: string;
  generationId: number;
};
