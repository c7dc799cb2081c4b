// DescribeShareGroupOffsets, api key 90, versions 0-1 (KIP-932).
//   v1  lag (KIP-1226)
import { ZERO_UUID, type ErrorName } from "@naru/protocol";
import {
  decodeDescribeShareGroupOffsetsRequest,
  encodeDescribeShareGroupOffsetsResponse,
  type DescribeShareGroupOffsetsRequest as Request,
  type DescribeShareGroupOffsetsResponseDraft as Response,
} from "@naru/protocol/messages/describe-share-group-offsets";
import { initializedPartitions } from "../../coordinator/group/share/share-offsets.ts";
import { UNSET } from "../../coordinator/share/share-shard-state.ts";
import type {
  ShareStateResult,
  ShareStateSummary,
} from "../../coordinator/share/share-state-persister.ts";
import { SHARE_STATE_TOPIC } from "../../metadata/internal-topics.ts";
import { authorizationErrors, isAuthorized, type Caller } from "../../security/access.ts";
import { checkedInHandler } from "../../security/required-acls.ts";
import type { ApiBroker } from "../api-broker.ts";
import type { Api } from "../api.ts";
import { runGroupRequest } from "../group-request.ts";
import { errorFields } from "./error-fields.ts";
import { shareGroupsDisabled, type ShareFeature } from "./share-feature.ts";

type Broker = Pick<ApiBroker, "groups" | "image" | "shareState" | "latestOffsets">;
type Group = Response["groups"][number];
type Topic = Group["topics"][number];
type Offsets = Omit<Topic["partitions"][number], "partitionIndex">;

interface Query {
  readonly topicName: string;
  readonly partitions: readonly number[];
}

const noOffsets: Offsets = { startOffset: UNSET, leaderEpoch: 0, lag: UNSET, errorCode: 0 };

/** Returns the start offset and lag of share partitions. Both are -1 until a start is chosen. */
export function describeShareGroupOffsetsApi(
  broker: Broker,
  feature: ShareFeature,
): Api<Request, Response> {
  return {
    key: 90,
    name: "DescribeShareGroupOffsets",
    minVersion: 0,
    maxVersion: 1,
    requiredAcls: [checkedInHandler("DESCRIBE", "GROUP"), checkedInHandler("DESCRIBE", "TOPIC")],
    decode: decodeDescribeShareGroupOffsetsRequest,
    handle: async (request, caller) => {
      if (!feature.isAvailable)
        return errorResponse(request, shareGroupsDisabled.error, shareGroupsDisabled.message);
      const groups = request.groups.map((group) => describeGroup(broker, group, caller));
      return { throttleTimeMs: 0, groups: await Promise.all(groups) };
    },
    encode: encodeDescribeShareGroupOffsetsResponse,
    errorResponse,
  };
}

async function describeGroup(
  broker: Broker,
  { groupId, topics }: Request["groups"][number],
  caller: Caller,
): Promise<Group> {
  if (!isAuthorized(caller, "DESCRIBE", "GROUP", groupId))
    return failedGroup(groupId, "GROUP_AUTHORIZATION_FAILED");
  if (groupId === "") return failedGroup(groupId, "INVALID_GROUP_ID");

  const isVisible = ({ topicName }: Query): boolean =>
    caller.access.allows("DESCRIBE", "TOPIC", topicName);
  const queries =
    topics ??
    (await runGroupRequest<readonly Query[] | ErrorName>(broker, groupId, {
      run: ({ state, step }, to) =>
        step.reply(to, initializedPartitions(state, groupId).filter(isVisible)),
      errorResponse: (error) => error,
    }));
  if (typeof queries === "string") return failedGroup(groupId, queries);

  const described = queries.map(async (query) =>
    isAuthorized(caller, "DESCRIBE", "TOPIC", query.topicName)
      ? describeTopic(broker, groupId, query)
      : topicOf(query, ZERO_UUID, () => ({
          ...noOffsets,
          ...errorFields(authorizationErrors.TOPIC),
        })),
  );
  return { groupId, topics: await Promise.all(described), errorCode: 0 };
}

async function describeTopic(broker: Broker, groupId: string, query: Query): Promise<Topic> {
  const { topics } = broker.image();
  const topic = topics.byName(query.topicName);
  if (topic === undefined || topics.byName(SHARE_STATE_TOPIC) === undefined) {
    return topicOf(query, topic?.id ?? ZERO_UUID, () => noOffsets);
  }
  const existing = [...new Set(query.partitions)].filter((index) => topic.partitions.has(index));
  const reads = existing.map(async (partition) => {
    const summary = await broker.shareState.readSummary({ groupId, topicId: topic.id, partition });
    return [partition, summary] as const;
  });
  const summaries = new Map(await Promise.all(reads));
  const latest = await broker.latestOffsets(topic, existing);
  return topicOf(query, topic.id, (index) => offsetsOf(summaries.get(index), latest.get(index)));
}

function offsetsOf(
  summary: ShareStateResult<ShareStateSummary> | undefined,
  latest: number | ErrorName = "UNKNOWN_SERVER_ERROR",
): Offsets {
  if (summary === undefined) return noOffsets;
  if (summary.error !== "NONE") return { ...noOffsets, ...errorFields(summary) };
  const { startOffset, leaderEpoch, deliveryCompleteCount } = summary;
  const offsets = { ...noOffsets, startOffset, leaderEpoch };
  if (startOffset === UNSET || deliveryCompleteCount === UNSET) return offsets;
  if (typeof latest === "string") return { ...offsets, ...errorFields({ error: latest }) };
  return { ...offsets, lag: Math.max(0, latest - startOffset - deliveryCompleteCount) };
}

function topicOf(query: Query, topicId: string, offsets: (index: number) => Offsets): Topic {
  const partitions = query.partitions.map((index) => ({
    partitionIndex: index,
    ...offsets(index),
  }));
  return { topicName: query.topicName, topicId, partitions };
}

function failedGroup(groupId: string, error: ErrorName, message: string | null = null): Group {
  return { groupId, topics: [], ...errorFields({ error, message }) };
}

function errorResponse(request: Request, error: ErrorName, message: string | null): Response {
  const groups = request.groups.map(({ groupId }) => failedGroup(groupId, error, message));
  return { throttleTimeMs: 0, groups };
}
