import { offsetsFor, type Cluster, type TopicView } from "@naru/client/parts";
import { codeOf } from "@naru/protocol";
import { metadataCall } from "@naru/protocol/messages/metadata";
import type { BrokerMetadata, PartitionMetadata, PartitionOffset } from "../../types/index.js";
import { KafkaJSProtocolError } from "../errors/error-classes.ts";
import { protocolError, throwFirstError } from "../errors/translate.ts";
import type { ClusterLink } from "./cluster-link.ts";

/** Errors that a broker returns until a new topic reaches its metadata. */
export const NEW_TOPIC_ERRORS = ["UNKNOWN_TOPIC_OR_PARTITION", "LEADER_NOT_AVAILABLE"];

/** How long to wait for an auto-created topic. This is not a failure, so `retry` does not apply. */
const CREATION_MS = 10_000;
const CREATION_POLL_MS = 100;

/** Caches conversions. Topic views are immutable, so each is converted once. */
const converted = new WeakMap<TopicView, PartitionMetadata[]>();

/** Returns a topic's partitions in the broker's order, or an empty list for an unknown topic. */
export function partitionMetadata({ metadata }: Cluster, topic: string): PartitionMetadata[] {
  const view = metadata.topic(topic);
  if (view === undefined) return [];

  let partitions = converted.get(view);
  if (partitions === undefined) {
    partitions = view.order.map((partitionId) => {
      const { error, leaderId: leader, replicas, isr } = view.partitions[partitionId]!;
      const offlineReplicas = replicas.filter((nodeId) => !metadata.brokers.has(nodeId));
      return {
        partitionErrorCode: codeOf(error),
        partitionId,
        leader,
        replicas: [...replicas],
        isr: [...isr],
        offlineReplicas,
      };
    });
    converted.set(view, partitions);
  }

  return partitions;
}

/** Refreshes the metadata of these topics, and throws the first topic error. */
export async function refreshTopics(
  cluster: Cluster,
  topics: readonly string[],
  options: { readonly allowAutoTopicCreation?: boolean } = {},
): Promise<void> {
  for (const { error } of (await cluster.refresh(topics, options)).topics.values()) {
    if (error !== "NONE") throw protocolError(error);
  }
}

/** Loads topic metadata and keeps it fresh. Waits for topics that may be being auto-created. */
export async function followTopics(link: ClusterLink, topics: readonly string[]): Promise<void> {
  const { clock, allowAutoTopicCreation } = link;
  await link.call(async (cluster) => {
    const deadlineMs = clock.monotonicMs() + (allowAutoTopicCreation ? CREATION_MS : 0);
    for (;;) {
      try {
        return await refreshTopics(cluster, topics, link);
      } catch (error) {
        const isPropagating =
          error instanceof KafkaJSProtocolError && NEW_TOPIC_ERRORS.includes(error.type);
        if (!isPropagating || clock.monotonicMs() >= deadlineMs) throw error;
      }
      await clock.after(CREATION_POLL_MS);
    }
  });
  for (const topic of topics) link.followedTopics.add(topic);
}

/** Returns a Metadata response in KafkaJS's shape. An empty list selects all topics. */
export async function describeTopics(
  link: ClusterLink,
  names: readonly string[] = [],
): Promise<BrokerMetadata> {
  const request = {
    topics: names.length === 0 ? null : names.map((name) => ({ name })),
    allowAutoTopicCreation: false,
  };
  const { topics, ...rest } = await link.call((cluster) =>
    cluster.requestAny(metadataCall, request),
  );
  throwFirstError(topics);

  const topicMetadata = topics.map(({ errorCode, name, isInternal, partitions }) => ({
    topicErrorCode: errorCode,
    topic: name!,
    isInternal,
    partitionMetadata: partitions.map((partition) => ({
      partitionErrorCode: partition.errorCode,
      partitionId: partition.partitionIndex,
      leader: partition.leaderId,
      replicas: [...partition.replicaNodes],
      isr: [...partition.isrNodes],
      offlineReplicas: [...partition.offlineReplicas],
    })),
  }));
  const brokers = rest.brokers.map(({ nodeId, host, port, rack }) => ({
    nodeId,
    host,
    port,
    rack: rack!,
  }));

  return { ...rest, brokers, topicMetadata };
}

export interface OffsetsQuery {
  readonly topic: string;
  readonly partitions: readonly number[];
  /** Milliseconds since the epoch, EARLIEST or LATEST. */
  readonly timestamp: number;
  readonly isCommittedOnly: boolean;
}

/** Returns the first offset at or after a time in each partition, or "-1" if there is none. */
export async function offsetsAt(
  cluster: Cluster,
  { topic, partitions, timestamp, isCommittedOnly }: OffsetsQuery,
): Promise<PartitionOffset[]> {
  const queries = partitions.map((partition) => ({ topic, partition, timestamp }));
  const found = await offsetsFor(cluster, queries, {
    isCommittedOnly,
    timeoutMs: LEADER_CHANGE_MS,
  });
  return found.map(({ partition, offset }) => ({ partition, offset: String(offset) }));
}

/** How long one attempt waits for a partition's new leader. */
const LEADER_CHANGE_MS = 5_000;
