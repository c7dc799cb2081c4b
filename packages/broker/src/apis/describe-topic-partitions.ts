// DescribeTopicPartitions, api key 75, version 0 (KIP-966). Returns topics sorted by name, up to a
// partition limit, with a cursor for the next page.
import { codeOf, ProtocolError, ZERO_UUID } from "@naru/protocol";
import {
  decodeDescribeTopicPartitionsRequest,
  encodeDescribeTopicPartitionsResponse,
  type DescribeTopicPartitionsRequest,
  type DescribeTopicPartitionsResponseDraft,
} from "@naru/protocol/messages/describe-topic-partitions";

import { invalidTopicName } from "../controller/topic-names.ts";
import type { PartitionImage } from "../metadata/partition-image.ts";
import { isAuthorized } from "../security/access.ts";
import { checkedInHandler } from "../security/required-acls.ts";
import type { Api, RequestContext } from "./api.ts";
import { OPERATIONS_OMITTED, authorizedOperations } from "./authorized-operations.ts";
import { ClusterView } from "./cluster-view.ts";
import { isInternalTopic } from "./find-leader.ts";
import type { ApiBroker } from "./api-broker.ts";

type Broker = Pick<ApiBroker, "advertisedImage" | "config">;

type Cursor = NonNullable<DescribeTopicPartitionsResponseDraft["nextCursor"]>;
type TopicResponse = DescribeTopicPartitionsResponseDraft["topics"][number];
type PartitionResponse = TopicResponse["partitions"][number];

/** Describes the partitions of the named topics, or of all topics if none is named. */
export function describeTopicPartitionsApi(
  broker: Broker,
): Api<DescribeTopicPartitionsRequest, DescribeTopicPartitionsResponseDraft> {
  return {
    key: 75,
    name: "DescribeTopicPartitions",
    minVersion: 0,
    maxVersion: 0,
    requiredAcls: [checkedInHandler("DESCRIBE", "TOPIC")],
    decode: decodeDescribeTopicPartitionsRequest,
    handle: (request, context) => handleDescribeTopicPartitions(request, context, broker),
    encode: encodeDescribeTopicPartitionsResponse,
    errorResponse: (request, error) => ({
      throttleTimeMs: 0,
      topics: request.topics.map(({ name }) => ({ ...emptyTopic(name), errorCode: codeOf(error) })),
    }),
  };
}

function handleDescribeTopicPartitions(
  request: DescribeTopicPartitionsRequest,
  context: RequestContext,
  broker: Broker,
): DescribeTopicPartitionsResponseDraft {
  const view = new ClusterView(broker.advertisedImage(), context.listenerName);
  const limit = Math.min(
    broker.config().maxRequestPartitionSizeLimit,
    request.responsePartitionLimit,
  );
  let partitionsLeft = Math.max(limit, 1);
  const topics: TopicResponse[] = [];

  const { access } = context;
  const names = namesOf(request, view);
  // Unauthorized topics are omitted when listing all topics. If named, they come last with an
  // error.
  const unauthorized = (request.topics.length === 0 ? [] : names)
    .filter((name) => !isAuthorized(context, "DESCRIBE", "TOPIC", name))
    .map(unauthorizedTopic);
  const buildResponse = (nextCursor: Cursor | null): DescribeTopicPartitionsResponseDraft => ({
    throttleTimeMs: 0,
    topics: [...topics, ...unauthorized],
    nextCursor,
  });

  for (const name of names) {
    if (!access.allows("DESCRIBE", "TOPIC", name)) continue;
    if (partitionsLeft === 0) return buildResponse({ topicName: name, partitionIndex: 0 });

    const start = name === request.cursor?.topicName ? request.cursor.partitionIndex : 0;
    const { topic, next } = describe(view, name, { start, limit: partitionsLeft });
    topics.push({
      ...topic,
      topicAuthorizedOperations: authorizedOperations(access, "TOPIC", name),
    });
    if (next !== undefined) return buildResponse({ topicName: name, partitionIndex: next });
    partitionsLeft -= topic.partitions.length;
  }

  return buildResponse(null);
}

function unauthorizedTopic(name: string): TopicResponse {
  return {
    ...emptyTopic(name),
    isInternal: false,
    errorCode: codeOf("TOPIC_AUTHORIZATION_FAILED"),
  };
}

/** Returns the sorted names of the requested topics, starting at the cursor. */
function namesOf(request: DescribeTopicPartitionsRequest, view: ClusterView): string[] {
  const { cursor } = request;
  const from = cursor?.topicName ?? "";
  if (cursor !== null && cursor.partitionIndex < 0) {
    const message = `DescribeTopicPartitionsRequest cursor partition must be valid: ${cursor.partitionIndex}`;
    throw new ProtocolError("INVALID_REQUEST", message);
  }
  if (request.topics.length === 0) {
    return [...view.image.topics.from(from)].map(({ name }) => name);
  }
  const names = [...new Set(request.topics.map(({ name }) => name))].filter((name) => name >= from);
  if (cursor !== null && !names.includes(cursor.topicName)) {
    throw new ProtocolError(
      "INVALID_REQUEST",
      `DescribeTopicPartitionsRequest topic list should contain the cursor topic: ${cursor.topicName}`,
    );
  }
  return names.toSorted();
}

/** Describes up to `limit` partitions of a topic. `next` is the first partition omitted. */
function describe(
  view: ClusterView,
  name: string,
  { start, limit }: { start: number; limit: number },
): { topic: TopicResponse; next: number | undefined } {
  const found = view.image.topics.byName(name);
  if (found === undefined) {
    const error =
      invalidTopicName(name) === undefined
        ? "UNKNOWN_TOPIC_OR_PARTITION"
        : "INVALID_TOPIC_EXCEPTION";
    return { topic: { ...emptyTopic(name), errorCode: codeOf(error) }, next: undefined };
  }

  const partitions: PartitionResponse[] = [];
  for (const [index, partition] of found.partitions.from(start)) {
    if (partitions.length === limit) {
      return { topic: { ...emptyTopic(name), topicId: found.id, partitions }, next: index };
    }
    partitions.push(describePartition(view, index, partition));
  }

  return { topic: { ...emptyTopic(name), topicId: found.id, partitions }, next: undefined };
}

function describePartition(
  view: ClusterView,
  partitionIndex: number,
  partition: PartitionImage,
): PartitionResponse {
  return {
    errorCode: 0,
    partitionIndex,
    leaderId: view.isReachable(partition.leader) ? partition.leader : -1,
    leaderEpoch: partition.leaderEpoch,
    replicaNodes: partition.replicas,
    isrNodes: partition.isr,
    eligibleLeaderReplicas: partition.elr,
    lastKnownElr: partition.lastKnownElr,
    offlineReplicas: view.offlineReplicas(partition),
  };
}

function emptyTopic(name: string): TopicResponse {
  return {
    errorCode: 0,
    name,
    topicId: ZERO_UUID,
    isInternal: isInternalTopic(name),
    partitions: [],
    topicAuthorizedOperations: OPERATIONS_OMITTED,
  };
}
