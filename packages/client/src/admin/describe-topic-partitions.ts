import { errorByCode, type ErrorName } from "@naru/protocol";
import {
  describeTopicPartitionsCall,
  type DescribeTopicPartitionsResponse,
} from "@naru/protocol/messages/describe-topic-partitions";
import type { Cluster } from "../cluster/cluster.ts";
import { withFallback } from "./calls/version-fallback.ts";

export interface PartitionDescription {
  readonly index: number;
  /** The leader's broker id, or -1 if there is no leader. */
  readonly leaderId: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  /** Eligible leader replicas outside the ISR (KIP-966), or null if none are known. */
  readonly eligibleLeaders: readonly number[] | null;
  readonly lastKnownEligibleLeaders: readonly number[] | null;
}

export interface TopicDescription {
  readonly name: string;
  readonly topicId: string;
  readonly isInternal: boolean;
  readonly error: ErrorName;
  readonly partitions: readonly PartitionDescription[];
}

/** Describes topics and their replicas, in pages of at most `partitionCountMax` partitions. */
export function describeTopicPartitions(
  cluster: Cluster,
  names: readonly string[],
  partitionCountMax: number = DEFAULT_PARTITION_COUNT_MAX,
): Promise<TopicDescription[]> {
  // DescribeTopicPartitions needs Kafka 3.8 with KRaft.
  return withFallback(describePages(cluster, names, partitionCountMax), async () => {
    const { topics } = await cluster.refresh(names.length === 0 ? null : names);

    const sorted = [...topics.values()].sort((a, b) => (a.name < b.name ? -1 : 1));
    return sorted.map((topic) => ({
      ...topic,
      partitions: topic.partitions.map(({ index, leaderId, replicas, isr }) => {
        return {
          index,
          leaderId,
          replicas,
          isr,
          eligibleLeaders: null,
          lastKnownEligibleLeaders: null,
        };
      }),
    }));
  });
}

async function describePages(
  cluster: Cluster,
  names: readonly string[],
  partitionCountMax: number,
): Promise<TopicDescription[]> {
  const topics = new Map<string, TopicDescription & { partitions: PartitionDescription[] }>();
  let cursor: DescribeTopicPartitionsResponse["nextCursor"] = null;

  do {
    const remainingNames: readonly string[] =
      cursor === null ? names : names.slice(names.indexOf(cursor.topicName));
    const response: DescribeTopicPartitionsResponse = await cluster.requestAny(
      describeTopicPartitionsCall,
      {
        topics: remainingNames.map((name) => ({ name })),
        responsePartitionLimit: partitionCountMax,
        cursor,
      },
    );

    for (const topic of response.topics) {
      const name = topic.name ?? "";
      const known = topics.get(name);
      const partitions = topic.partitions.map((partition) => ({
        index: partition.partitionIndex,
        leaderId: partition.leaderId,
        replicas: partition.replicaNodes,
        isr: partition.isrNodes,
        eligibleLeaders: partition.eligibleLeaderReplicas,
        lastKnownEligibleLeaders: partition.lastKnownElr,
      }));
      if (known !== undefined) {
        known.partitions.push(...partitions);
        continue;
      }

      const { topicId, isInternal } = topic;
      const error = errorByCode(topic.errorCode);
      topics.set(name, { name, topicId, isInternal, error, partitions });
    }

    cursor = response.nextCursor;
  } while (cursor !== null);

  return [...topics.values()];
}

/** The page size of the Java admin client. */
const DEFAULT_PARTITION_COUNT_MAX = 2_000;
