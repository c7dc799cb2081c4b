import { batchLastOffset } from "@naru/protocol";
import type { Disk, DiskEntry } from "@naru/runtime";
import { LOG_SUFFIX, offsetFileName, parseOffsetFileName } from "./file-names.ts";
import { walkHeaders } from "./segment-scan.ts";
import { withFile } from "./with-file.ts";

/** The `.log` file of a segment. */
export interface SegmentFile extends DiskEntry {
  readonly path: string;
  readonly baseOffset: number;
}

/** Returns the segment files in the directory of a log, oldest first. */
export function segmentsIn(disk: Disk, directory: string): SegmentFile[] {
  return disk.list(directory).flatMap((entry) => {
    const baseOffset = parseOffsetFileName(entry.name)?.offset ?? -1;
    const isSegment =
      entry.kind === "file" && entry.name === offsetFileName(baseOffset, LOG_SUFFIX);
    return isSegment ? { ...entry, path: `${directory}/${entry.name}`, baseOffset } : [];
  });
}

/** Returns whether a log has used no offset. A log that retention has emptied has used some. */
export function wasNeverWritten(disk: Disk, directory: string): boolean {
  return segmentsIn(disk, directory).every(
    ({ baseOffset, bytes }) => baseOffset === 0 && bytes === 0,
  );
}

/** Returns the offset after the last batch in the segments of a closed log. */
export async function readEndOffset(disk: Disk, directory: string): Promise<number> {
  const active = segmentsIn(disk, directory).at(-1);
  if (active === undefined) return 0;

  let endOffset = active.baseOffset;
  await withFile(disk, active.path, (file) =>
    walkHeaders(file, { from: 0, to: file.bytes }, (bytes, position) => {
      endOffset = Math.max(endOffset, batchLastOffset(bytes, position) + 1);
      return false;
    }),
  );
  return endOffset;
}
