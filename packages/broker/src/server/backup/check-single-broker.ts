import { silentLogger, type Disk } from "@naru/runtime";
import type { MetadataImage } from "../../metadata/metadata-image.ts";
import { DataFolderError } from "../data-directory/data-directory-error.ts";
import { readKnownControllers } from "../data-directory/known-controllers.ts";
import { META_PROPERTIES, readMetaProperties } from "../data-directory/meta-properties.ts";
import { METADATA_DIRECTORY } from "../data-directory/partition-directories.ts";
import { readQuorumState } from "../metadata-log/quorum-state.ts";
import { readStoredMetadata } from "../metadata-log/stored-metadata.ts";

/** Throws unless a node has used the directory, or if the node follows other controllers. */
export function checkStandaloneDirectory(disk: Disk, path: string): void {
  if (readKnownControllers(disk, path).length > 0) throw clusterNodeError(path);

  for (const name of [META_PROPERTIES, METADATA_DIRECTORY]) {
    if (disk.stat(`${path}/${name}`) !== undefined) continue;
    const message = `${path} is not the data directory of a single broker: ${name} is missing. Check --data-dir.`;
    throw new DataFolderError("NOT_A_DATA_FOLDER", message);
  }
}

/** Throws if the metadata of a stopped node names another broker or controller. */
export async function checkStoppedSingleBroker(disk: Disk, path: string): Promise<void> {
  const directory = `${path}/${METADATA_DIRECTORY}`;
  const { image, quorum } = await readStoredMetadata(disk, directory, silentLogger, {
    isReadOnly: true,
  });
  const { nodeId } = readMetaProperties(disk, path);

  const voterIds =
    quorum.voters?.map(({ voterId }) => voterId) ?? readQuorumState(disk, directory)?.voterIds;
  if (hasOtherBrokers(image, nodeId) || voterIds?.some((id) => id !== nodeId) === true)
    throw clusterNodeError(path);
}

export function hasOtherBrokers({ brokers }: MetadataImage, nodeId: number): boolean {
  return [...brokers.values()].some(({ id }) => id !== nodeId);
}

export function clusterNodeError(path: string): DataFolderError {
  return new DataFolderError(
    "WRONG_OWNER",
    `${path} belongs to a node of a cluster, and 'naru backup' supports only a single broker. ` +
      'See "Backup and restore" in docs/operating/quorum-recovery.md.',
  );
}
