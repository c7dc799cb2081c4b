import type { Disk } from "@naru/runtime";
import { tryWriteUnlessDiskFull } from "./disk-full.ts";
import { LOG_SUFFIX, offsetFileName, parseOffsetFileName } from "./file-names.ts";
import { journaledEndOffset } from "./journal/replay-journal.ts";
import { LogStartMarker } from "./log-start-marker.ts";
import { readEndOffset } from "./segment-files.ts";

/**
 * Deletes a closed log's segments before `baseOffset`, or all records if `baseOffset` is undefined.
 * Returns the new log start offset. Offsets are never reused. Only empty files are created, so that
 * this works on a full disk.
 */
export async function trimStoppedLog(
  disk: Disk,
  directory: string,
  baseOffset: number | undefined,
): Promise<number> {
  const startOffset = baseOffset ?? (await startEmptySegment(disk, directory));
  const marker = new LogStartMarker(disk, directory);
  const isMarked = await tryWriteUnlessDiskFull(() => marker.raise(startOffset));

  // Delete the snapshots first, since they may list transactions that ended in the deleted
  // segments.
  const old = disk
    .list(directory)
    .map(({ name }) => name)
    .filter((name) => (parseOffsetFileName(name)?.offset ?? Infinity) < startOffset);
  const isLog = (name: string): boolean => name.endsWith(LOG_SUFFIX);
  for (const names of [old.filter((name) => !isLog(name)), old.filter(isLog)]) {
    for (const name of names) await disk.unlink(`${directory}/${name}`);
    await disk.syncFolder(directory);
  }

  if (!isMarked) await marker.raise(startOffset);
  return startOffset;
}

async function startEmptySegment(disk: Disk, directory: string): Promise<number> {
  const endOffset = Math.max(
    await readEndOffset(disk, directory),
    await journaledEndOffset(disk, directory),
  );

  disk.open(`${directory}/${offsetFileName(endOffset, LOG_SUFFIX)}`, { mode: "any" }).close();
  await disk.syncFolder(directory);
  return endOffset;
}
