/**
 * The data directory of a combined node, as in Apache Kafka's combined mode:
 *
 *   meta.properties         one node ID and one directory ID for both processes
 *   __cluster_metadata-0/   the controller's Raft log, which Naru changes only before it starts
 *   __cluster_metadata-1/   the broker's copy of the committed metadata, which Kafka ignores
 *
 * With `metadata.log.dir`, the controller's log is in that directory, with its own meta.properties
 * and directory ID. The broker's copy stays, so that each volume has the metadata.
 */
import { randomUuid } from "@naru/protocol";
import type { Disk } from "@naru/runtime";
import { segmentsIn } from "../../log/segment-files.ts";
import { featuresOfNewControllers } from "../../metadata/feature-levels.ts";
import { readBootstrapRecords } from "../data-directory/bootstrap-checkpoint.ts";
import { DataFolderError } from "../data-directory/data-directory-error.ts";
import { readMeta } from "../data-directory/data-directory.ts";
import { bootstrapRecords, formatDirectory } from "../data-directory/format-directory.ts";
import { readKnownControllers } from "../data-directory/known-controllers.ts";
import type { MetaProperties } from "../data-directory/meta-properties.ts";
import {
  METADATA_COPY_DIRECTORY,
  METADATA_DIRECTORY,
  partitionDirectoriesIn,
} from "../data-directory/partition-directories.ts";
import { renameToStray } from "../data-directory/rename-to-stray.ts";
import { handOverQuorum, writeIdentity } from "../metadata-log/controller-directory.ts";
import { readQuorumState } from "../metadata-log/quorum-state.ts";
import { findLastVoters } from "../metadata-log/rewrite-voters.ts";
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
  /** The node belongs to a cluster, but its controller has no log and must not use its vote. */
  readonly hasLostLog: boolean;
}

/** Inspects the locked directories. Throws if they belong to different clusters. */
export function readDirectoryState(context: NodeContext): DirectoryState {
  const { runtime, path, metadataPath, settings } = context;
  const { disk } = runtime;
  const [brokerIdentity, controllerIdentity] = [path, metadataPath].map((each) =>
    readMeta({ ...context, path: each, nodeId: settings.config.nodeId }),
  );
  if (
    brokerIdentity &&
    controllerIdentity &&
    brokerIdentity.clusterId !== controllerIdentity.clusterId
  ) {
    throw new DataFolderError(
      "WRONG_OWNER",
      `${path} belongs to cluster ${brokerIdentity.clusterId}, but ${metadataPath} to cluster ` +
        `${controllerIdentity.clusterId}. Check metadata.log.dir. 'naru quorum rebuild' needs it as --metadata-dir.`,
    );
  }

  const directory = `${metadataPath}/${METADATA_DIRECTORY}`;
  const hasLog = hasRecords(disk, directory);
  const hasBrokerData =
    partitionDirectoriesIn(disk, path).length > 0 || readKnownControllers(disk, path).length > 0;
  const hasMetadata = [METADATA_DIRECTORY, METADATA_COPY_DIRECTORY].some((name) =>
    hasRecords(disk, `${path}/${name}`),
  );

  return {
    meta: controllerIdentity ?? brokerIdentity,
    isEmpty: !hasLog && readQuorumState(disk, directory) === undefined,
    hasBrokerData,
    hasLostLog: !hasLog && (hasBrokerData || hasMetadata),
  };
}

/** Throws if the controller's log is missing, because it would still vote as if it had the log. */
export function checkMetadataLog(disk: Disk, metadataPath: string): void {
  if (hasRecords(disk, `${metadataPath}/${METADATA_DIRECTORY}`)) return;
  throw new DataFolderError(
    "DAMAGED",
    `${metadataPath}/${METADATA_DIRECTORY} is missing or empty, so this node cannot vote safely. ` +
      "Start the node again. It then copies the log from the other voters.",
  );
}

