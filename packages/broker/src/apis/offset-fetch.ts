// OffsetFetch, api key 9, versions 1-10.
//   v2   a null topic list selects all topics; a top-level error code
//   v5   committedLeaderEpoch
//   v6   flexible versions
//   v7   requireStable: pending transactional offsets cause an error (KIP-447)
//   v8   several groups in one request
//   v9   member id and epoch, for the consumer protocol (KIP-848)
//   v10  topic ids instead of names
import { ZERO_UUID, codeOf, type ErrorName } from "@naru/protocol";
import {
  decodeOffsetFetchRequest,
  encodeOffsetFetchResponse,
  type OffsetFetchRequest,
  type OffsetFetchRequestOffsetFetchRequestGroup as RequestedGroup,
  type OffsetFetchResponseDraft,
  type OffsetFetchResponseOffsetFetchResponseGroupDraft as GroupResponse,
  type OffsetFetchResponseOffsetFetchResponseTopicsDraft as TopicResponse,
} from "@naru/protocol/messages/offset-fetch";
import { isMemberAhead } from "../coordinator/group/member-ahead.ts";
import { fetchError, fetchOffsets, noOffset } from "../coordinator/group/offsets/fetch-offsets.ts";
import { isAuthorized } from "../security/access.ts";
import { checkedInHandler } from "../security/required-acls.ts";
import type { Api, RequestContext } from "./api.ts";
import { sendGroupRequest } from "./group-request.ts";
import type { ApiBroker } from "./api-broker.ts";

type Broker = Pick<ApiBroker, "groups" | "image">;

const GROUPS_SINCE_VERSION = 8;
const TOP_LEVEL_ERROR_SINCE_VERSION = 2;
const TOPIC_IDS_SINCE_VERSION = 10;

/** Returns the committed offsets of groups. */
export function offsetFetchApi(broker: Broker): Api<OffsetFetchRequest, OffsetFetchResponseDraft> {
  return {
    key: 9,
    name: "OffsetFetch",
    minVersion: 1,
    maxVersion: 10,
    requiredAcls: [checkedInHandler("DESCRIBE", "GROUP"), checkedInHandler("DESCRIBE", "TOPIC")],
    decode: decodeOffsetFetchRequest,
    handle: (request, context) => handleOffsetFetch(broker, request, context),
    encode: (writer, response, version) => encodeOffsetFetchResponse(writer, response, version),
    errorResponse: (request, error) => ({
      errorCode: codeOf(error),
      topics: [],
      groups: request.groups.map(({ groupId }) => failedGroup(groupId, error)),
    }),
  };
}

async function handleOffsetFetch(
  broker: Broker,
  request: OffsetFetchRequest,
  caller: RequestContext,
): Promise<OffsetFetchResponseDraft> {
  const { requireStable } = request;
  const { apiVersion } = caller;
  if (apiVersion >= GROUPS_SINCE_VERSION) {
    const groups = await Promise.all(
      request.groups.map((group) => fetchGroup(broker, group, { caller, requireStable })),
    );
    return { groups };
  }

  const topics =
    request.topics?.map(({ name, partitionIndexes }) => ({
      name,
      topicId: ZERO_UUID,
      partitionIndexes,
    })) ?? null;
  const group = { groupId: request.groupId, memberId: null, memberEpoch: -1, topics };
  return singleGroupResponse(
    request,
    await fetchGroup(broker, group, { caller, requireStable }),
    apiVersion,
  );
}

/**
 * Builds the single-group response used before version 8. Before version 2, a group error is
 * reported on each partition.
 */
function singleGroupResponse(
  request: OffsetFetchRequest,
  { topics, errorCode = 0 }: GroupResponse,
  apiVersion: number,
): OffsetFetchResponseDraft {
  if (errorCode !== 0 && apiVersion < TOP_LEVEL_ERROR_SINCE_VERSION) {
    return {
      topics: (request.topics ?? []).map(({ name, partitionIndexes }) => ({
        name,
        partitions: partitionIndexes.map((index) => ({ ...noOffset(index), errorCode })),
      })),
    };
  }
  return { errorCode, topics: topics.map(({ name = "", partitions }) => ({ name, partitions })) };
}

async function fetchGroup(
  broker: Broker,
  requestedGroup: RequestedGroup,
  options: { readonly caller: RequestContext; readonly requireStable: boolean },
): Promise<GroupResponse> {
  const { groupId } = requestedGroup;
  const { caller, requireStable } = options;
  if (!isAuthorized(caller, "DESCRIBE", "GROUP", groupId))
    return failedGroup(groupId, "GROUP_AUTHORIZATION_FAILED");

  const isById = caller.apiVersion >= TOPIC_IDS_SINCE_VERSION;
  const { topics: images } = broker.image();
  const nameOf = (topic: { name: string; topicId: string }): string | undefined =>
    isById ? images.byId(topic.topicId)?.name : topic.name;

  const failed: TopicResponse[] = [];
  const requested =
    requestedGroup.topics?.flatMap((topic) => {
      const name = nameOf(topic);
      if (name !== undefined && isAuthorized(caller, "DESCRIBE", "TOPIC", name)) {
        return [{ name, partitionIndexes: topic.partitionIndexes }];
      }
      failed.push(
        failedTopic(topic, name === undefined ? "UNKNOWN_TOPIC_ID" : "TOPIC_AUTHORIZATION_FAILED"),
      );
      return [];
    }) ?? null;

  const response = await sendGroupRequest<GroupResponse>(broker, groupId, {
    run: ({ state, step }, to) => {
      const error = fetchError(state, requestedGroup);
      if (error !== undefined) return step.reply(to, failedGroup(groupId, error));
      const topics = fetchOffsets(state, { groupId, topics: requested, requireStable });
      step.reply(to, { groupId, topics, errorCode: 0 });
    },
    isAhead: (state) => isMemberAhead(state, groupId, requestedGroup.memberEpoch),
    errorResponse: (error) => failedGroup(groupId, error),
  });
  const fetched = response ?? failedGroup(groupId, "UNKNOWN_SERVER_ERROR");
  if (fetched.errorCode !== 0) return fetched;

  const visibleTopics = fetched.topics.flatMap((topic): TopicResponse[] => {
    if (!caller.access.allows("DESCRIBE", "TOPIC", topic.name ?? "")) return [];
    if (!isById) return [topic];
    // A deleted topic has no id, so its offsets are omitted.
    const id = images.byName(topic.name ?? "")?.id;
    return id === undefined ? [] : [{ ...topic, topicId: id }];
  });
  return { ...fetched, topics: [...visibleTopics, ...failed] };
}

function failedTopic(
  topic: { name: string; topicId: string; partitionIndexes: number[] },
  error: ErrorName,
): TopicResponse {
  const errorCode = codeOf(error);
  return {
    name: topic.name,
    topicId: topic.topicId,
    partitions: topic.partitionIndexes.map((index) => ({ ...noOffset(index), errorCode })),
  };
}

function failedGroup(groupId: string, error: ErrorName): GroupResponse {
  return { groupId, topics: [], errorCode: codeOf(error) };
}
