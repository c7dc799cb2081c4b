// Fetch on a controller's listener, api key 1, versions 12-18: brokers read the metadata log.
//   v12  last fetched epoch, diverging epoch, snapshot id (KIP-595, KIP-630)
//   v13  topic ids; v15 replica state; v16 node endpoints; v18 the follower's high watermark
import { codeOf, ONE_UUID, type ErrorName } from "@naru/protocol";
import {
  decodeFetchRequest,
  encodeFetchResponse,
  type FetchRequest,
  type FetchRequestFetchPartition as RequestedPartition,
  type FetchResponseDraft,
  type FetchResponsePartitionDataDraft as PartitionResponse,
} from "@naru/protocol/messages/fetch";
import { CLUSTER_METADATA_TOPIC } from "../../controller/create-topics.ts";
import { DeferredResponse } from "../../network/deferred-response.ts";
import { onCluster } from "../../security/required-acls.ts";
import type { Api, EventualResponse, RequestContext } from "../api.ts";
import type { ApiController } from "./api-controller.ts";

/** Upper bound on a request's `maxWaitMs`, as in Kafka's controllers. */
const WAIT_MS_MAX = 500;
const MAX_BYTES = 8_388_608;

export function fetchMetadataApi(controller: ApiController): Api<FetchRequest, FetchResponseDraft> {
  let hasWarned = false;
  const rejectOtherCluster = (): FetchResponseDraft => {
    if (!hasWarned) {
      controller.logger.warn(
        `A broker of another cluster was rejected; this is cluster ${controller.clusterId}. If this controller has ` +
          "lost its directory, stop it and restore it into an empty one with --restore-from.",
      );
    }
    hasWarned = true;
    return errorResponse("INCONSISTENT_CLUSTER_ID");
  };

  return {
    key: 1,
    name: "Fetch",
    minVersion: 12,
    maxVersion: 18,
    requiredAcls: [onCluster("CLUSTER_ACTION")],
    decode: decodeFetchRequest,
    handle: (request, context) =>
      (request.clusterId ?? controller.clusterId) === controller.clusterId
        ? handleFetch(request, context, controller)
        : rejectOtherCluster(),
    encode: encodeFetchResponse,
    errorResponse: (_request, error) => errorResponse(error),
  };
}

function errorResponse(error: ErrorName): FetchResponseDraft {
  return { throttleTimeMs: 0, errorCode: codeOf(error), responses: [] };
}

function handleFetch(
  request: FetchRequest,
  context: RequestContext,
  controller: ApiController,
): EventualResponse<FetchResponseDraft> {
  const { metadataLog, clock } = controller;
  const requested = request.topics[0]?.partitions[0];
  if (requested === undefined) return errorResponse("INVALID_REQUEST");

  const respond = (): FetchResponseDraft => responseOf(controller, context, requested);
  // As in Kafka's controllers, a fetch at the log end waits regardless of `minBytes`.
  const mustWait =
    requested.fetchOffset === metadataLog.endOffset &&
    requested.currentLeaderEpoch === metadataLog.epoch;
  if (!mustWait || request.maxWaitMs <= 0) return respond();

  const deferredResponse = new DeferredResponse<FetchResponseDraft>();
  const completeFetch = (): void => {
    timer.cancel();
    unsubscribe();
    deferredResponse.resolve(respond());
  };
  const timer = clock.schedule(Math.min(request.maxWaitMs, WAIT_MS_MAX), completeFetch);
  const unsubscribe = metadataLog.onNextAppend(completeFetch);
  context.onClosed(completeFetch);

  return deferredResponse;
}

function responseOf(
  { metadataLog, nodeId, endpoint }: ApiController,
  { apiVersion }: RequestContext,
  requested: RequestedPartition,
): FetchResponseDraft {
  const { epoch, endOffset } = metadataLog;
  const partition: PartitionResponse = {
    partitionIndex: 0,
    errorCode: codeOf(epochError(requested.currentLeaderEpoch, epoch)),
    highWatermark: endOffset,
    logStartOffset: 0,
    currentLeader: { leaderId: nodeId, leaderEpoch: epoch },
    abortedTransactions: null,
    records: [],
  };
  if (partition.errorCode === 0) {
    const from = { offset: requested.fetchOffset, epoch: requested.lastFetchedEpoch };
    const read = metadataLog.read(from, MAX_BYTES);
    if (read.kind === "records") partition.records = read.records;
    else if (read.kind === "snapshot") partition.snapshotId = read.id;
    else partition.divergingEpoch = { epoch: read.epoch, endOffset: read.endOffset };
  }

  const topicRef = apiVersion < 13 ? { topic: CLUSTER_METADATA_TOPIC } : { topicId: ONE_UUID };
  return {
    throttleTimeMs: 0,
    errorCode: 0,
    responses: [{ ...topicRef, partitions: [partition] }],
    ...(apiVersion < 16 ? {} : { nodeEndpoints: [{ nodeId, ...endpoint, rack: null }] }),
  };
}

function epochError(requestedEpoch: number, epoch: number): ErrorName {
  if (requestedEpoch === epoch || requestedEpoch < 0) return "NONE";
  return requestedEpoch < epoch ? "FENCED_LEADER_EPOCH" : "UNKNOWN_LEADER_EPOCH";
}
