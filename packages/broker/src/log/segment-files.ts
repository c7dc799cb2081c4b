import { batchLastOffset } from "@naru/protocol";
import type { Disk, DiskEntry } from "@naru/runtime";
import { INDEX_SUFFIX, LOG_SUFFIX, offsetFileName, parseOffsetFileName } from "./file-names.ts";
import { OFFSET_INDEX_ENTRY_BYTES, type OffsetPosition } from "./offset-index.ts";
import { findBatch, walkHeaders } from "./segment-scan.ts";
import { withFile } from "./with-file.ts";

/** The `.log` file of a segment. */
export interface SegmentFile extends DiskEntry {
  readonly path: string;
  readonly baseOffset: number;
}

/** Returns the segment files in the directory of a log, oldest first. */
export function segmentsIn(
  disk: Disk,
  directory: string,
  entries: readonly DiskEntry[] = disk.list(directory),
): SegmentFile[] {
  return entries.flatMap((entry) => {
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
  return active === undefined ? 0 : await readSegmentEnd(disk, active);
}

/** Returns the offset after the last complete batch of a segment. */
export async function readSegmentEnd(disk: Disk, segment: SegmentFile): Promise<number> {
  const indexed = await readLastIndexEntry(disk, segment);

  return await withFile(disk, segment.path, (file) => {
    const tail = { from: indexed.position, to: file.bytes };
    const isIndexValid = findBatch(file, tail, 0)?.lastOffset === indexed.offset;

    let endOffset = segment.baseOffset;
    walkHeaders(file, isIndexValid ? tail : { from: 0, to: file.bytes }, (bytes, position) => {
      endOffset = Math.max(endOffset, batchLastOffset(bytes, position) + 1);
      return false;
    });
    return endOffset;
  });
}

async function readLastIndexEntry(disk: Disk, segment: SegmentFile): Promise<OffsetPosition> {
  const path = segment.path.slice(0, -LOG_SUFFIX.length) + INDEX_SUFFIX;
  const entry = Buffer.alloc(OFFSET_INDEX_ENTRY_BYTES);
  const at = (disk.stat(path)?.bytes ?? 0) - entry.length;
  if (at >= 0) await withFile(disk, path, (file) => file.readAt(entry, at));

  return { offset: segment.baseOffset + entry.readUInt32BE(0), position: entry.readUInt32BE(4) };
}
