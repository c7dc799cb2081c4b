// FetchSnapshot, api key 59, versions 0-1. Used by brokers that are behind the metadata log start.
import { codeOf, type ErrorName } from "@naru/protocol";
import {
  decodeFetchSnapshotRequest,
  encodeFetchSnapshotResponse,
  type FetchSnapshotRequest,
  type FetchSnapshotResponseDraft,
} from "@naru/protocol/messages/fetch-snapshot";
import { onCluster } from "../../security/required-acls.ts";
import type { Api } from "../api.ts";
import type { ApiController } from "./api-controller.ts";

const BYTES_MAX = 8_388_608;

export function fetchSnapshotApi(
  controller: ApiController,
): Api<FetchSnapshotRequest, FetchSnapshotResponseDraft> {
  return {
    key: 59,
    name: "FetchSnapshot",
    minVersion: 0,
    maxVersion: 1,
    requiredAcls: [onCluster("CLUSTER_ACTION")],
    decode: decodeFetchSnapshotRequest,
    handle: (request) => handleFetchSnapshot(request, controller),
    encode: encodeFetchSnapshotResponse,
    errorResponse: (_request, error) => errorResponse(error),
  };
}

function errorResponse(error: ErrorName): FetchSnapshotResponseDraft {
  return { throttleTimeMs: 0, errorCode: codeOf(error), topics: [] };
}

function handleFetchSnapshot(
  request: FetchSnapshotRequest,
  { clusterId, metadataLog, nodeId }: ApiController,
): FetchSnapshotResponseDraft {
  if (request.clusterId !== null && request.clusterId !== clusterId) {
    return errorResponse("INCONSISTENT_CLUSTER_ID");
  }
  const requestedTopic = request.topics[0];
  const requested = requestedTopic?.partitions[0];
  if (requestedTopic === undefined || requested === undefined)
    return errorResponse("INVALID_REQUEST");

  const { snapshotId, position } = requested;
  const part = metadataLog.readSnapshot(snapshotId, position, BYTES_MAX);
  const partition = {
    index: 0,
    errorCode: codeOf(part === undefined ? "SNAPSHOT_NOT_FOUND" : "NONE"),
    snapshotId,
    currentLeader: { leaderId: nodeId, leaderEpoch: metadataLog.epoch },
    size: part?.sizeBytes ?? 0,
    position,
    unalignedRecords: part?.bytes ?? new Uint8Array(),
  };

  return {
    throttleTimeMs: 0,
    errorCode: 0,
    topics: [{ name: requestedTopic.name, partitions: [partition] }],
  };
}
