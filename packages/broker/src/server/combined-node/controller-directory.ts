/**
 * The data directory of a combined node, as in Apache Kafka's combined mode:
 *
 *   meta.properties         one node ID and one directory ID for both processes
 *   __cluster_metadata-0/   the controller's Raft log, which Naru changes only before it starts
 *   __cluster_metadata-1/   the broker's copy of the committed metadata, which Kafka ignores
 */
import { randomUuid } from "@naru/protocol";
import type { Disk } from "@naru/runtime";
import { segmentsIn } from "../../log/segment-files.ts";
import { featuresOfNewControllers } from "../../metadata/feature-levels.ts";
import { readBootstrapRecords } from "../data-folder/bootstrap-checkpoint.ts";
import { DataFolderError } from "../data-folder/data-folder-error.ts";
import { readMeta } from "../data-folder/data-folder.ts";
import { bootstrapRecords, formatFolder } from "../data-folder/format-folder.ts";
import { readKnownControllers } from "../data-folder/known-controllers.ts";
import type { MetaProperties } from "../data-folder/meta-properties.ts";
import { METADATA_FOLDER, partitionFoldersIn } from "../data-folder/partition-folders.ts";
import { handOverQuorum, writeIdentity } from "../metadata-log/controller-folder.ts";
import { readQuorumState } from "../metadata-log/quorum-state.ts";
import { parseSnapshotName } from "../metadata-log/snapshot-file.ts";
import { readStoredMetadata } from "../metadata-log/stored-metadata.ts";
import type { NodeContext } from "./node-context.ts";

/** The identity with which a controller starts. */
export interface ControllerIdentity {
  readonly clusterId: string;
  readonly directoryId: string;
  /** Whether its voters come from `controller.quorum.voters` instead of its log. */
  readonly isStatic: boolean;
}

export interface DirectoryState {
  readonly meta: MetaProperties | undefined;
  /** A directory that was formatted but never used counts as empty. */
  readonly isEmpty: boolean;
  readonly hasBrokerData: boolean;
}

/** Inspects the locked data directory. Throws if it has a broker's data but no controller's log. */
export function readDirectoryState(context: NodeContext): DirectoryState {
  const { runtime, path, settings } = context;
  const { disk } = runtime;
  const meta = readMeta({ ...context, nodeId: settings.config.nodeId });
  const hasBrokerData =
    partitionFoldersIn(disk, path).length > 0 || readKnownControllers(disk, path).length > 0;
  if (hasBrokerData) checkMetadataLog(disk, path);
  const folder = `${path}/${METADATA_FOLDER}`;
  const hasRun = hasRecords(disk, folder) || readQuorumState(disk, folder) !== undefined;
  return { meta, isEmpty: meta === undefined || !hasRun, hasBrokerData };
}

/** Throws if the controller's log is missing, because it would still vote as if it had the log. */
export function checkMetadataLog(disk: Disk, path: string): void {
  if (hasRecords(disk, `${path}/${METADATA_FOLDER}`)) return;
  throw new DataFolderError(
    "DAMAGED",
    `${path}/${METADATA_FOLDER} is missing or empty, so this node cannot vote safely. Move the ` +
      "data directory away and start with an empty one. The node then copies the metadata and " +
      "its replicas from the other nodes.",
  );
}

function hasRecords(disk: Disk, folder: string): boolean {
  if (disk.stat(folder) === undefined) return false;
  return (
    segmentsIn(disk, folder).some(({ bytes }) => bytes > 0) ||
    disk.list(folder).some(({ name }) => (parseSnapshotName(name)?.endOffset ?? 0) > 0)
  );
}

/** Formats the directory as the only voter of a new cluster. */
export async function formatAsFirstVoter(
  { runtime, path, settings, endpoint }: NodeContext,
  formatted: MetaProperties | undefined,
): Promise<ControllerIdentity> {
  const { nodeId, naruClusterId } = settings.config;
  const clusterId = formatted?.clusterId ?? naruClusterId ?? randomUuid(runtime.random);
  const directoryId = randomUuid(runtime.random);
  // The features and users that kafka-storage.sh has stored are kept, but not its voters.
  const records =
    formatted === undefined
      ? bootstrapRecords(featuresOfNewControllers)
      : readBootstrapRecords(runtime.disk, path);
  const identity = { clusterId, nodeId, directoryId };
  await formatFolder(runtime, { ...identity, path, voterEndpoint: endpoint, records });
  return { clusterId, directoryId, isStatic: false };
}

/** Formats the directory with a new directory ID and no voters, so that it cannot vote yet. */
export async function formatAsObserver(
  { runtime, path, settings }: NodeContext,
  cluster: Omit<ControllerIdentity, "directoryId">,
): Promise<ControllerIdentity> {
  const folder = `${path}/${METADATA_FOLDER}`;
  if (runtime.disk.stat(folder) !== undefined) await runtime.disk.removeFolder(folder);
  const identity = { ...cluster, directoryId: randomUuid(runtime.random) };
  await writeIdentity(runtime, path, { ...identity, nodeId: settings.config.nodeId });
  return identity;
}

/** Returns the identity in a used directory. A single static voter becomes a dynamic one. */
export async function prepareUsedDirectory(
  context: NodeContext,
  meta: MetaProperties,
): Promise<ControllerIdentity> {
  const { runtime, logger, path, endpoint } = context;
  const { clusterId, nodeId, directoryId = randomUuid(runtime.random) } = meta;
  if (meta.directoryId === undefined) await writeIdentity(runtime, path, { ...meta, directoryId });
  const identity = { clusterId, directoryId, isStatic: false };
  const folder = `${path}/${METADATA_FOLDER}`;
  const state = readQuorumState(runtime.disk, folder);
  // Only the quorum state of kraft.version 0 lists voters.
  const staticIds = state?.voterIds ?? [];
  if (state !== undefined && staticIds.length === 0) return identity;
  const { quorum } = await readStoredMetadata(runtime.disk, folder, logger, { isReadOnly: true });
  if (quorum.voters !== undefined) return identity;
  if (staticIds.join() !== String(nodeId)) return { ...identity, isStatic: true };
  const voter = { voterId: nodeId, voterDirectoryId: directoryId, endpoints: [endpoint] };
  await handOverQuorum(runtime, path, voter);
  logger.warn("Upgraded the single static voter to kraft.version 1, so that others can join it.");
  return identity;
}
