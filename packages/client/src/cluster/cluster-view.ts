import { errorByCode, isRetriable, type ErrorName } from "@naru/protocol";
import type { MetadataResponse } from "@naru/protocol/messages/metadata";

/** A broker in the client's metadata. */
export interface BrokerView {
  readonly nodeId: number;
  readonly host: string;
  readonly port: number;
  readonly rack: string | null;
}

/** A partition in the client's metadata. */
export interface PartitionView {
  readonly index: number;
  readonly error: ErrorName;
  /** The leader's broker id, or -1 if there is currently no leader. */
  readonly leaderId: number;
  readonly leaderEpoch: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
}

/** A topic in the client's metadata. */
export interface TopicView {
  readonly name: string;
  readonly topicId: string;
  readonly isInternal: boolean;
  readonly error: ErrorName;
  /** The partitions in index order, without gaps. */
  readonly partitions: readonly PartitionView[];
  /** The indexes of the partitions in the order in which the cluster lists them. */
  readonly order: readonly number[];
}

/** The leaders of some or all partitions of a topic. */
export interface TopicLeaders extends Pick<TopicView, "name" | "topicId"> {
  readonly partitions: readonly Pick<PartitionView, "index" | "leaderId" | "leaderEpoch">[];
}

/** A snapshot of the cluster metadata from one broker's response. */
export interface ClusterView {
  readonly clusterId: string | null;
  readonly controllerId: number;
  readonly brokers: ReadonlyMap<number, BrokerView>;
  readonly topics: ReadonlyMap<string, TopicView>;
}

/** Converts a Metadata response to a `ClusterView`. */
export function clusterViewOf(response: MetadataResponse): ClusterView {
  return {
    clusterId: response.clusterId,
    controllerId: response.controllerId,
    brokers: new Map(response.brokers.map((broker) => [broker.nodeId, broker])),
    topics: new Map(
      response.topics.map((topic) => [
        topic.name ?? "",
        {
          name: topic.name ?? "",
          topicId: topic.topicId,
          isInternal: topic.isInternal,
          error: errorByCode(topic.errorCode),
          order: topic.partitions.map(({ partitionIndex }) => partitionIndex),
          partitions: topic.partitions
            .map((partition) => ({
              index: partition.partitionIndex,
              error: errorByCode(partition.errorCode),
              leaderId: partition.leaderId,
              leaderEpoch: partition.leaderEpoch,
              replicas: partition.replicaNodes,
              isr: partition.isrNodes,
            }))
            .toSorted((a, b) => a.index - b.index),
        },
      ]),
    ),
  };
}

/**
 * Returns whether to retry the metadata request: the topic is missing, has a retriable error, or
 * has a leaderless partition.
 */
export function needsMetadataRetry(topic: TopicView | undefined): boolean {
  if (topic === undefined) return true;
  if (topic.error !== "NONE") return isRetriable(topic.error);
  return topic.partitions.some(({ leaderId }) => leaderId === -1);
}
