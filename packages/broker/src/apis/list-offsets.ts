// ListOffsets, api key 2, versions 1-11.
//   v2   isolation level
//   v4   leader epochs in the request and the response
//   v5   OFFSET_NOT_AVAILABLE from a new leader, so that offsets never go backwards (KIP-207)
//   v6   flexible versions
//   v7   offset of the largest timestamp (-3, KIP-734)
//   v8   earliest local offset (-4, KIP-405)
//   v9   latest tiered offset (-5, KIP-1005); always -1, as Naru has no tiered storage
//   v10  timeout for remote lookups; unused
//   v11  earliest offset pending upload (-6, KIP-1023); always -1
import { codeOf, type ErrorName } from "@naru/protocol";
import {
  decodeListOffsetsRequest,
  encodeListOffsetsResponse,
  type ListOffsetsRequest,
  type ListOffsetsRequestListOffsetsPartition as RequestedPartition,
  type ListOffsetsResponseDraft,
  type ListOffsetsResponseListOffsetsPartitionResponseDraft as PartitionResponse,
} from "@naru/protocol/messages/list-offsets";
import type { Partition } from "../partition/partition.ts";
import { isAuthorized } from "../security/access.ts";
import { checkedInHandler } from "../security/required-acls.ts";
import type { Api, RequestContext } from "./api.ts";
import { checkLeaderEpoch, findLeader, type LeaderLookup } from "./find-leader.ts";
import type { ApiBroker } from "./api-broker.ts";

type Broker = Pick<ApiBroker, "logger" | "replicas" | "image">;

const LATEST = -1;
const EARLIEST = -2;
const MAX_TIMESTAMP = -3;
const EARLIEST_LOCAL = -4;
const LATEST_TIERED = -5;
const EARLIEST_PENDING_UPLOAD = -6;
/** The version that introduced each special timestamp. */
const MIN_VERSION_BY_TIMESTAMP: ReadonlyMap<number, number> = new Map([
  [MAX_TIMESTAMP, 7],
  [EARLIEST_LOCAL, 8],
  [LATEST_TIERED, 9],
  [EARLIEST_PENDING_UPLOAD, 11],
]);
const LEADER_EPOCH_SINCE_VERSION = 4;
const OFFSET_NOT_AVAILABLE_SINCE_VERSION = 5;
const CONSUMER_REPLICA_ID = -1;
const DEBUGGING_REPLICA_ID = -2;

/**
 * Looks up a partition's earliest or latest offset, or the first offset at or after a timestamp.
 */
export function listOffsetsApi(broker: Broker): Api<ListOffsetsRequest, ListOffsetsResponseDraft> {
  return {
    key: 2,
    name: "ListOffsets",
    minVersion: 1,
    maxVersion: 11,
    requiredAcls: [checkedInHandler("DESCRIBE", "TOPIC")],
    decode: decodeListOffsetsRequest,
    handle: (request, context) => respondToAll(broker, request, context),
    encode: encodeListOffsetsResponse,
    errorResponse: ({ topics }, error) => ({
      throttleTimeMs: 0,
      topics: topics.map(({ name, partitions }) => ({
        name,
        partitions: partitions.map((requested) => partitionError(requested, error)),
      })),
    }),
  };
}

async function respondToAll(
  broker: Broker,
  request: ListOffsetsRequest,
  context: RequestContext,
): Promise<ListOffsetsResponseDraft> {
  const duplicates = duplicatePartitions(request);
  const topics = [];
  for (const { name, partitions } of request.topics) {
    if (!isAuthorized(context, "DESCRIBE", "TOPIC", name)) {
      const unauthorized = partitions.map((requested) =>
        partitionError(requested, "TOPIC_AUTHORIZATION_FAILED"),
      );
      topics.push({ name, partitions: unauthorized });
      continue;
    }

    const responses: PartitionResponse[] = [];
    for (const requested of partitions) {
      const isDuplicate = duplicates.has(`${name}/${requested.partitionIndex}`);
      responses.push(
        isDuplicate
          ? partitionError(requested, "INVALID_REQUEST")
          : await respondToOne(broker, {
              request,
              name,
              requested,
              version: context.apiVersion,
            }),
      );
    }
    topics.push({ name, partitions: responses });
  }

  return { throttleTimeMs: 0, topics };
}

interface OffsetQuery {
  readonly request: ListOffsetsRequest;
  readonly name: string;
  readonly requested: RequestedPartition;
  readonly version: number;
}

