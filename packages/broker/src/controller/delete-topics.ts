/**
 * The controller's handling of DeleteTopics. One RemoveTopicRecord removes the topic, its
 * partitions and its configuration from the image, and the brokers then delete the logs. A topic
 * recreated with the same name gets a new id, so it is never confused with leftovers of the old
 * one.
 */
import { ZERO_UUID, codeOf, type ApiError } from "@naru/protocol";
import type {
  DeleteTopicsRequestDraft,
  DeleteTopicsResponse,
  DeleteTopicsResponseDeletableTopicResult,
} from "@naru/protocol/messages/delete-topics";
import type { MetadataRecordDraft } from "../metadata/metadata-record.ts";
import { draftRecord } from "../metadata/metadata-record.ts";
import { authorizationErrors, isAuthorizedOnClusterOrTopic } from "../security/access.ts";
import type { ControllerStep, ControllerView } from "./controller-step.ts";
import { repeatedIn } from "./repeated.ts";

/** A topic in a request, identified by name, or by id if the name is null. */
interface TopicRef {
  readonly name: string | null;
  readonly topicId: string;
}

/** Deletes topics by name or by id. A rejected topic does not affect the others. */
export function deleteTopics(
  view: ControllerView,
  request: DeleteTopicsRequestDraft,
): ControllerStep<DeleteTopicsResponse> {
  const requested = requestedTopics(request);
  const repeatedNames = repeatedIn(requested.flatMap(({ name }) => name ?? []));
  const ids = requested.filter(({ name, topicId }) => name === null && topicId !== ZERO_UUID);
  const repeatedIds = repeatedIn(ids.map(({ topicId }) => topicId));

  const records: MetadataRecordDraft[] = [];
  const responses: DeleteTopicsResponseDeletableTopicResult[] = [];
  const reported = new Set<string>();
  const deleted = new Set<string>();

  for (const topic of requested) {
    // A topic that is listed twice gets a single error result.
    const key = topic.name === null ? `id ${topic.topicId}` : `name ${topic.name}`;
    const isRepeated =
      topic.name === null ? repeatedIds.has(topic.topicId) : repeatedNames.has(topic.name);
    if (isRepeated && reported.has(key)) continue;
    reported.add(key);

    const found = isRepeated ? duplicateTopicError(topic) : resolveTopicToDelete(view, topic);
    if ("error" in found) {
      const { error, message, ...identifiers } = found;
      responses.push({ ...topic, ...identifiers, errorCode: codeOf(error), errorMessage: message });
      continue;
    }

    responses.push({ ...found, errorCode: codeOf("NONE"), errorMessage: null });
    // A topic that is listed by both name and id is deleted once.
    if (deleted.has(found.topicId)) continue;
    deleted.add(found.topicId);
    records.push(draftRecord("RemoveTopicRecord", 0, { topicId: found.topicId }));
  }

  return { records, response: { throttleTimeMs: view.caller.throttleTimeMs, responses } };
}

/** Returns the requested topics. Versions up to 5 list names, and later ones list names or ids. */
function requestedTopics(request: DeleteTopicsRequestDraft): TopicRef[] {
  const { topics = [], topicNames = [] } = request;
  return [
    ...topics.map(({ name = null, topicId }) => ({ name, topicId })),
    ...topicNames.map((name) => ({ name, topicId: ZERO_UUID })),
  ];
}

function duplicateTopicError({ name }: TopicRef): ApiError {
  const kind = name === null ? "id" : "name";
  return { error: "INVALID_REQUEST", message: `Duplicate topic ${kind}.` };
}

/** The topic to delete, or an error with the topic details that the caller is allowed to see. */
type TopicLookup =
  | { readonly name: string; readonly topicId: string }
  | (ApiError & Partial<TopicRef>);

function resolveTopicToDelete(view: ControllerView, topicRef: TopicRef): TopicLookup {
  const malformed = requestError(view, topicRef);
  if (malformed !== undefined) return malformed;

  const { image, caller, nowMs } = view;
  const topic =
    topicRef.name === null
      ? image.topics.byId(topicRef.topicId)
      : image.topics.byName(topicRef.name);
  const name = topic?.name ?? topicRef.name;
  if (name === null)
    return { error: "UNKNOWN_TOPIC_ID", message: "This server does not host this topic ID." };

  const isAllowed = isAuthorizedOnClusterOrTopic(caller, "DELETE", name);
  // Without DESCRIBE permission, reveal neither the name for an id nor whether a name exists.
  if (!isAllowed && !caller.access.allows("DESCRIBE", "TOPIC", name))
    return authorizationErrors.TOPIC;
  if (topic === undefined) {
    return {
      error: "UNKNOWN_TOPIC_OR_PARTITION",
      message: "This server does not host this topic-partition.",
    };
  }
  if (!isAllowed) return { ...authorizationErrors.TOPIC, name };
  return { name, topicId: topic.id, ...caller.chargeMutations(topic.partitions.size, nowMs) };
}

function requestError(
  { config }: ControllerView,
  { name, topicId }: TopicRef,
): ApiError | undefined {
  if (!config.deleteTopicEnable) {
    return { error: "TOPIC_DELETION_DISABLED", message: "Topic deletion is disabled." };
  }
  if (name !== null && topicId !== ZERO_UUID) {
    const message = "You may not specify both topic name and topic id.";
    return { error: "INVALID_REQUEST", message };
  }
  if (name === null && topicId === ZERO_UUID) {
    return { error: "INVALID_REQUEST", message: "Neither topic name nor id were specified." };
  }
  return undefined;
}
