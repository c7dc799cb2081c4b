import { silentLogger, type Disk } from "@naru/runtime";
import { segmentsIn } from "../../log/segment-files.ts";
import { newSegment, readSegment } from "../metadata-log/metadata-segments.ts";
import { parseSnapshotName } from "../metadata-log/snapshot-file.ts";
import { readStoredMetadata } from "../metadata-log/stored-metadata.ts";
import { CLEAN_SHUTDOWN, type CleanShutdown } from "./clean-shutdown.ts";
import { DataFolderError, RESTORE_SINGLE_NODE_ADVICE } from "./data-directory-error.ts";
import { METADATA_DIRECTORY, partitionDirectoriesIn } from "./partition-directories.ts";

/** Throws if the metadata log is shorter than the clean shutdown recorded. */
export async function checkMetadataEnd(
  disk: Disk,
  path: string,
  { metadataEndOffset: expected }: CleanShutdown,
): Promise<void> {
  const directory = `${path}/${METADATA_DIRECTORY}`;
  if (expected === undefined) return;

  // A snapshot may contain the records that the segments lack.
  const { end } = await readStoredMetadata(disk, directory, silentLogger, { isReadOnly: true });
  if (end.offset >= expected) return;

  throw new DataFolderError(
    "DAMAGED",
    `${directory}: the metadata log ends at offset ${end.offset}, but ended at offset ${expected} at the last clean shutdown. ` +
      `No data was changed. If you restored a snapshot or a backup here, ${CLEAN_SHUTDOWN} may be left over from the previous data, ` +
      "because 'rm -rf *' keeps hidden files. In that case, repeat the restore into an empty directory. " +
      `${RESTORE_SINGLE_NODE_ADVICE} To start without the later changes to topics, configurations, ` +
      `users and ACLs, copy the data directory, and then delete ${path}/${CLEAN_SHUTDOWN}. ` +
      "Earlier retention settings then apply, and can delete records.",
  );
}

/** Retention never removes the last segment, so even a snapshot does not explain an empty log. */
export function checkMetadataExists(disk: Disk, path: string): void {
  const directory = `${path}/${METADATA_DIRECTORY}`;
  if (disk.stat(directory) === undefined) return;
  if (segmentsIn(disk, directory).some(({ baseOffset, bytes }) => baseOffset > 0 || bytes > 0))
    return;

  const affected = partitionDirectoriesIn(disk, path)
    .filter(({ kind }) => kind === "log")
    .map(({ name }) => name);
  if (affected.length === 0) return;

  const snapshots = disk.list(directory).flatMap(({ name }) => parseSnapshotName(name) ?? []);
  const snapshotEnd = snapshots.at(-1)?.endOffset ?? 0;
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
      `No data was changed. ${RESTORE_SINGLE_NODE_ADVICE}${fallback}`,
  );
}

/** Returns the end offset of the last segment, without the cost of replaying its records. */
export function metadataSegmentsEnd(disk: Disk, path: string): number | undefined {
  const directory = `${path}/${METADATA_DIRECTORY}`;
  if (disk.stat(directory) === undefined) return undefined;

  const segment = segmentsIn(disk, directory).at(-1);
  if (segment === undefined) return 0;

  const file = disk.open(segment.path, { mode: "existing" });
  try {
    const options = { file, segment, isLast: true, isReadOnly: true, logger: silentLogger };
    const start = { offset: segment.baseOffset, epoch: 0, timestampMs: 0 };
    return readSegment(options, start, () => {}).offset;
  } finally {
    file.close();
  }
}
