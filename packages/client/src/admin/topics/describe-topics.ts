import {
  metadataCall,
  type MetadataResponseMetadataResponseTopic as DescribedTopic,
} from "@naru/protocol/messages/metadata";
import type { Cluster } from "../../cluster/cluster.ts";
import { valuesOrErrors } from "../calls/item-results.ts";
import type { BatchedCall } from "../calls/batched-call.ts";
import type { AdminCallOptions } from "../calls/call-options.ts";
import { anyBroker, requestAt } from "../calls/routing.ts";
import { fromVersion } from "../calls/version-fallback.ts";
import { authorizedOperationsOf, type AclOperation } from "../security/acl-operations.ts";
import { hasTopicId, nameOfTopic, type TopicRef } from "./topic-ref.ts";

/** Options of the calls that describe a resource. */
export interface DescribeOptions extends AdminCallOptions {
  /** Whether to include the operations that this client is authorized to perform. */
  readonly includeAuthorizedOperations?: boolean | undefined;
}

/** A topic and its partitions. */
export interface TopicDescription {
  readonly name: string;
  readonly topicId: string;
  /** Whether this is an internal topic, such as `__consumer_offsets`. */
  readonly isInternal: boolean;
  /** The partitions in index order, without gaps. */
  readonly partitions: readonly TopicPartitionInfo[];
  /** Undefined unless authorized operations were requested. */
  readonly authorizedOperations: readonly (AclOperation | "unknown")[] | undefined;
}

/** The leader and replicas of a partition. */
export interface TopicPartitionInfo {
  readonly partition: number;
  /** The leader's broker id, or undefined if there is no leader. */
  readonly leader: number | undefined;
  readonly leaderEpoch: number;
  /** Broker ids; the first is the preferred leader. */
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  readonly offlineReplicas: readonly number[];
}

export function describeTopicsOf(
  cluster: Cluster,
  options: DescribeOptions,
): BatchedCall<TopicRef, TopicDescription> {
  return {
    failureText: "topics were not described",
    route: {
      ...anyBroker,
      retriableErrors: new Set(["LEADER_NOT_AVAILABLE"]),
      mayLagController: true,
    },
    async send(nodeId, topics) {
      // Versions 10 and 11 have a field for the topic id, but brokers ignore it.
      const call = hasTopicId(topics) ? fromVersion(metadataCall, 12) : metadataCall;
      const response = await requestAt(cluster, nodeId, call, {
        topics: topics.map((topic) =>
          typeof topic === "string" ? { name: topic } : { name: null, ...topic },
        ),
        allowAutoTopicCreation: false,
        includeTopicAuthorizedOperations: options.includeAuthorizedOperations ?? false,
      });

      return valuesOrErrors(topics, {
        describe: nameOfTopic,
        resultFor: (topic) =>
          response.topics.find(({ name, topicId }) =>
            typeof topic === "string" ? name === topic : topicId === topic.topicId,
          ),
        valueOf: descriptionOf,
      });
    },
  };
}

/** Returns the operations that the client may perform on a topic, which need not exist. */
export async function authorizedTopicOperations(
  cluster: Cluster,
  name: string,
): Promise<(AclOperation | "unknown")[]> {
  const { topics } = await cluster.requestAny(metadataCall, {
    topics: [{ name }],
    allowAutoTopicCreation: false,
    includeTopicAuthorizedOperations: true,
  });
  return authorizedOperationsOf(topics[0]?.topicAuthorizedOperations ?? 0) ?? [];
}

function descriptionOf(topic: DescribedTopic): TopicDescription {
  return {
    name: topic.name ?? "",
    topicId: topic.topicId,
    isInternal: topic.isInternal,
    partitions: topic.partitions
      .map((partition) => ({
        partition: partition.partitionIndex,
        leader: partition.leaderId < 0 ? undefined : partition.leaderId,
        leaderEpoch: partition.leaderEpoch,
        replicas: partition.replicaNodes,
        isr: partition.isrNodes,
        offlineReplicas: partition.offlineReplicas,
      }))
      .toSorted((a, b) => a.partition - b.partition),
    authorizedOperations: authorizedOperationsOf(topic.topicAuthorizedOperations),
  };
}
