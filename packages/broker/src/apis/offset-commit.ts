// OffsetCommit, api key 8, versions 2-10.
//   v5   retentionTimeMs removed
//   v6   committedLeaderEpoch
//   v7   groupInstanceId, for static members (KIP-345)
//   v8   flexible versions
//   v9   GROUP_ID_NOT_FOUND and the errors of the consumer protocol (KIP-848)
//   v10  topic ids instead of names
import { codeOf, type ErrorName } from "@naru/protocol";
import {
  decodeOffsetCommitRequest,
  encodeOffsetCommitResponse,
  type OffsetCommitRequest,
  type OffsetCommitRequestOffsetCommitRequestTopic as TopicToCommit,
  type OffsetCommitResponseDraft,
  type OffsetCommitResponseOffsetCommitResponseTopicDraft as TopicResponse,
} from "@naru/protocol/messages/offset-commit";
import { commitOffsets, failedCommit } from "../coordinator/group/offsets/commit-offsets.ts";
import type { TopicImage } from "../metadata/topics-image.ts";
import { DeferredResponse } from "../network/deferred-response.ts";
import { isMemberAhead } from "../coordinator/group/member-ahead.ts";
import { isAuthorized } from "../security/access.ts";
import { checkedInHandler, onGroup } from "../security/required-acls.ts";
import type { Api, RequestContext } from "./api.ts";
import { AuditedOffsets } from "./audited-offsets.ts";
import type { ApiBroker } from "./api-broker.ts";

type Broker = Pick<ApiBroker, "groups" | "image">;

const TOPIC_IDS_SINCE_VERSION = 10;

/** Commits offsets of a group. */
export function offsetCommitApi(
  broker: Broker,
): Api<OffsetCommitRequest, OffsetCommitResponseDraft> {
  return {
    key: 8,
    name: "OffsetCommit",
    minVersion: 2,
    maxVersion: 10,
    requiredAcls: [onGroup("READ"), checkedInHandler("READ", "TOPIC")],
    decode: decodeOffsetCommitRequest,
    handle: (request, context) => handleOffsetCommit(broker, request, context),
    encode: encodeOffsetCommitResponse,
    errorResponse: failedCommit,
  };
}

function handleOffsetCommit(
  broker: Broker,
  request: OffsetCommitRequest,
  caller: RequestContext,
): OffsetCommitResponseDraft | DeferredResponse<OffsetCommitResponseDraft> {
  const { apiVersion } = caller;
  const resolvedTopics = request.topics.map((topic) => resolveTopic(broker, topic, caller));
  const validRequest = { ...request, topics: knownTopics(resolvedTopics) };
  if (validRequest.topics.length === 0) return responseOf(resolvedTopics, []);

  const deferredResponse = new DeferredResponse<OffsetCommitResponseDraft>();
  // Admin tools reset offsets with a commit that has no member id.
  const isAudited = request.memberId === "" && caller.guard.hasAuditFile;
  let audited: AuditedOffsets | undefined;
  broker.groups.shards.run<OffsetCommitResponseDraft>(request.groupId, {
    run: (context, to) => {
      if (isAudited) audited = new AuditedOffsets(context.state, validRequest);
      commitOffsets(context, { request: validRequest, apiVersion, to });
    },
    errorResponse: (error) => failedCommit(validRequest, error),
    done: ({ topics }) => {
      if (audited !== undefined) caller.guard.auditChanges(caller, audited.changes(topics));
      deferredResponse.resolve(responseOf(resolvedTopics, topics));
    },
    isAhead: (state) => isMemberAhead(state, request.groupId, request.generationIdOrMemberEpoch),
    onlyWrites: true,
  });

  return deferredResponse;
}

/** A requested topic, resolved against the metadata image. */
interface ResolvedTopic {
  readonly topic: TopicToCommit;
  /** undefined when the topic does not exist, or the caller may not read it. */
  readonly image: TopicImage | undefined;
  /** The error for partitions that are not passed to the coordinator. */
  readonly error: ErrorName;
}

function resolveTopic(broker: Broker, topic: TopicToCommit, caller: RequestContext): ResolvedTopic {
  const { topics } = broker.image();
  const isById = caller.apiVersion >= TOPIC_IDS_SINCE_VERSION;
  const image = isById ? topics.byId(topic.topicId) : topics.byName(topic.name);
  const name = isById ? image?.name : topic.name;
  if (name === undefined) return { topic, image, error: "UNKNOWN_TOPIC_ID" };
  return isAuthorized(caller, "READ", "TOPIC", name)
    ? { topic, image, error: "UNKNOWN_TOPIC_OR_PARTITION" }
    : { topic, image: undefined, error: "TOPIC_AUTHORIZATION_FAILED" };
}

/** Returns the existing partitions, with both the name and the id of each topic filled in. */
function knownTopics(resolvedTopics: readonly ResolvedTopic[]): TopicToCommit[] {
  const known: TopicToCommit[] = [];
  for (const { topic, image } of resolvedTopics) {
    if (image === undefined) continue;
    const partitions = topic.partitions.filter((partition) =>
      image.partitions.has(partition.partitionIndex),
    );
    if (partitions.length > 0) known.push({ name: image.name, topicId: image.id, partitions });
  }
  return known;
}

/** Merges in the coordinator's `results`, ordered like `knownTopics`. A topic may repeat. */
function responseOf(
  resolvedTopics: readonly ResolvedTopic[],
  results: readonly TopicResponse[],
): OffsetCommitResponseDraft {
  let topicIndex = 0;
  const topics = resolvedTopics.map(({ topic, image, error }) => {
    let resultIndex = 0;
    const partitions = topic.partitions.map(({ partitionIndex }) =>
      image?.partitions.has(partitionIndex) === true
        ? results[topicIndex]!.partitions[resultIndex++]!
        : { partitionIndex, errorCode: codeOf(error) },
    );
    if (resultIndex > 0) topicIndex += 1;
    return { name: topic.name, topicId: topic.topicId, partitions };
  });
  return { topics };
}
