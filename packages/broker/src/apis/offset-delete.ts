// OffsetDelete, api key 47, version 0 (KIP-496).
import { codeOf, type ErrorName } from "@naru/protocol";
import {
  decodeOffsetDeleteRequest,
  encodeOffsetDeleteResponse,
  type OffsetDeleteRequest,
  type OffsetDeleteResponseDraft,
} from "@naru/protocol/messages/offset-delete";
import { deleteOffsets, failedOffsetDelete } from "../coordinator/group/offsets/delete-offsets.ts";
import { isAuthorized } from "../security/access.ts";
import { checkedInHandler, onGroup } from "../security/required-acls.ts";
import type { Api } from "./api.ts";
import { sendGroupRequest } from "./group-request.ts";
import { AuditedOffsets } from "./audited-offsets.ts";
import type { ApiBroker } from "./api-broker.ts";

/** Deletes committed offsets of topics that no member of the group subscribes to. */
export function offsetDeleteApi(
  broker: Pick<ApiBroker, "groups" | "image">,
): Api<OffsetDeleteRequest, OffsetDeleteResponseDraft> {
  return {
    key: 47,
    name: "OffsetDelete",
    minVersion: 0,
    maxVersion: 0,
    requiredAcls: [onGroup("DELETE"), checkedInHandler("READ", "TOPIC")],
    decode: decodeOffsetDeleteRequest,
    handle: async (request, caller) => {
      const { topics } = broker.image();
      const exists = (name: string, partition: number): boolean =>
        topics.byName(name)?.partitions.has(partition) === true;
      const allowed = new Set(
        request.topics.filter(({ name }) => isAuthorized(caller, "READ", "TOPIC", name)),
      );
      const known = [...allowed].map(({ name, partitions }) => ({
        name,
        partitions: partitions.filter(({ partitionIndex }) => exists(name, partitionIndex)),
      }));

      const requested = {
        ...request,
        topics: known.filter(({ partitions }) => partitions.length > 0),
      };
      let audited: AuditedOffsets | undefined;

      const response = await sendGroupRequest<OffsetDeleteResponseDraft>(broker, request.groupId, {
        run: (context, to) => {
          audited = new AuditedOffsets(context.state, requested);
          deleteOffsets(context, requested, to);
        },
        errorResponse: failedOffsetDelete,
      });
      if (response === undefined || response.errorCode !== 0) return response;

      caller.guard.auditChanges(caller, audited?.changes(response.topics) ?? []);
      const results = request.topics.map((topic) =>
        responseOf(
          topic,
          response,
          allowed.has(topic) ? "UNKNOWN_TOPIC_OR_PARTITION" : "TOPIC_AUTHORIZATION_FAILED",
        ),
      );
      return { ...response, topics: results };
    },
    encode: encodeOffsetDeleteResponse,
    errorResponse: (_request, error) => failedOffsetDelete(error),
  };
}

type TopicResponse = OffsetDeleteResponseDraft["topics"][number];

/** Builds a topic's result. Partitions that were not passed to the coordinator get `error`. */
function responseOf(
  { name, partitions }: OffsetDeleteRequest["topics"][number],
  response: OffsetDeleteResponseDraft,
  error: ErrorName,
): TopicResponse {
  const results = response.topics.find((topic) => topic.name === name)?.partitions ?? [];
  const partitionsWithResult = new Set(results.map(({ partitionIndex }) => partitionIndex));
  const errorCode = codeOf(error);
  const unknown = partitions
    .filter(({ partitionIndex }) => !partitionsWithResult.has(partitionIndex))
    .map(({ partitionIndex }) => ({ partitionIndex, errorCode }));
  return { name, partitions: [...unknown, ...results] };
}
