/**
 * Handles segments that another program removes while they are open. Writes and syncs of such a
 * file still succeed, and its descriptor is the last copy. The broker stops, and writes the file
 * back before it closes the descriptor.
 *
 * Not restored: a file that was replaced, and a removed directory, which is never recreated.
 */
import { messageOf, type Disk, type DiskFile, type Logger } from "@naru/runtime";
import { parentOf } from "./file-names.ts";
import type { LogCore } from "./log-core.ts";

const CHUNK_BYTES = 1_048_576;

/** Writes back the removed segments of a log that accepts no more appends. */
export async function restoreRemovedSegments({ segments, parts }: LogCore): Promise<void> {
  for (const segment of segments.all) {
    const file = segment.fileIfOpen;
    if (file !== undefined) await restoreIfRemoved(parts.runtime.disk, file, parts.logger);
  }
}

/** Writes an open file back if it was removed, and logs the outcome. Never rejects. */
export async function restoreIfRemoved(disk: Disk, file: DiskFile, logger: Logger): Promise<void> {
  if (!isKnownMissing(disk, file.path)) return;

  const prefix = `${file.path} was removed while it was in use`;
  try {
    await writeBack(disk, file);
    logger.error(
      `${prefix}, and was restored from the open file. Exclude the data directory from cleanup jobs.`,
    );
  } catch (error) {
    logger.error(`${prefix}, and could not be restored: ${messageOf(error)}`);
  }
}

function isKnownMissing(disk: Disk, path: string): boolean {
  try {
    return disk.stat(path) === undefined;
  } catch {
    // The files of a failed disk must still be closed.
    return false;
  }
}

/** Uses no temporary name, so that an interrupted copy keeps the records that it has reached. */
async function writeBack(disk: Disk, source: DiskFile): Promise<void> {
  const chunk = new Uint8Array(CHUNK_BYTES);
  const target = disk.open(source.path, { mode: "new" });
  try {
    // The copy is synchronous, so that the segment cache cannot close the source.
    for (let position = 0; position < source.bytes; position += CHUNK_BYTES) {
      target.append([chunk.subarray(0, source.readAt(chunk, position))]);
    }
    await target.sync();
  } finally {
    target.close();
  }

  await disk.syncFolder(parentOf(source.path));
}
