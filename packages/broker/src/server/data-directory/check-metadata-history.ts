import { silentLogger, type Disk } from "@naru/runtime";
import { readTopicId } from "../../log/partition-metadata.ts";
import { segmentsIn } from "../../log/segment-files.ts";
import { newSegment } from "../metadata-log/metadata-segments.ts";
import { parseSnapshotName } from "../metadata-log/snapshot-file.ts";
import { readStoredMetadata } from "../metadata-log/stored-metadata.ts";
import { CLEAN_SHUTDOWN } from "./clean-shutdown.ts";
import { DataFolderError, RESTORE_SINGLE_NODE } from "./data-folder-error.ts";
import { METADATA_DIRECTORY, partitionDirectoriesIn } from "./partition-directories.ts";

/** Throws if a node with an embedded controller has partition logs, but lost their metadata. */
export async function checkMetadataHistory(disk: Disk, path: string): Promise<void> {
  const directory = `${path}/${METADATA_DIRECTORY}`;
  if (disk.stat(directory) === undefined) return;

  const snapshots = disk.list(directory).flatMap(({ name }) => parseSnapshotName(name) ?? []);
  const snapshotEnd = snapshots.at(-1)?.endOffset ?? 0;
  const segments = segmentsIn(disk, directory).filter(
    ({ baseOffset, bytes }) => baseOffset > 0 || bytes > 0,
  );
  if (segments.some(({ baseOffset }) => baseOffset >= snapshotEnd)) return;

  const logNames = partitionDirectoriesIn(disk, path)
    .filter(({ kind }) => kind === "log")
    .map(({ name }) => name);
  // Retention never removes the last segment, so even a snapshot does not explain an empty log.
  const affected = segments.length === 0 ? logNames : await logsAfterSnapshot(disk, path, logNames);
  if (affected.length === 0) return;

  const problem =
    snapshotEnd === 0
      ? "is missing or empty"
      : `has no records after its snapshot at offset ${snapshotEnd}`;
  const fallback =
    snapshotEnd === 0
      ? ""
      : " To start from the snapshot and lose any later changes to topics, configurations, users and ACLs, " +
        `create the empty file ${newSegment(directory, snapshotEnd).path}.`;
  throw new DataFolderError(
    "DAMAGED",
    `${directory}: the metadata log ${problem}, but ${affected.length} partition log(s) exist, such as ${affected[0]}. ` +
      `No data was changed. ${RESTORE_SINGLE_NODE}${fallback}`,
  );
}

/** Returns the logs of unknown topics, if the metadata ends with a snapshot. */
async function logsAfterSnapshot(
  disk: Disk,
  path: string,
  logNames: readonly string[],
): Promise<string[]> {
  // After a crash, such a log may be left from an interrupted topic deletion.
  if (disk.stat(`${path}/${CLEAN_SHUTDOWN}`) === undefined) return [];

  const directory = `${path}/${METADATA_DIRECTORY}`;
  const stored = await readStoredMetadata(disk, directory, silentLogger, { isReadOnly: true });
  if (stored.bytesSinceSnapshot > 0) return [];

  return logNames.filter((name) => {
    const topicId = readTopicId(disk, `${path}/${name}`);
    return topicId !== undefined && stored.image.topics.byId(topicId) === undefined;
  });
}
