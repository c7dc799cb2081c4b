// OffsetForLeaderEpoch, api key 23, versions 2-4.
//   v3  replica id
//   v4  flexible versions
import { codeOf, type ErrorName } from "@naru/protocol";
import {
  decodeOffsetForLeaderEpochRequest,
  encodeOffsetForLeaderEpochResponse,
  type OffsetForLeaderEpochRequest,
  type OffsetForLeaderEpochRequestOffsetForLeaderPartition as RequestedPartition,
  type OffsetForLeaderEpochResponseDraft,
  type OffsetForLeaderEpochResponseEpochEndOffsetDraft as PartitionResponse,
} from "@naru/protocol/messages/offset-for-leader-epoch";
import { isAuthorized } from "../security/access.ts";
import { CLUSTER_NAME } from "../security/acl-codes.ts";
import { checkedInHandler } from "../security/required-acls.ts";
import type { Api } from "./api.ts";
import { checkLeaderEpoch, findLeader } from "./find-leader.ts";
import type { ApiBroker } from "./api-broker.ts";

type Broker = Pick<ApiBroker, "replicas" | "image">;

/** Returns the end offset of a leader epoch, which clients use to detect log divergence. */
export function offsetForLeaderEpochApi(
  broker: Broker,
): Api<OffsetForLeaderEpochRequest, OffsetForLeaderEpochResponseDraft> {
  return {
    key: 23,
    name: "OffsetForLeaderEpoch",
    minVersion: 2,
    maxVersion: 4,
    requiredAcls: [
      checkedInHandler("DESCRIBE", "TOPIC"),
      checkedInHandler("CLUSTER_ACTION", "CLUSTER", "instead, for all topics"),
    ],
    decode: decodeOffsetForLeaderEpochRequest,
    handle: (request, context) => ({
      throttleTimeMs: 0,
      topics: request.topics.map(({ topic, partitions }) => ({
        topic,
        partitions:
          context.access.allows("CLUSTER_ACTION", "CLUSTER", CLUSTER_NAME) ||
          isAuthorized(context, "DESCRIBE", "TOPIC", topic)
            ? partitions.map((requested) => respondToOne(broker, topic, requested))
            : partitions.map((requested) =>
                partitionError(requested, "TOPIC_AUTHORIZATION_FAILED"),
              ),
      })),
    }),
    encode: encodeOffsetForLeaderEpochResponse,
  };
}

function respondToOne(
  broker: Broker,
  topic: string,
  requested: RequestedPartition,
): PartitionResponse {
  const found = findLeader(broker, { name: topic }, requested.partition);
  if (found.partition === undefined) return partitionError(requested, found.error);
  const { partition } = found;
  const error = checkLeaderEpoch(partition, requested.currentLeaderEpoch);
  if (error !== "NONE") return partitionError(requested, error);
  const end = partition.log.endOffsetForEpoch(requested.leaderEpoch);
  return {
    errorCode: 0,
    partition: requested.partition,
    leaderEpoch: end.epoch,
    endOffset: end.endOffset,
  };
}

function partitionError(requested: RequestedPartition, error: ErrorName): PartitionResponse {
  return {
    errorCode: codeOf(error),
    partition: requested.partition,
    leaderEpoch: -1,
    endOffset: -1,
  };
}
