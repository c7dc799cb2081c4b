import { silentLogger, type Disk, type Network } from "@naru/runtime";
import {
  featuresWithStreams,
  METADATA_VERSION,
  METADATA_VERSION_MAX,
  METADATA_VERSION_MIN,
  metadataVersionName,
  STREAMS_VERSION,
} from "../../metadata/feature-levels.ts";
import type { MetadataImage } from "../../metadata/metadata-image.ts";
import { DataFolderError } from "../data-directory/data-directory-error.ts";
import { probePort } from "../probe-port.ts";
import { METADATA_DIRECTORY } from "../data-directory/partition-directories.ts";
import { readQuorumState } from "../metadata-log/quorum-state.ts";
import { readStoredMetadata } from "../metadata-log/stored-metadata.ts";

/**
 * Rejects a cluster that has finalized a feature level at which no Naru broker can run.
 * `checkStreamsVersion` decides about streams.version 1.
 */
export function checkFeatures(
  finalized: ReadonlyMap<string, number>,
  controller: string | undefined,
): void {
  const unsupported = [...finalized]
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([name, level]) => {
      const { min, max } = featuresWithStreams.get(name) ?? { min: 0, max: 0 };
      const nearest = Math.min(Math.max(level, min), max);
      return nearest === level ? [] : [{ name, level, nearest }];
    });
  if (unsupported.length === 0) return;

  const found = unsupported.map(({ name, level }) => `${name}=${level}`).join(", ");
  const sentences = [`The cluster has finalized ${found}, which Naru does not support.`];

  const isOld = unsupported.every(({ level, nearest }) => nearest > level);
  const flags = unsupported.map(({ name, nearest }) => `--feature ${name}=${nearest}`).join(" ");
  const command = `${featuresTool(controller)} ${isOld ? "upgrade" : "downgrade"} ${flags}`;
  const range =
    `Naru supports ${METADATA_VERSION} ${METADATA_VERSION_MIN} (${metadataVersionName(METADATA_VERSION_MIN)}) ` +
    `to ${METADATA_VERSION_MAX} (${metadataVersionName(METADATA_VERSION_MAX)}).`;
  if (isOld) {
    sentences.push(range, `Upgrade all nodes to Apache Kafka 4.0 or later, and run: ${command}`);
  } else if (unsupported.some(({ name }) => name === METADATA_VERSION)) {
    // Kafka rejects a downgrade across any level that changed the metadata records.
    sentences.push(range, "Upgrade Naru to join this cluster.");
  } else {
    sentences.push(`Upgrade Naru, or lower the level if no application needs it: ${command}`);
  }

  throw new DataFolderError("TOO_NEW", sentences.join(" "));
}

/** Rejects a cluster that has enabled streams groups. */
export function checkStreamsVersion(
  finalized: ReadonlyMap<string, number>,
  controller: string,
): void {
  const level = finalized.get(STREAMS_VERSION) ?? 0;
  if (level === 0) return;
  throw new DataFolderError(
    "TOO_NEW",
    `The cluster has finalized ${STREAMS_VERSION}=${level}, but Naru does not support streams ` +
      "groups (Kafka Streams with group.protocol=streams, KIP-1071). Consumer groups and share " +
      "groups are not affected. If no application uses streams groups, start this broker with " +
      "--set naru.allow.streams.version=true, or disable the feature: " +
      `${featuresTool(controller)} downgrade --feature ${STREAMS_VERSION}=0`,
  );
}

function featuresTool(controller: string | undefined): string {
  return controller === undefined
    ? "kafka-features.sh --bootstrap-server BROKER"
    : `kafka-features.sh --bootstrap-controller ${controller}`;
}

/** Throws if the directory belongs to a quorum's only voter. Needs no running controller. */
export async function checkNotOwnController(
  disk: Disk,
  path: string,
  nodeId: number,
): Promise<void> {
  const directory = `${path}/${METADATA_DIRECTORY}`;
  const state = readQuorumState(disk, directory);
  if (state?.leaderId !== nodeId) return;

  const lock = disk.lock(`${path}/.lock`);
  const { quorum } = await readStoredMetadata(disk, directory, silentLogger).finally(() =>
    lock.release(),
  );
  const voterIds = quorum.voters?.map(({ voterId }) => voterId) ?? state.voterIds ?? [];
  if (voterIds.some((id) => id !== nodeId)) return;

  throw new DataFolderError(
    "WRONG_OWNER",
    `${directory}: found a controller's metadata log, expected a broker's copy. Start without ` +
      `--controllers, or first move the cluster to a quorum: naru quorum start --from ${path}`,
  );
}

/** Throws if the node id belongs to a voter. Brokers and controllers share one id space. */
export function checkNotVoterId(voterIds: readonly number[], nodeId: number): void {
  if (!voterIds.includes(nodeId)) return;
  const alternatives =
    voterIds.length > 1
      ? `, start a combined node with --voters, or remove the controller first: naru quorum remove ${nodeId}`
      : ".";
  throw new DataFolderError(
    "WRONG_OWNER",
    `Node ${nodeId} is a controller of this cluster. Give the broker another id with --node-id${alternatives}`,
  );
}

/** Throws if a running broker with a different data directory already has this node id. */
export async function checkNodeId(
  { brokers }: MetadataImage,
  self: {
    readonly network: Network;
    readonly nodeId: number;
    readonly directoryId: string | undefined;
  },
): Promise<void> {
  const other = brokers.get(self.nodeId);
  const endpoint = other?.endpoints[0];
  if (other === undefined || other.fenced || endpoint === undefined) return;
  if (other.directories.some((id) => id === self.directoryId)) return;
  // An unresponsive broker may be dead. The registration then waits for its session to expire.
  if ((await probePort(self.network, endpoint)) !== "accepted") return;

  throw new DataFolderError(
    "WRONG_OWNER",
    `Broker ${self.nodeId} is already running at ${endpoint.host}:${endpoint.port} with a ` +
      "different data directory. Stop that broker, or choose another id with --node-id.",
  );
}
