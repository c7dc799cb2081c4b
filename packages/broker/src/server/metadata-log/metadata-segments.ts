import { DataFolderError, RESTORE_METADATA } from "../data-folder/data-folder-error.ts";
import type { Disk, DiskFile, Logger } from "@naru/runtime";
import { offsetFileName } from "../../log/file-names.ts";
import type { MetadataBatch } from "./metadata-batch.ts";
import { readMetadataBatch } from "./metadata-batch.ts";

/** A segment: its name says its base offset. */
export interface MetadataSegment {
  readonly baseOffset: number;
  readonly path: string;
}

/** Removes a segment with the indexes that Kafka keeps beside it. */
export async function removeSegment(disk: Disk, segment: MetadataSegment): Promise<void> {
  const stem = segment.path.slice(0, -".log".length);
  // The log file last, so that a start after a crash finds the segment and removes it again.
  for (const ending of [".index", ".timeindex", ".log"]) {
    if (disk.stat(stem + ending) !== undefined) await disk.unlink(stem + ending);
  }
}

/** The end of the last batch, which the next one must continue. */
export interface LogEnd {
  readonly offset: number;
  readonly epoch: number;
  readonly timestampMs: number;
}

/**
 * Reads one segment whole, handing out every batch, and cuts off a torn tail.
 *
 * Only the last batch can be torn, because each one is synced before the next is written. A damaged
 * batch before a valid one is therefore corruption, and the start fails: going on without its
 * records could lose topics.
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
  // A new buffer, because kept records may be views into it. Kafka's segments have 1 GiB at most,
  // and snapshots keep them far smaller.
  const bytes = new Uint8Array(file.bytes);
  file.readAt(bytes, 0);
  let end = start;
  for (let at = 0; ;) {
    const batch = readMetadataBatch(bytes, at);
    if (batch === "end") return end;
    const damage = typeof batch === "string" ? batch : misplaced(batch, end);
    if (typeof batch === "string" || damage !== undefined) {
      const finding = `${segment.path}: at byte ${at} found ${damage}.`;
      const later = isLast ? batchAfter(bytes, at + 1, end.offset) : segment.path;
      if (later !== undefined) {
        throw new DataFolderError(
          "DAMAGED",
          `${finding} Valid metadata follows it, so this is corruption and not an interrupted ` +
            `write. Its records (topics, configurations) are lost. ${RESTORE_METADATA}`,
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
    end = { offset: batch.nextOffset, epoch: batch.epoch, timestampMs: batch.timestampMs };
    at += batch.bytes;
  }
}

/** Why a valid batch cannot follow the last one; undefined when it can. */
function misplaced(batch: MetadataBatch, end: LogEnd): string | undefined {
  if (batch.baseOffset !== end.offset) {
    return `a record batch with offset ${batch.baseOffset}, expected ${end.offset}`;
  }
  return batch.epoch < end.epoch
    ? `a record batch of epoch ${batch.epoch} after one of epoch ${end.epoch}`
    : undefined;
}

/** The position of a valid batch with a later offset, at or after `from`. */
function batchAfter(bytes: Uint8Array, from: number, offset: number): string | undefined {
  for (let at = from; at < bytes.length; at += 1) {
    // Magic 2 stands 16 bytes into a batch: all else is skipped quickly.
    if (bytes[at + 16] !== 2) continue;
    const batch = readMetadataBatch(bytes, at);
    if (typeof batch !== "string" && batch.baseOffset > offset) return `byte ${at}`;
  }
  return undefined;
}

/** The segment that begins at an offset. */
export function newSegment(folder: string, baseOffset: number): MetadataSegment {
  return { baseOffset, path: `${folder}/${offsetFileName(baseOffset, ".log")}` };
}
