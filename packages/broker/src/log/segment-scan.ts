import {
  BATCH_HEADER_BYTES,
  batchBaseOffset,
  batchFrameAt,
  batchLastOffset,
  batchLengthBytes,
} from "@naru/protocol";
import type { BatchFrame } from "@naru/protocol";
import type { DiskFile } from "@naru/runtime";

import type { BufferPool } from "./buffer-pool.ts";

const CHUNK_BYTES = 1_048_576;
const WALK_BYTES = 4096;
/** The largest batch that the 32-bit `message.max.bytes` allows. Limits recovery's allocations. */
const BATCH_BYTES_MAX = 0x7fff_ffff;

/** The position at which a scan stopped, and the reason. */
export interface ScanEnd {
  readonly position: number;
  readonly reason: Exclude<BatchFrame, "whole"> | "end" | "stopped";
}

export interface ScanOptions {
  readonly from: number;
  readonly to: number;
  readonly pool: BufferPool;
}

/**
 * Called for each batch. Returns true to stop before it. The bytes are valid only during the call.
 */
export type BatchVisitor = (bytes: Uint8Array, position: number, filePosition: number) => boolean;

/**
 * Scans the batches of a file, reading chunks asynchronously. Stops at the first incomplete or
 * malformed batch. Checking the CRC is left to the visitor.
 */
export async function scanBatches(
  segment: { readonly file: Pick<DiskFile, "readCold"> },
  options: ScanOptions,
  visit: BatchVisitor,
): Promise<ScanEnd> {
  const { to, pool } = options;
  let buffer = pool.take(CHUNK_BYTES);

  try {
    for (let at = options.from; at < to;) {
      const readBytes = Math.min(buffer.length, to - at);
      // Access `segment.file` for each read, because the segment may close its file in between.
      const bytes = await segment.file.readCold(buffer.subarray(0, readBytes), at);
      const end = walkChunk(buffer, { bytes, filePosition: at }, visit);
      if (end.isStopped) return { position: at + end.position, reason: "stopped" };

      const found = batchFrameAt(buffer, end.position, bytes);
      const continuesInNextChunk = found === "truncated" && at + bytes < to && bytes === readBytes;
      if (!continuesInNextChunk) {
        const isEnd = end.position === bytes && at + bytes >= to;
        return { position: at + end.position, reason: isEnd || found === "whole" ? "end" : found };
      }

      if (end.position === 0) {
        // The batch is larger than the buffer.
        const needed = Math.min(batchLengthBytes(buffer, 0), BATCH_BYTES_MAX, to - at);
        if (at + batchLengthBytes(buffer, 0) > to) return { position: at, reason: "truncated" };
        pool.release(buffer);
        buffer = pool.take(needed);
      }
      at += end.position;
    }
    return { position: to, reason: "end" };
  } finally {
    pool.release(buffer);
  }
}

function walkChunk(
  buffer: Uint8Array,
  chunk: { bytes: number; filePosition: number },
  visit: BatchVisitor,
): { position: number; isStopped: boolean } {
  let position = 0;
  while (batchFrameAt(buffer, position, chunk.bytes) === "whole") {
    // Read before the visit, in case the visitor changes the bytes.
    const length = batchLengthBytes(buffer, position);
    if (visit(buffer, position, chunk.filePosition + position))
      return { position, isStopped: true };
    position += length;
  }
  return { position, isStopped: false };
}

/** Shared by all calls of `walkHeaders`, which reads synchronously. */
const walkBuffer = new Uint8Array(WALK_BYTES);

/** The position, size and offsets of a batch in a file. */
export interface FoundBatch {
  readonly position: number;
  readonly bytes: number;
  readonly baseOffset: number;
  readonly lastOffset: number;
}

/**
 * Visits the batch headers in a range until `visit` returns true or a batch is malformed. The range
 * must start at a batch. Only the header bytes are guaranteed, and only during the call.
 */
export function walkHeaders(
  file: DiskFile,
  range: { from: number; to: number },
  visit: BatchVisitor,
): void {
  let windowStart = range.from;
  let windowBytes = 0;
  for (let at = range.from; at + BATCH_HEADER_BYTES <= range.to;) {
    if (at + BATCH_HEADER_BYTES > windowStart + windowBytes) {
      windowStart = at;
      windowBytes = file.readAt(walkBuffer.subarray(0, Math.min(WALK_BYTES, range.to - at)), at);
      if (windowBytes < BATCH_HEADER_BYTES) return;
    }

    const position = at - windowStart;
    const frame = batchFrameAt(walkBuffer, position, windowBytes);
    const bytes = batchLengthBytes(walkBuffer, position);
    if ((frame !== "whole" && frame !== "truncated") || at + bytes > range.to) return;

    if (visit(walkBuffer, position, at)) return;
    at += bytes;
  }
}

/** Returns the first batch in a range whose last offset is at or above `offset`. */
export function findBatch(
  file: DiskFile,
  range: { from: number; to: number },
  offset: number,
): FoundBatch | undefined {
  let found: FoundBatch | undefined;
  walkHeaders(file, range, (bytes, position, filePosition) => {
    const lastOffset = batchLastOffset(bytes, position);
    if (lastOffset < offset) return false;

    const baseOffset = batchBaseOffset(bytes, position);
    found = {
      position: filePosition,
      bytes: batchLengthBytes(bytes, position),
      baseOffset,
      lastOffset,
    };
    return true;
  });

  return found;
}

/** Returns the position at which the well-formed batches of a range end. */
export function endOfBatches(file: DiskFile, range: { from: number; to: number }): number {
  let end = range.from;
  walkHeaders(file, range, (bytes, position, filePosition) => {
    end = filePosition + batchLengthBytes(bytes, position);
    return false;
  });
  return end;
}
