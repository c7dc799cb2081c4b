/**
 * Cleans up a partition directory after Kafka or Naru stopped in the middle of an operation. These
 * steps run before the log is loaded:
 *
 * 1. Delete `.deleted` and `.cleaned` files. Also delete `.swap` files at or after the offset of
 *    the first `.cleaned` file, because their compaction did not complete.
 * 2. For each remaining `.swap` log, delete the segments whose base offsets it covers.
 * 3. Remove the `.swap` suffixes.
 * 4. Delete indexes that have no log. Stray snapshots are deleted later, once the log is loaded.
 *
 * Every step can be repeated safely after a crash.
 */
import { batchBaseOffset, batchLastOffset } from "@naru/protocol";
import type { Disk, DiskEntry } from "@naru/runtime";

import {
  CLEANED_SUFFIX,
  DELETED_SUFFIX,
  LOG_SUFFIX,
  SEGMENT_SUFFIXES,
  SWAP_SUFFIX,
  offsetFileName,
  parseOffsetFileName,
} from "./file-names.ts";
import { isLogStartMarker } from "./log-start-marker.ts";
import { walkHeaders } from "./segment-scan.ts";

/** Cleans up the directory. Returns the names of the deleted and renamed files. */
export async function cleanUpLeftovers(
  disk: Disk,
  directory: string,
  entries: readonly DiskEntry[] = disk.list(directory),
): Promise<string[]> {
  const changedFiles: string[] = [];
  const currentNames = (): string[] =>
    fileNames(changedFiles.length > 0 ? disk.list(directory) : entries);
  const remove = async (name: string): Promise<void> => {
    changedFiles.push(name);
    await disk.unlink(`${directory}/${name}`);
  };
  for (const name of unfinishedFiles(currentNames())) await remove(name);

  const swaps = currentNames().filter((name) => name.endsWith(SWAP_SUFFIX));
  for (const name of replacedFiles(disk, directory, swaps)) await remove(name);
  for (const name of swaps) {
    changedFiles.push(name);
    await disk.renameWhenFree(
      `${directory}/${name}`,
      `${directory}/${name.slice(0, -SWAP_SUFFIX.length)}`,
    );
  }
  for (const name of orphans(currentNames())) await remove(name);
  if (changedFiles.length > 0) await disk.syncFolder(directory);
  return changedFiles;
}

function fileNames(entries: readonly DiskEntry[]): string[] {
  return entries.filter(({ kind }) => kind === "file").map(({ name }) => name);
}

function unfinishedFiles(all: readonly string[]): string[] {
  const firstCleaned = Math.min(
    ...all.filter((name) => name.endsWith(CLEANED_SUFFIX)).map(offsetOf),
  );
  return all.filter(
    (name) =>
      (name.endsWith(DELETED_SUFFIX) && !isLogStartMarker(name)) ||
      name.endsWith(CLEANED_SUFFIX) ||
      (name.endsWith(SWAP_SUFFIX) && offsetOf(name) >= firstCleaned),
  );
}

/** Returns the files of the segments that the `.swap` logs replace. */
function replacedFiles(disk: Disk, directory: string, swaps: readonly string[]): string[] {
  const removed: string[] = [];
  for (const swap of swaps.filter((name) => name.endsWith(LOG_SUFFIX + SWAP_SUFFIX))) {
    const path = `${directory}/${swap}`;
    const file = disk.open(path, { mode: "existing" });
    const base = offsetOf(swap);
    // An empty `.swap` log still replaces the segment with the same base offset.
    let lastOffset = base;

    walkHeaders(file, { from: 0, to: file.bytes }, (bytes, position) => {
      lastOffset = Math.max(
        lastOffset,
        batchBaseOffset(bytes, position),
        batchLastOffset(bytes, position),
      );
      return false;
    });
    file.close();

    for (const name of fileNames(disk.list(directory))) {
      const parsed = parseOffsetFileName(name);
      if (parsed === undefined || !isSegmentFile(name)) continue;
      if (parsed.offset >= base && parsed.offset <= lastOffset && !removed.includes(name))
        removed.push(name);
    }
  }

  return removed;
}

function orphans(all: readonly string[]): string[] {
  const logs = new Set(all.filter((name) => name.endsWith(LOG_SUFFIX)).map(offsetOf));
  return all.filter((name) => isSegmentFile(name) && !logs.has(offsetOf(name)));
}

function isSegmentFile(name: string): boolean {
  const offset = offsetOf(name);
  return SEGMENT_SUFFIXES.some((suffix) => name === offsetFileName(offset, suffix));
}

function offsetOf(name: string): number {
  return parseOffsetFileName(name)?.offset ?? Number.NaN;
}
