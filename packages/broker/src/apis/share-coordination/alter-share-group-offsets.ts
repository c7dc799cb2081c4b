// AlterShareGroupOffsets, api key 91, version 0 (KIP-932).
import { ZERO_UUID, type ApiError } from "@naru/protocol";
import {
  decodeAlterShareGroupOffsetsRequest,
  encodeAlterShareGroupOffsetsResponse,
  type AlterShareGroupOffsetsRequest as Request,
  type AlterShareGroupOffsetsResponseDraft as Response,
} from "@naru/protocol/messages/alter-share-group-offsets";
import { alterShareOffsets } from "../../coordinator/group/share/share-offsets.ts";
import type {
  OperationOutcome,
  OperationPartition,
} from "../../coordinator/group/share/operation-effect.ts";
import { UNSET } from "../../coordinator/share/share-shard-state.ts";
import { authorizationErrors, isAuthorized } from "../../security/access.ts";
import { checkedInHandler, onGroup } from "../../security/required-acls.ts";
import type { ApiBroker } from "../api-broker.ts";
import type { Api, RequestContext } from "../api.ts";
import { runGroupRequest } from "../group-request.ts";
import { errorFields, unknownPartition } from "./error-fields.ts";
import type { ShareFeature } from "./share-feature.ts";

type Broker = Pick<ApiBroker, "groups" | "image">;

interface CheckedTopic {
  readonly topicName: string;
  readonly topicId: string;
  readonly partitions: readonly (OperationPartition & { rejection: ApiError | undefined })[];
}

/** Sets the start offsets of an empty share group, and discards its delivery counts. */
export function alterShareGroupOffsetsApi(
  broker: Broker,
  feature: ShareFeature,
): Api<Request, Response> {
  return {
    key: 91,
    name: "AlterShareGroupOffsets",
    minVersion: 0,
    maxVersion: 0,
    requiredAcls: [onGroup("READ"), checkedInHandler("READ", "TOPIC")],
    decode: decodeAlterShareGroupOffsetsRequest,
    handle: async (request, caller) => {
      if (request.groupId === "")
        return errorResponse({ error: "INVALID_GROUP_ID", message: null });
      const featureError = await feature.enable();
      return featureError === undefined
        ? alter(broker, request, caller)
        : errorResponse(featureError);
    },
    encode: encodeAlterShareGroupOffsetsResponse,
    errorResponse: (_request, error, message) => errorResponse({ error, message }),
  };
}

async function alter(broker: Broker, request: Request, caller: RequestContext): Promise<Response> {
  const { groupId } = request;
  const topics = request.topics.map((topic) => checkTopic(broker, topic, caller));
  const valid = topics.flatMap((topic) => topic.partitions).filter((each) => !each.rejection);
  // If a partition is named twice, the last entry counts.
  const partitions = [...new Map(valid.map((each) => [nameOf(each), each])).values()];

  const outcome = await runGroupRequest<OperationOutcome>(broker, groupId, {
    run: (context, to) => alterShareOffsets(context, { groupId, partitions }, to),
    onlyWrites: true,
    errorResponse: (error) => ({ error, message: null }),
  });
  if ("error" in outcome) return errorResponse(outcome);

  const altered = outcome.filter(({ error }) => error === "NONE");
  if (altered.length > 0) {
    const after = Object.fromEntries(altered.map((each) => [nameOf(each), each.startOffset]));
    caller.guard.auditChanges(caller, [{ what: "offsets", name: groupId, before: null, after }]);
  }

  const results = new Map(outcome.map((result) => [nameOf(result), result]));
  const responses = topics.map((topic) => ({
    ...topic,
    partitions: topic.partitions.map((each) => ({
      partitionIndex: each.partition,
      ...errorFields(each.rejection ?? results.get(nameOf(each))!),
    })),
  }));
  return { throttleTimeMs: 0, errorCode: 0, responses };
}

function checkTopic(
  broker: Broker,
  requested: Request["topics"][number],
  caller: RequestContext,
): CheckedTopic {
  const { topicName } = requested;
  const isAllowed = isAuthorized(caller, "READ", "TOPIC", topicName);
  const topic = isAllowed ? broker.image().topics.byName(topicName) : undefined;
  const topicId = topic?.id ?? ZERO_UUID;
  const partitions = requested.partitions.map(({ partitionIndex: partition, startOffset }) => {
    let rejection: ApiError | undefined;
    if (!isAllowed) rejection = authorizationErrors.TOPIC;
    else if (!topic?.partitions.has(partition)) rejection = unknownPartition;
    else if (startOffset < UNSET)
      rejection = { error: "INVALID_REQUEST", message: "The start offset cannot be less than -1." };
    return { topicId, topicName, partition, startOffset, rejection };
  });
  return { topicName, topicId, partitions };
}

function nameOf({ topicName, partition }: OperationPartition): string {
  return `${topicName}-${partition}`;
}

function errorResponse(error: ApiError): Response {
  return { throttleTimeMs: 0, ...errorFields(error), responses: [] };
}
