import {
  DataFolderError,
  RESTORE_METADATA_ADVICE,
} from "../data-directory/data-directory-error.ts";
import type { Disk, DiskFile, Logger } from "@naru/runtime";
import { offsetFileName } from "../../log/file-names.ts";
import type { MetadataBatch } from "./metadata-batch.ts";
import { readMetadataBatch } from "./metadata-batch.ts";

/** The largest segment that `metadata.log.segment.bytes`, an int, allows. */
export const SEGMENT_BYTES_MAX = 0x7fff_ffff;

/** A segment of the metadata log, named after its base offset. */
export interface MetadataSegment {
  readonly baseOffset: number;
  readonly path: string;
}

/** Removes a segment with the indexes that Kafka keeps beside it. */
export async function removeSegment(disk: Disk, segment: MetadataSegment): Promise<void> {
  const stem = segment.path.slice(0, -".log".length);
  // Remove the log file last, so that a restart after a crash finds the segment and retries.
  for (const extension of [".index", ".timeindex", ".log"]) {
    if (disk.stat(stem + extension) !== undefined) await disk.unlink(stem + extension);
  }
}

/** The end offset, epoch and timestamp of the last batch. */
export interface LogEnd {
  readonly offset: number;
  readonly epoch: number;
  readonly timestampMs: number;
}

/** Returns the end of a log whose last batch is this one. */
export function endOf({ nextOffset, epoch, timestampMs }: MetadataBatch): LogEnd {
  return { offset: nextOffset, epoch, timestampMs };
}

/** Compares two log ends, ignoring the timestamp if it is 0, as it is after a snapshot. */
export function isSameEnd(found: LogEnd, { offset, epoch, timestampMs }: LogEnd): boolean {
  const isSameTime = timestampMs === 0 || found.timestampMs === timestampMs;
  return found.offset === offset && found.epoch === epoch && isSameTime;
}

/**
 * Reads a whole segment, passes each batch to `onBatch`, and truncates a torn tail.
 *
 * Only the last batch can be torn, because each one is synced before the next is written. A damaged
 * batch before a valid one is therefore corruption. That fails the startup, because continuing
 * without its records could lose topics.
 */
export function readSegment(
  options: {
    readonly file: DiskFile;
    readonly segment: MetadataSegment;
    readonly isLast: boolean;
    readonly isReadOnly: boolean;
    readonly logger: Logger;
  },
  start: LogEnd,
  onBatch: (batch: MetadataBatch) => void,
): LogEnd {
  const { file, segment, isLast, logger } = options;
  // Allocate a new buffer, because retained records may be views into it. Kafka's segments are at
  // most 1 GiB, and snapshots keep them far smaller.
  const bytes = new Uint8Array(file.bytes);
  file.readAt(bytes, 0);

  let end = start;
  for (let at = 0; ;) {
    const batch = readMetadataBatch(bytes, at);
    if (batch === "end") return end;

    const damage = typeof batch === "string" ? batch : continuityProblem(batch, end);
    if (typeof batch === "string" || damage !== undefined) {
      const finding = `${segment.path}: at byte ${at} found ${damage}.`;
      const later = isLast ? batchAfter(bytes, at + 1, end.offset) : segment.path;
      if (later !== undefined) {
        throw new DataFolderError(
          "DAMAGED",
          `${finding} Valid metadata follows it, so this is corruption and not an interrupted ` +
            `write. Its records (topics, configurations) are lost. ${RESTORE_METADATA_ADVICE}`,
        );
      }

      logger.warn(
        `${finding} This is the result of an interrupted write. The log is intact up to offset ` +
          `${end.offset} and is truncated there (${bytes.length - at} bytes).`,
      );
      if (!options.isReadOnly) file.truncate(at);
      return end;
    }

    onBatch(batch);
    end = endOf(batch);
    at += batch.bytes;
  }
}

/** Returns the problem if a valid batch does not continue the previous one's offset or epoch. */
function continuityProblem(batch: MetadataBatch, end: LogEnd): string | undefined {
  if (batch.baseOffset !== end.offset) {
    return `a record batch with offset ${batch.baseOffset}, expected ${end.offset}`;
  }
  return batch.epoch < end.epoch
    ? `a record batch of epoch ${batch.epoch} after one of epoch ${end.epoch}`
    : undefined;
}

/** Searches from `from` for a valid batch with a later offset, and describes its position. */
function batchAfter(bytes: Uint8Array, from: number, offset: number): string | undefined {
  for (let at = from; at < bytes.length; at += 1) {
    // A cheap filter: byte 16 of a batch is the magic value 2.
    if (bytes[at + 16] !== 2) continue;
    const batch = readMetadataBatch(bytes, at);
    if (typeof batch !== "string" && batch.baseOffset > offset) return `byte ${at}`;
  }
  return undefined;
}

/** Returns the segment with the given base offset, without creating its file. */
export function newSegment(directory: string, baseOffset: number): MetadataSegment {
  return { baseOffset, path: `${directory}/${offsetFileName(baseOffset, ".log")}` };
}
