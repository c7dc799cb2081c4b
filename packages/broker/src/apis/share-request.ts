import type { ApiError } from "@naru/protocol";
import type { ShareAcknowledgeRequest } from "@naru/protocol/messages/share-acknowledge";
import type { Partition } from "../partition/partition.ts";
import { checkedInHandler, type RequiredAcl } from "../security/required-acls.ts";
import {
  invalidRequest,
  parseAcknowledgements,
  type AcknowledgementBatch,
} from "../share-partition/acknowledgements.ts";
import { noError } from "../share-partition/share-partition.ts";
import type { ShareMember } from "../share-partition/share-sessions.ts";
import type { ApiBroker } from "./api-broker.ts";
import type { RequestContext } from "./api.ts";
import { findLeader, isTopicUnauthorized } from "./find-leader.ts";
import { areShareGroupsEnabled } from "./share-groups-enabled.ts";

const MEMBER_ID_LENGTH_MAX = 36;
const REQUEST_PARTITIONS_MAX = 50_000;

/** The part of `ApiBroker` that ShareFetch and ShareAcknowledge use. */
export type ShareBroker = Pick<
  ApiBroker,
  | "clock"
  | "replicas"
  | "image"
  | "config"
  | "fetchMaxBytes"
  | "sharePartitions"
  | "shareGroupConfig"
>;

/** The fields that ShareFetch and ShareAcknowledge have in common. */
type ShareRequest = ShareAcknowledgeRequest;

/** A request of a member whose session has been checked. */
export interface ShareCall {
  readonly broker: ShareBroker;
  readonly context: RequestContext;
  readonly member: ShareMember;
}

/** Identifies a partition in the share APIs. */
export interface SharePartitionId {
  readonly topicId: string;
  readonly index: number;
}

/** The result of the acknowledgements for one partition. */
export interface AcknowledgeResult extends SharePartitionId {
  readonly result: ApiError;
}

/** The ACLs that both APIs require. */
export const shareRequiredAcls: readonly RequiredAcl<ShareRequest>[] = [
  { operation: "READ", resourceType: "GROUP", resourceNameOf: ({ groupId }) => groupId ?? "" },
  checkedInHandler("READ", "TOPIC"),
];

/** Returns the member that sent a request, or the error for the whole request. */
export function memberOf(broker: ShareBroker, request: ShareRequest): ShareMember | ApiError {
  const { groupId, memberId, topics } = request;
  if (!areShareGroupsEnabled(broker)) return { error: "UNSUPPORTED_VERSION", message: null };
  if (!groupId) return invalidRequest("The group id must not be empty.");
  if (!memberId || memberId.length > MEMBER_ID_LENGTH_MAX) {
    return invalidRequest(`The member id must have 1 to ${MEMBER_ID_LENGTH_MAX} characters.`);
  }
  if (topics.reduce((sum, topic) => sum + topic.partitions.length, 0) > REQUEST_PARTITIONS_MAX) {
    return invalidRequest(
      `A request must not name more than ${REQUEST_PARTITIONS_MAX} partitions.`,
    );
  }
  return { groupId, memberId };
}

/** Returns the key of a partition in a session or a response. */
export function keyOf({ topicId, index }: SharePartitionId): string {
  return `${topicId}:${index}`;
}

/** Returns a partition that this broker leads and the caller may read, or the error. */
export function findShareLeader(
  { broker, context }: ShareCall,
  id: SharePartitionId,
): Partition | ApiError {
  if (isTopicUnauthorized(broker, context, "READ", id)) {
    return { error: "TOPIC_AUTHORIZATION_FAILED", message: null };
  }
  const found = findLeader(broker, id, id.index);
  return found.partition === undefined ? { error: found.error, message: null } : found.partition;
}

/** Applies a request's acknowledgements now, and resolves with one result per named partition. */
export function acknowledgeAll(
  call: ShareCall,
  request: ShareRequest,
): Promise<AcknowledgeResult[]> {
  // The entries of a repeated partition are joined, so that they succeed or fail together.
  const requested = new Map<string, PartitionAcknowledgements>();
  for (const { topicId, partitions } of request.topics) {
    for (const { partitionIndex: index, acknowledgementBatches } of partitions) {
      const key = keyOf({ topicId, index });
      const entry = requested.get(key) ?? { topicId, index, batches: [] };
      for (const batch of acknowledgementBatches) entry.batches.push(batch);
      requested.set(key, entry);
    }
  }

  return Promise.all(
    Array.from(requested.values(), async (entry) => ({
      topicId: entry.topicId,
      index: entry.index,
      result: entry.batches.length === 0 ? noError : await acknowledge(call, entry, request),
    })),
  );
}

interface PartitionAcknowledgements extends SharePartitionId {
  readonly batches: AcknowledgementBatch[];
}

async function acknowledge(
  call: ShareCall,
  requested: PartitionAcknowledgements,
  request: ShareRequest,
): Promise<ApiError> {
  const partition = findShareLeader(call, requested);
  if ("error" in partition) return partition;
  const ranges = parseAcknowledgements(requested.batches, request);
  const result = Array.isArray(ranges)
    ? await call.broker.sharePartitions.acknowledge(call.member, partition, ranges)
    : ranges;
  const { counters } = partition;
  if (counters !== undefined) {
    counters.totalShareAcknowledgementRequests += 1;
    if (result.error !== "NONE") counters.failedShareAcknowledgementRequests += 1;
  }
  return result;
}
