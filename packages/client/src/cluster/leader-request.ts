import type { BrokerConnection } from "@naru/connection";
import { apis } from "@naru/protocol";
import { describeTopicPartitionsCall } from "@naru/protocol/messages/describe-topic-partitions";
import { clusterViewOf, type ClusterView, type TopicLeaders } from "./cluster-view.ts";
import type { Metadata } from "./metadata.ts";
import { metadataCall } from "./metadata-call.ts";

/** The minimum number of partitions that a range must leave out, to be worth its own request. */
const OMITTED_PARTITIONS_MIN = 8;
/** Each range costs a request, because DescribeTopicPartitions has only one cursor. */
const RANGES_MAX = 4;

/** The indexes of the partitions whose leaders are needed, by topic. */
type PartitionsByTopic = ReadonlyMap<string, ReadonlySet<number>>;

/** The partitions of a topic from index `first`. */
interface Range {
  readonly topic: string;
  readonly first: number;
  readonly count: number;
}

/** What a cross-check requests from each broker. */
export interface LeaderRequest {
  /** The topics that are requested whole. */
  readonly topics: readonly string[];
  readonly ranges: readonly Range[];
}

export interface LeaderResponse {
  /** The broker list, and the topics that were requested whole. */
  readonly view: ClusterView;
  /** The leaders of all requested partitions. */
  readonly leaders: readonly TopicLeaders[];
}

/** Chooses a range for each topic of which only a small part is needed. */
export function planLeaderRequest(metadata: Metadata, wanted: PartitionsByTopic): LeaderRequest {
  const topics: string[] = [];
  const ranges: Range[] = [];

  for (const [topic, indexes] of wanted) {
    const first = indexes.values().reduce((a, b) => Math.min(a, b));
    const count = indexes.values().reduce((a, b) => Math.max(a, b)) - first + 1;
    const partitionCount = metadata.topic(topic)?.partitions.length ?? 0;

    // A dispute is settled for all partitions of a topic at once.
    const mayBePartial =
      first >= 0 && first + count <= partitionCount && !metadata.isDisputed(topic);
    const isSmall = partitionCount - count >= OMITTED_PARTITIONS_MIN;
    if (mayBePartial && isSmall && ranges.length < RANGES_MAX) ranges.push({ topic, first, count });
    else topics.push(topic);
  }
  return { topics, ranges };
}

/**
 * Requests the broker list and the leaders in one round trip. Metadata can return only whole
 * topics, so ranges use DescribeTopicPartitions, which needs Kafka 3.8 and the same ACL.
 */
export async function requestLeaders(
  connection: BrokerConnection,
  { topics, ranges }: LeaderRequest,
): Promise<LeaderResponse> {
  const requestWhole = async (): Promise<LeaderResponse> => {
    const view = await requestView(connection, [...topics, ...ranges.map(({ topic }) => topic)]);
    return { view, leaders: [...view.topics.values()] };
  };
  if (!connection.versions.has(apis.DescribeTopicPartitions.key)) return requestWhole();

  const [view, ...parts] = await Promise.all([
    requestView(connection, topics),
    ...ranges.map((range) => requestRange(connection, range)),
  ]);
  if (!parts.every((part) => part !== undefined)) return requestWhole();
  return { view, leaders: [...view.topics.values(), ...parts] };
}

async function requestView(
  connection: BrokerConnection,
  topics: readonly string[],
): Promise<ClusterView> {
  const request = { topics: topics.map((name) => ({ name })), allowAutoTopicCreation: false };
  return clusterViewOf(await connection.request(metadataCall, request));
}

/** Returns undefined after an error code, or if the broker's page size cut the range short. */
async function requestRange(
  connection: BrokerConnection,
  { topic: name, first, count }: Range,
): Promise<TopicLeaders | undefined> {
  const { topics } = await connection.request(describeTopicPartitionsCall, {
    topics: [{ name }],
    cursor: { topicName: name, partitionIndex: first },
    responsePartitionLimit: count,
  });

  const [topic] = topics;
  if (topic === undefined) return undefined;

  const partitions = topic.partitions
    .filter(({ partitionIndex: index }) => index >= first && index < first + count)
    .map(({ partitionIndex: index, leaderId, leaderEpoch }) => ({ index, leaderId, leaderEpoch }));
  return partitions.length === count ? { name, topicId: topic.topicId, partitions } : undefined;
}
