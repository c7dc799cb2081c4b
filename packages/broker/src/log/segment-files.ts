import type { Disk, DiskEntry } from "@naru/runtime";
import { LOG_SUFFIX, offsetFileName, parseOffsetFileName } from "./file-names.ts";

/** The `.log` file of a segment. */
export interface SegmentFile extends DiskEntry {
  readonly path: string;
  readonly baseOffset: number;
}

/** Returns the segment files in the directory of a log, oldest first. */
export function segmentsIn(disk: Disk, folder: string): SegmentFile[] {
  return disk.list(folder).flatMap((entry) => {
    const baseOffset = parseOffsetFileName(entry.name)?.offset ?? -1;
    const isSegment =
      entry.kind === "file" && entry.name === offsetFileName(baseOffset, LOG_SUFFIX);
    return isSegment ? { ...entry, path: `${folder}/${entry.name}`, baseOffset } : [];
  });
}
