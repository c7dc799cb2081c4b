import { batchLastOffset } from "@naru/protocol";
import type { Disk } from "@naru/runtime";
import { unlessDiskFull } from "./disk-full.ts";
import { LOG_SUFFIX, offsetFileName, parseOffsetFileName } from "./file-names.ts";
import { journaledEndOffset } from "./journal/replay-journal.ts";
import { LogStartMarker } from "./log-start-marker.ts";
import { segmentsIn } from "./segment-files.ts";
import { walkHeaders } from "./segment-scan.ts";
import { withFile } from "./with-file.ts";

/**
 * Deletes a closed log's segments before `baseOffset`, or all records if `baseOffset` is undefined.
 * Returns the new log start offset. Offsets are never reused. Only empty files are created, so that
 * this works on a full disk.
 */
export async function trimStoppedLog(
  disk: Disk,
  folder: string,
  baseOffset: number | undefined,
): Promise<number> {
  const startOffset = baseOffset ?? (await startEmptySegment(disk, folder));
  const marker = new LogStartMarker(disk, folder);
  const isMarked = await unlessDiskFull(() => marker.raise(startOffset));
  // Delete the snapshots first, since they may list transactions that ended in the deleted
  // segments.
  const old = disk
    .list(folder)
    .map(({ name }) => name)
    .filter((name) => (parseOffsetFileName(name)?.offset ?? Infinity) < startOffset);
  const isLog = (name: string): boolean => name.endsWith(LOG_SUFFIX);
  for (const names of [old.filter((name) => !isLog(name)), old.filter(isLog)]) {
    for (const name of names) await disk.unlink(`${folder}/${name}`);
    await disk.syncFolder(folder);
  }
  if (!isMarked) await marker.raise(startOffset);
  return startOffset;
}

async function startEmptySegment(disk: Disk, folder: string): Promise<number> {
  const active = segmentsIn(disk, folder).at(-1)!;
  let endOffset = Math.max(active.baseOffset, await journaledEndOffset(disk, folder));
  await withFile(disk, active.path, (file) =>
    walkHeaders(file, { from: 0, to: file.bytes }, (bytes, position) => {
      endOffset = Math.max(endOffset, batchLastOffset(bytes, position) + 1);
      return false;
    }),
  );
  disk.open(`${folder}/${offsetFileName(endOffset, LOG_SUFFIX)}`, { mode: "any" }).close();
  await disk.syncFolder(folder);
  return endOffset;
}
