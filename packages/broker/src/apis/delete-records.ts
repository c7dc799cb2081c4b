// DeleteRecords, api key 21, versions 0-2.
//   v2  flexible versions
import { codeOf, type ErrorName } from "@naru/protocol";
import {
  decodeDeleteRecordsRequest,
  encodeDeleteRecordsResponse,
  type DeleteRecordsRequest,
  type DeleteRecordsRequestDeleteRecordsPartition as RequestedPartition,
  type DeleteRecordsResponseDeleteRecordsPartitionResultDraft as PartitionResponse,
  type DeleteRecordsResponseDraft,
} from "@naru/protocol/messages/delete-records";
import { isAuthorized } from "../security/access.ts";
import { checkedInHandler } from "../security/required-acls.ts";
import type { Api, RequestContext } from "./api.ts";
import { findLeader, isInternalTopic } from "./find-leader.ts";
import type { ApiBroker } from "./api-broker.ts";
import type { Partition } from "../partition/partition.ts";

type Broker = Pick<ApiBroker, "clock" | "replicas" | "image">;

const UP_TO_HIGH_WATERMARK = -1;
/** Interval at which a request checks whether the followers have also deleted the records. */
const POLL_INTERVAL_MS = 20;

/**
 * Advances the log start offset of partitions. The response waits until the new offset is durable
 * on all live replicas, so that a crash or failover cannot restore the records.
 */
export function deleteRecordsApi(
  broker: Broker,
): Api<DeleteRecordsRequest, DeleteRecordsResponseDraft> {
  return {
    key: 21,
    name: "DeleteRecords",
    minVersion: 0,
    maxVersion: 2,
    requiredAcls: [checkedInHandler("DELETE", "TOPIC")],
    decode: decodeDeleteRecordsRequest,
    handle: async (request, caller) => {
      const deadlineMs = broker.clock.monotonicMs() + request.timeoutMs;
      const topics = request.topics.map(async ({ name, partitions }) => {
        const deleted = partitions.map((requested) =>
          deleteFrom(broker, name, requested, { caller, deadlineMs }),
        );
        return { name, partitions: await Promise.all(deleted) };
      });

      return { throttleTimeMs: 0, topics: await Promise.all(topics) };
    },
    encode: encodeDeleteRecordsResponse,
  };
}

async function deleteFrom(
  broker: Broker,
  topic: string,
  requested: RequestedPartition,
  { caller, deadlineMs }: { readonly caller: RequestContext; readonly deadlineMs: number },
): Promise<PartitionResponse> {
  if (!isAuthorized(caller, "DELETE", "TOPIC", topic))
    return partitionError(requested, "TOPIC_AUTHORIZATION_FAILED");
  if (isInternalTopic(topic)) return partitionError(requested, "INVALID_TOPIC_EXCEPTION");

  const found = findLeader(broker, { name: topic }, requested.partitionIndex);
  if (found.partition === undefined) return partitionError(requested, found.error);
  const { partition } = found;
  if (!partition.log.config.cleanupDelete) return partitionError(requested, "POLICY_VIOLATION");

  const offset =
    requested.offset === UP_TO_HIGH_WATERMARK ? partition.highWatermark : requested.offset;
  if (offset < 0 || offset > partition.highWatermark)
    return partitionError(requested, "OFFSET_OUT_OF_RANGE");

  const before = partition.log.logStartOffset;
  partition.log.raiseLogStartOffset(offset);
  const change = {
    name: `${topic}-${partition.index}`,
    before,
    after: partition.log.logStartOffset,
  };
  caller.guard.auditChanges(caller, [{ what: "log start offset", ...change }]);

  // The error can be ignored here, because a disk failure already stops the broker.
  const isDurable = await partition.log.syncLogStartOffset().catch(() => false);
  if (!isDurable && partition.isLeader) return partitionError(requested, "KAFKA_STORAGE_ERROR");
  return awaitFollowers(broker, partition, { ...requested, offset }, deadlineMs);
}

async function awaitFollowers(
  broker: Broker,
  partition: Partition,
  requested: RequestedPartition,
  deadlineMs: number,
): Promise<PartitionResponse> {
  const { partitionIndex, offset } = requested;
  while (partition.isLeader) {
    const lowWatermark = lowWatermarkOf(broker, partition);
    if (lowWatermark >= offset) return { partitionIndex, lowWatermark, errorCode: 0 };
    if (broker.clock.monotonicMs() >= deadlineMs) {
      return { ...partitionError(requested, "REQUEST_TIMED_OUT"), lowWatermark };
    }
    await broker.clock.after(POLL_INTERVAL_MS);
  }
  return partitionError(requested, "NOT_LEADER_OR_FOLLOWER");
}

/** Returns the lowest log start offset among the replicas on unfenced brokers. */
function lowWatermarkOf(broker: Broker, { replicas, inSync, log }: Partition): number {
  const { brokers } = broker.image();
  const alive = replicas.filter((id) => inSync.isFollower(id) && brokers.get(id)?.fenced === false);
  return Math.min(log.logStartOffset, ...alive.map((id) => inSync.startOffsetOf(id)));
}

function partitionError(requested: RequestedPartition, error: ErrorName): PartitionResponse {
  return {
    partitionIndex: requested.partitionIndex,
    lowWatermark: -1,
    errorCode: codeOf(error),
  };
}