/** Returns whether the directory is that of a single node, which has never had other voters. */
export function hasOnlyRunAlone({ runtime, settings, path, metadataPath }: NodeContext): boolean {
  const { disk } = runtime;
  if (disk.stat(`${path}/${METADATA_COPY_DIRECTORY}`) !== undefined) return false;

  const voters = findLastVoters(disk, `${metadataPath}/${METADATA_DIRECTORY}`)?.voters ?? [];
  return voters.length === 1 && voters[0]!.voterId === settings.config.nodeId;
}

/**
 * Sets aside the log that a controller used before `metadata.log.dir`, because Kafka rejects it.
 */
export async function retirePreviousLog(context: NodeContext): Promise<void> {
  const { runtime, logger, path, metadataPath } = context;
  const previous = `${path}/${METADATA_DIRECTORY}`;
  if (path === metadataPath || runtime.disk.stat(previous) === undefined) return;

  const stray = await renameToStray(runtime, previous);
  logger.warn(`The controller now uses ${metadataPath}. Renamed its previous log to ${stray}.`);
}

function hasRecords(disk: Disk, directory: string): boolean {
  if (disk.stat(directory) === undefined) return false;
  return (
    segmentsIn(disk, directory).some(({ bytes }) => bytes > 0) ||
    disk.list(directory).some(({ name }) => (parseSnapshotName(name)?.endOffset ?? 0) > 0)
  );
}

/** Formats the directory as the only voter of a new cluster. */
export async function formatAsFirstVoter(
  { runtime, metadataPath: path, settings, endpoint }: NodeContext,
  existingMeta: MetaProperties | undefined,
): Promise<ControllerIdentity> {
  const { nodeId, naruClusterId } = settings.config;
  const clusterId = existingMeta?.clusterId ?? naruClusterId ?? randomUuid(runtime.random);
  const directoryId = randomUuid(runtime.random);
  // The features and users that kafka-storage.sh has stored are kept, but not its voters.
  const records =
    existingMeta === undefined
      ? bootstrapRecords(featuresOfNewControllers)
      : readBootstrapRecords(runtime.disk, path);
  const identity = { clusterId, nodeId, directoryId };
  await formatDirectory(runtime, { ...identity, path, voterEndpoint: endpoint, records });
  return { clusterId, directoryId, isStatic: false };
}

/** Formats the directory with a new directory ID and no voters, so that it cannot vote yet. */
export async function formatAsObserver(
  { runtime, metadataPath: path, settings }: NodeContext,
  cluster: Omit<ControllerIdentity, "directoryId">,
): Promise<ControllerIdentity> {
  const directory = `${path}/${METADATA_DIRECTORY}`;
  if (runtime.disk.stat(directory) !== undefined) await runtime.disk.removeFolder(directory);
  const identity = { ...cluster, directoryId: randomUuid(runtime.random) };
  await writeIdentity(runtime, path, { ...identity, nodeId: settings.config.nodeId });
  return identity;
}

/** Returns the identity in a used directory. A single static voter becomes a dynamic one. */
export async function prepareUsedDirectory(
  context: NodeContext,
  meta: MetaProperties,
): Promise<ControllerIdentity> {
  const { runtime, logger, metadataPath: path, endpoint } = context;
  const { clusterId, nodeId, directoryId = randomUuid(runtime.random) } = meta;
  if (meta.directoryId === undefined) await writeIdentity(runtime, path, { ...meta, directoryId });
  const identity = { clusterId, directoryId, isStatic: false };

  const directory = `${path}/${METADATA_DIRECTORY}`;
  const state = readQuorumState(runtime.disk, directory);
  // Only the quorum state of kraft.version 0 lists voters.
  const staticIds = state?.voterIds ?? [];
  if (state !== undefined && staticIds.length === 0) return identity;

  const { quorum } = await readStoredMetadata(runtime.disk, directory, logger, {
    isReadOnly: true,
  });
  if (quorum.voters !== undefined) return identity;
  if (staticIds.join() !== String(nodeId)) return { ...identity, isStatic: true };

  const voter = { voterId: nodeId, voterDirectoryId: directoryId, endpoints: [endpoint] };
  await handOverQuorum(runtime, path, voter);
  logger.warn("Upgraded the single static voter to kraft.version 1, so that others can join it.");
  return identity;
}
