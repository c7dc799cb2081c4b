import type { BrokerConnection } from "@naru/connection";
import { apis, errorByCode, ONE_UUID, ProtocolError, ZERO_UUID } from "@naru/protocol";
import { fetchCall, type FetchResponse } from "@naru/protocol/messages/fetch";
import { fetchSnapshotCall } from "@naru/protocol/messages/fetch-snapshot";
import { CLUSTER_METADATA_TOPIC } from "../../controller/create-topics.ts";
import type { SnapshotId } from "../metadata-log/snapshot-file.ts";

const metadataFetchCall = { ...fetchCall, api: { ...apis.Fetch, minVersion: 17 } };
/** The fetch wait and size that Kafka uses for quorum observers. */
const WAIT_MS = 500;
const BYTES_MAX = 8_388_608;

/** The broker that fetches the metadata log. */
export interface Observer {
  readonly clusterId: string;
  readonly replicaId: number;
  readonly directoryId: string | undefined;
  readonly currentLeaderEpoch: number;
  readonly highWatermark: number;
  readonly timeoutMs: number;
}

/** Fetches the metadata log from the batch that contains `fetchOffset`. */
export function fetchMetadata(
  connection: BrokerConnection,
  { clusterId, replicaId, directoryId, currentLeaderEpoch, highWatermark, timeoutMs }: Observer,
  position: { readonly fetchOffset: number; readonly lastFetchedEpoch: number },
): Promise<FetchResponse> {
  const partition = {
    ...position,
    partition: 0,
    currentLeaderEpoch,
    logStartOffset: -1,
    partitionMaxBytes: 0,
    replicaDirectoryId: directoryId ?? ZERO_UUID,
    highWatermark,
  };
  const request = {
    clusterId,
    // Without its directory id the leader would list this broker as a second observer.
    replicaState: { replicaId: directoryId === undefined ? -1 : replicaId, replicaEpoch: -1 },
    maxWaitMs: WAIT_MS,
    minBytes: 0,
    maxBytes: BYTES_MAX,
    sessionEpoch: -1,
    topics: [{ topicId: ONE_UUID, partitions: [partition] }],
  };

  return connection.request(metadataFetchCall, request, { timeoutMs: WAIT_MS + timeoutMs });
}

/** Downloads a whole snapshot. */
export async function fetchSnapshot(
  connection: BrokerConnection,
  { clusterId, replicaId, currentLeaderEpoch }: Observer,
  snapshotId: SnapshotId,
): Promise<Uint8Array> {
  const parts: Uint8Array[] = [];
  for (let position = 0, size = 1; position < size;) {
    const partitions = [{ partition: 0, currentLeaderEpoch, snapshotId, position }];
    const response = await connection.request(fetchSnapshotCall, {
      clusterId,
      replicaId,
      maxBytes: BYTES_MAX,
      topics: [{ name: CLUSTER_METADATA_TOPIC, partitions }],
    });
    const part = response.topics[0]?.partitions[0];
    if (part === undefined || part.errorCode !== 0) throw fetchError(part?.errorCode ?? -1);

    // Copied, because the response buffer is reused.
    parts.push(new Uint8Array(part.unalignedRecords));
    position += part.unalignedRecords.length;
    size = part.size;
    if (part.unalignedRecords.length === 0) break;
  }
  return Buffer.concat(parts);
}

/** Resolves to whether a controller rejects a cluster ID. Works in a quorum without a leader. */
export async function rejectsClusterId(
  connection: BrokerConnection,
  clusterId: string,
): Promise<boolean> {
  const request = { clusterId, maxWaitMs: 0, minBytes: 0, topics: [] };
  const { errorCode } = await connection.request(metadataFetchCall, request);
  return errorByCode(errorCode) === "INCONSISTENT_CLUSTER_ID";
}

/** Creates the error for a rejected Fetch or FetchSnapshot request. */
export function fetchError(errorCode: number): ProtocolError {
  const error = errorByCode(errorCode);
  return new ProtocolError(error, `The controller rejected a metadata fetch with ${error}.`);
}
