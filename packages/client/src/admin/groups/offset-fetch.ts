import { apiCall } from "@naru/connection";
import { apis, codeOf } from "@naru/protocol";
import {
  decodeOffsetFetchResponse,
  encodeOffsetFetchRequest,
  type OffsetFetchResponse,
} from "@naru/protocol/messages/offset-fetch";
import type { Cluster } from "../../cluster/cluster.ts";
import type { TopicPartition } from "../../consumer/topic-partition.ts";
import { indexesByTopic } from "../calls/by-topic.ts";
import { requestAt } from "../calls/routing.ts";
import { fromVersion, withFallback } from "../calls/version-fallback.ts";

/** The first version with `requireStable`, which waits for transactional commits (KIP-447). */
const REQUIRE_STABLE_VERSION = 7;
/** The first version with a list of groups (KIP-709, Kafka 3.0). */
const BATCHED_VERSION = 8;

/** A group and the partitions to query. Default: all partitions with committed offsets. */
export interface GroupOffsetsSpec {
  readonly groupId: string;
  readonly partitions?: readonly TopicPartition[] | undefined;
}

interface OffsetsRequest {
  readonly groups: readonly GroupOffsetsSpec[];
  readonly requireStable?: boolean | "ifSupported";
}

/** One group's part of an OffsetFetch response, in any version. */
export type FetchedGroup = Pick<OffsetFetchResponse, "errorCode" | "topics">;

const offsetFetchCall = apiCall(
  // Version 10 uses topic ids instead of names, so it cannot refer to a deleted topic.
  { ...apis.OffsetFetch, maxStableVersion: 9 },
  (writer, request: OffsetsRequest, version) => {
    const groups = request.groups.map(({ groupId, partitions }) => {
      return { groupId, topics: partitions === undefined ? null : indexesByTopic(partitions) };
    });
    const requireStable =
      request.requireStable === "ifSupported"
        ? version >= REQUIRE_STABLE_VERSION
        : request.requireStable;
    const selection = version < BATCHED_VERSION ? groups[0] : { groups };
    encodeOffsetFetchRequest(writer, { ...selection, requireStable }, version);
  },
  (reader, version) => ({
    ...decodeOffsetFetchResponse(reader, version),
    isBatched: version >= BATCHED_VERSION,
  }),
);

/**
 * Sends OffsetFetch to one broker, and returns the results by group id. A broker before Kafka 3.0
 * receives one request per group. Only a member of the group reads from a fenced coordinator,
 * because a coordinator that has been replaced cannot complete a rebalance.
 */
export async function requestGroupOffsets(
  cluster: Cluster,
  nodeId: number,
  request: OffsetsRequest,
  { isMember = false }: { readonly isMember?: boolean } = {},
): Promise<Map<string, FetchedGroup>> {
  if (!isMember) await cluster.coordinators.requireListed(nodeId);

  const send = async (groups: OffsetsRequest["groups"]): Promise<Map<string, FetchedGroup>> => {
    const call = fromVersion(offsetFetchCall, groups.length > 1 ? BATCHED_VERSION : 2);
    const response = await requestAt(cluster, nodeId, call, { ...request, groups });
    const results = response.isBatched
      ? response.groups
      : [{ ...response, groupId: groups[0]!.groupId }];
    return new Map(results.map((group) => [group.groupId, emptyIfNotFound(group)]));
  };
  const sendEach = async (): Promise<Map<string, FetchedGroup>> => {
    const results = await Promise.all(request.groups.map((group) => send([group])));
    return new Map(results.flatMap((result) => [...result]));
  };

  return request.groups.length > 1 ? withFallback(send(request.groups), sendEach) : sendEach();
}

/** Kafka returns no offsets for a new group, but kfake returns an error. */
function emptyIfNotFound(group: FetchedGroup): FetchedGroup {
  return group.errorCode === codeOf("GROUP_ID_NOT_FOUND") ? { errorCode: 0, topics: [] } : group;
}