async function respondToOne(broker: Broker, query: OffsetQuery): Promise<PartitionResponse> {
  const { request, name, requested, version } = query;
  const isKnown = requested.timestamp >= EARLIEST_PENDING_UPLOAD;
  if (!isKnown || version < (MIN_VERSION_BY_TIMESTAMP.get(requested.timestamp) ?? 0)) {
    return partitionError(requested, "UNSUPPORTED_VERSION");
  }

  const found = findReplica(broker, query);
  if (found.partition === undefined) return partitionError(requested, found.error);
  const { partition } = found;

  const epochError = checkLeaderEpoch(partition, requested.currentLeaderEpoch);
  if (epochError !== "NONE") return partitionError(requested, epochError);

  // As in Kafka, only consumers are limited to the high watermark. Followers, debugging tools and
  // clients that leave the replica id at 0 can see the whole log.
  const end =
    request.replicaId === CONSUMER_REPLICA_ID
      ? partition.readableEndOffset(
          request.isolationLevel === 1 ? "read_committed" : "read_uncommitted",
        )
      : partition.log.logEndOffset;
  const endError = staleEndOffsetError(partition, query);

  try {
    const { timestamp, offset, leaderEpoch } = await findOffset(
      partition,
      requested.timestamp,
      end,
    );
    if (endError !== "NONE" && dependsOnEndOffset(requested, offset))
      return partitionError(requested, endError);
    const response = { partitionIndex: requested.partitionIndex, errorCode: 0, timestamp, offset };
    return version >= LEADER_EPOCH_SINCE_VERSION ? { ...response, leaderEpoch } : response;
  } catch (error) {
    // An unreadable batch fails only its own partition.
    broker.logger.warn(
      `ListOffsets of ${name}-${requested.partitionIndex} failed: ${String(error)}`,
    );
    return partitionError(requested, partition.errorOf(error));
  }
}

/** As in Kafka, the debugging replica id may query any replica. Brokers use it to compare logs. */
function findReplica(broker: Broker, { request, name, requested }: OffsetQuery): LeaderLookup {
  const partition = broker.replicas.byName(name, requested.partitionIndex);
  if (partition !== undefined && request.replicaId === DEBUGGING_REPLICA_ID) return { partition };
  return findLeader(broker, { name }, requested.partitionIndex);
}

/**
 * Returns an error while a new leader's high watermark is below the start of its epoch, because the
 * previous leader may have exposed a higher offset.
 */
function staleEndOffsetError(
  { highWatermark, inSync }: Partition,
  { request, version }: OffsetQuery,
): ErrorName {
  if (request.replicaId !== CONSUMER_REPLICA_ID || highWatermark >= inSync.epochStartOffset)
    return "NONE";
  return version >= OFFSET_NOT_AVAILABLE_SINCE_VERSION
    ? "OFFSET_NOT_AVAILABLE"
    : "LEADER_NOT_AVAILABLE";
}

function dependsOnEndOffset({ timestamp }: RequestedPartition, foundOffset: number): boolean {
  return timestamp === LATEST || foundOffset < 0;
}

interface FoundOffset {
  readonly timestamp: number;
  readonly offset: number;
  readonly leaderEpoch: number;
}

const OFFSET_NOT_FOUND: FoundOffset = { timestamp: -1, offset: -1, leaderEpoch: -1 };

async function findOffset(
  partition: Partition,
  timestamp: number,
  end: number,
): Promise<FoundOffset> {
  const { log } = partition;
  switch (timestamp) {
    case LATEST: {
      // Without a leader, report the last record's epoch, which identifies the most complete
      // replica.
      const leaderEpoch = partition.leaderId < 0 ? log.epochAt(end - 1) : partition.leaderEpoch;
      return { timestamp: -1, offset: end, leaderEpoch };
    }
    case EARLIEST:
    case EARLIEST_LOCAL:
      return {
        timestamp: -1,
        offset: log.logStartOffset,
        leaderEpoch: log.epochAt(log.logStartOffset),
      };
    case LATEST_TIERED:
    case EARLIEST_PENDING_UPLOAD:
      return OFFSET_NOT_FOUND;
    default: {
      const found = await partition.lookUp((readable) =>
        timestamp === MAX_TIMESTAMP
          ? readable.maxTimestampOffset()
          : readable.offsetForTimestamp(timestamp),
      );
      // Records at or above the client's readable end offset are not visible yet.
      return found === undefined || found.offset >= end ? OFFSET_NOT_FOUND : found;
    }
  }
}

function partitionError(requested: RequestedPartition, error: ErrorName): PartitionResponse {
  return {
    partitionIndex: requested.partitionIndex,
    errorCode: codeOf(error),
    ...OFFSET_NOT_FOUND,
  };
}

function duplicatePartitions(request: ListOffsetsRequest): Set<string> {
  const seen = new Set<string>();
  const duplicates = new Set<string>();
  for (const { name, partitions } of request.topics) {
    for (const { partitionIndex } of partitions) {
      const key = `${name}/${partitionIndex}`;
      if (seen.has(key)) duplicates.add(key);
      seen.add(key);
    }
  }
  return duplicates;
}
