import type { Disk, DiskEntry } from "@naru/runtime";
import { readOffsetCheckpoint } from "../../log/checkpoint-file.ts";
import { LOG_SUFFIX, parseOffsetFileName } from "../../log/file-names.ts";
import { parseMarkerName } from "../../log/journal/journal-marker.ts";
import { checkpointFileNames } from "../offset-checkpoints.ts";
import { CLEAN_SHUTDOWN } from "./clean-shutdown.ts";
import { DataFolderError } from "./data-folder-error.ts";

/** Throws if a cleanly closed log has later files, as after a restore over newer data. */
export function checkSingleHistory(disk: Disk, path: string): void {
  if (disk.stat(`${path}/${CLEAN_SHUTDOWN}`) === undefined) return;

  const recoveryPoints = readOffsets(disk, `${path}/${checkpointFileNames.recoveryPoint}`);
  const highWatermarks = readOffsets(disk, `${path}/${checkpointFileNames.highWatermark}`);

  for (const [name, recoveryPoint] of recoveryPoints) {
    const directory = `${path}/${name}`;
    if (disk.stat(directory)?.kind !== "folder") continue;

    // The recovery point alone is no proof, because an operator may have lowered it.
    const endOffset = Math.max(recoveryPoint, highWatermarks.get(name) ?? Infinity);
    const later = disk.list(directory).find((entry) => isAfterShutdown(entry, endOffset));
    if (later === undefined) continue;

    throw new DataFolderError(
      "DAMAGED",
      `${directory}/${later.name} is not part of the log that the last clean shutdown recorded. ` +
        "This happens when a backup is extracted over newer data. No data was changed. " +
        "Move the data directory aside, and restore the backup into an empty directory. " +
        `If you added the file on purpose, delete ${path}/${CLEAN_SHUTDOWN} and start again.`,
    );
  }
}

function isAfterShutdown({ name, bytes }: DiskEntry, endOffset: number): boolean {
  // A clean shutdown removes the marker. With it, newer records would be replayed into the log.
  if (parseMarkerName(name) !== undefined) return true;
  if (!name.endsWith(LOG_SUFFIX)) return false;

  const baseOffset = parseOffsetFileName(name)?.offset ?? 0;
  // A segment at offset 0 follows no other records.
  if (baseOffset === 0) return false;

  return baseOffset > endOffset || (baseOffset === endOffset && bytes > 0);
}

function readOffsets(disk: Disk, path: string): Map<string, number> {
  const { offsets } = readOffsetCheckpoint(disk, path);
  return new Map(offsets.map(({ topic, partition, offset }) => [`${topic}-${partition}`, offset]));
}
