import { silentLogger, type Disk, type Network } from "@naru/runtime";
import {
  METADATA_VERSION,
  METADATA_VERSION_MAX,
  METADATA_VERSION_MIN,
  servedFeatures,
} from "../../metadata/feature-levels.ts";
import type { MetadataImage } from "../../metadata/metadata-image.ts";
import { DataFolderError } from "../data-folder/data-folder-error.ts";
import { probePort } from "../probe-port.ts";
import { METADATA_FOLDER } from "../data-folder/partition-folders.ts";
import { readQuorumState } from "../metadata-log/quorum-state.ts";
import { readStoredMetadata } from "../metadata-log/stored-metadata.ts";

/** What stops working when a feature that Naru lacks is switched off. */
const losses: Readonly<Record<string, string>> = {
  "streams.version": "Kafka Streams with group.protocol=streams (KIP-1071)",
};

/** Refuses a cluster that has finalized a feature at a level that Naru does not serve. */
export function checkFeatures(
  finalized: ReadonlyMap<string, number>,
  controller: string | undefined,
): void {
  const lacking = [...finalized]
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([name, level]) => {
      const { min, max } = servedFeatures.get(name) ?? { min: 0, max: 0 };
      const served = Math.min(Math.max(level, min), max);
      return served === level ? [] : [{ name, level, served }];
    });
  if (lacking.length === 0) return;
  const found = lacking.map(({ name, level }) => `${name}=${level}`).join(", ");
  const sentences = [`The cluster has finalized ${found}, which Naru does not support.`];
  const isOld = lacking.every(({ level, served }) => served > level);
  if (lacking.some(({ name }) => name === METADATA_VERSION)) {
    sentences.push(
      `Naru supports ${METADATA_VERSION} ${METADATA_VERSION_MIN} to ${METADATA_VERSION_MAX} (Apache Kafka 4.0 to 4.3).`,
      isOld ? "All nodes must run 4.0 or newer." : "If Kafka cannot downgrade it, upgrade Naru.",
    );
  }
  const lost = lacking.flatMap(({ name }) => losses[name] ?? []).join(" and ");
  if (lost !== "")
    sentences.push(`Disabling this stops ${lost}. Consumer groups are not affected.`);
  const at =
    controller === undefined ? "--bootstrap-server BROKER" : `--bootstrap-controller ${controller}`;
  const flags = lacking.map(({ name, served }) => `--feature ${name}=${served}`).join(" ");
  sentences.push(
    `Change the feature level first: kafka-features.sh ${at} ${isOld ? "upgrade" : "downgrade"} ${flags}`,
  );
  throw new DataFolderError("TOO_NEW", sentences.join(" "));
}

/** Refuses a folder that is the only voter of its quorum. No controller need run for that. */
export async function checkNotOwnController(
  disk: Disk,
  path: string,
  nodeId: number,
): Promise<void> {
  const folder = `${path}/${METADATA_FOLDER}`;
  const state = readQuorumState(disk, folder);
  if (state?.leaderId !== nodeId) return;
  const lock = disk.lock(`${path}/.lock`);
  const { quorum } = await readStoredMetadata(disk, folder, silentLogger).finally(() =>
    lock.release(),
  );
  const voterIds = quorum.voters?.map(({ voterId }) => voterId) ?? state.voterIds ?? [];
  if (voterIds.some((id) => id !== nodeId)) return;
  throw new DataFolderError(
    "WRONG_OWNER",
    `${folder}: found a controller's metadata log, expected a broker's copy. Start without ` +
      `--controllers, or first move the cluster to a quorum: naru quorum start --from ${path}`,
  );
}

/** Refuses the node id of a voter: brokers and controllers share one range of ids. */
export function checkNoVoter(voterIds: readonly number[], nodeId: number): void {
  if (!voterIds.includes(nodeId)) return;
  const leave =
    voterIds.length > 1 ? `, or remove the controller first: naru quorum remove ${nodeId}` : ".";
  throw new DataFolderError(
    "WRONG_OWNER",
    `Node ${nodeId} is a controller of this cluster. Give the broker another id with --node-id${leave}`,
  );
}

/** Refuses a node id under which a broker with another folder serves. */
export async function checkNodeId(
  { brokers }: MetadataImage,
  own: {
    readonly network: Network;
    readonly nodeId: number;
    readonly directoryId: string | undefined;
  },
): Promise<void> {
  const other = brokers.get(own.nodeId);
  const endpoint = other?.endpoints[0];
  if (other === undefined || other.fenced || endpoint === undefined) return;
  if (other.directories.some((id) => id === own.directoryId)) return;
  // A silent one may be dead: the registration then waits for the end of its session.
  if ((await probePort(own.network, endpoint)) !== "accepted") return;
  throw new DataFolderError(
    "WRONG_OWNER",
    `Broker ${own.nodeId} is already running at ${endpoint.host}:${endpoint.port} with a ` +
      "different data directory. Stop that broker, or choose another id with --node-id.",
  );
}
