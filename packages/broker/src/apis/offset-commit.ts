// OffsetCommit, api key 8, versions 2-10.
//   v5   no retention time of the client's own any longer
//   v6   committedLeaderEpoch
//   v7   groupInstanceId, for static members (KIP-345)
//   v8   flexible versions
//   v9   GROUP_ID_NOT_FOUND and the errors of the consumer protocol (KIP-848)
//   v10  topic ids instead of names
import { ZERO_UUID, codeOf, type ErrorName } from "@naru/protocol";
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
import { LaterResponse } from "../network/later-response.ts";
import { may } from "../security/access.ts";
import { inHandler, onGroup } from "../security/needs.ts";
import type { Api, RequestContext } from "./api.ts";
import { askGroup } from "./ask-group.ts";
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
    needs: [onGroup("READ"), inHandler("READ", "TOPIC")],
    decode: decodeOffsetCommitRequest,
    handle: (request, context) => handleOffsetCommit(broker, request, context),
    encode: encodeOffsetCommitResponse,
    failed: failedCommit,
  };
}

function handleOffsetCommit(
  broker: Broker,
  request: OffsetCommitRequest,
  caller: RequestContext,
): OffsetCommitResponseDraft | LaterResponse<OffsetCommitResponseDraft> {
  const { apiVersion } = caller;
  const plan = planOf(broker, request, caller);
  if (plan.known.length === 0) return { topics: plan.responses(new Map()) };
  const known = { ...request, topics: plan.known };
  const later = new LaterResponse<OffsetCommitResponseDraft>();
  // Tools reset offsets by a commit without a member.
  const isAudited = request.memberId === "" && caller.guard.hasAuditFile;
  let audited: AuditedOffsets | undefined;
  askGroup<OffsetCommitResponseDraft>(broker, request.groupId, {
    run: (context, to) => {
      if (isAudited) audited = new AuditedOffsets(context.state, known);
      commitOffsets(context, { request: known, apiVersion, to });
    },
    failed: (error) => failedCommit(known, error),
    onlyWrites: true,
  }).whenSettled(
    (response) => {
      const results = response?.topics ?? [];
      if (audited !== undefined) caller.guard.changed(caller, audited.changes(results));
      later.resolve({ topics: plan.responses(codesOf(results)) });
    },
    (error) => later.reject(error),
  );
  return later;
}

type ErrorCodes = ReadonlyMap<string, ReadonlyMap<number, number>>;

interface Plan {
  /** The topics of the request that exist, by name and id. */
  readonly known: TopicToCommit[];
  /**
   * The results of all topics of the request, in its order, with the coordinator's codes for the
   * known ones.
   */
  responses(codes: ErrorCodes): TopicResponse[];
}

/** A request may name a topic more than once. */
function codesOf(topics: readonly TopicResponse[]): ErrorCodes {
  const codes = new Map<string, Map<number, number>>();
  for (const { name = "", partitions } of topics) {
    const ofTopic = codes.get(name) ?? new Map<number, number>();
    codes.set(name, ofTopic);
    for (const { partitionIndex, errorCode } of partitions) ofTopic.set(partitionIndex, errorCode);
  }
  return codes;
}

function planOf(broker: Broker, request: OffsetCommitRequest, caller: RequestContext): Plan {
  const { topics } = broker.image();
  const isById = caller.apiVersion >= TOPIC_IDS_SINCE_VERSION;
  const unknown: ErrorName = isById ? "UNKNOWN_TOPIC_ID" : "UNKNOWN_TOPIC_OR_PARTITION";
  const found = request.topics.map((topic) => {
    const image = isById ? topics.byId(topic.topicId) : topics.byName(topic.name);
    const name = isById ? image?.name : topic.name;
    return name === undefined || may(caller, "READ", "TOPIC", name)
      ? { topic, image, error: unknown }
      : { topic, image: undefined, error: "TOPIC_AUTHORIZATION_FAILED" as const };
  });
  const exists = (image: TopicImage, index: number): boolean => image.partitions.has(index);
  return {
    known: found.flatMap(({ topic, image }) => {
      if (image === undefined) return [];
      const partitions = topic.partitions.filter((one) => exists(image, one.partitionIndex));
      const { name, id: topicId } = image;
      return partitions.length === 0 ? [] : [{ ...topic, name, topicId, partitions }];
    }),
    responses: (codes) =>
      found.map(({ topic, image, error }) => ({
        name: topic.name,
        topicId: isById ? topic.topicId : ZERO_UUID,
        partitions: topic.partitions.map(({ partitionIndex }) => ({
          partitionIndex,
          errorCode:
            image === undefined
              ? codeOf(error)
              : (codes.get(image.name)?.get(partitionIndex) ??
                codeOf("UNKNOWN_TOPIC_OR_PARTITION")),
        })),
      })),
  };
}
