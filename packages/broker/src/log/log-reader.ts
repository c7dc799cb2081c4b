import { batchFrameAt, batchLastOffset, batchLengthBytes } from "@naru/protocol";
import type { ErrorName } from "@naru/protocol";
import type { Logger } from "@naru/runtime";

import type { BufferPool } from "./buffer-pool.ts";
import { isShorterThan } from "./changed-files.ts";
import { CorruptLogError } from "./corrupt-log-error.ts";
import type { LogTail } from "./log-tail.ts";
import type { FoundBatch } from "./segment-scan.ts";
import type { SegmentList } from "./segment-list.ts";
import type { Segment } from "./segment.ts";

/** Reads of this size or more would block the event loop for too long, unless they are cached. */
const LARGE_READ_BYTES = 262_144;

export interface ReadOptions {
  readonly startOffset: number;
  /** Exclusive: no batch at or past it is returned. */
  readonly maxOffset: number;
  readonly maxBytes: number;
  /** The first batch is returned even when it is larger than `maxBytes`. */
  readonly minOneBatch: boolean;
}

/** The result of a read. The chunks contain only complete batches. */
export interface ReadResult {
  readonly error: Extract<ErrorName, "NONE" | "OFFSET_OUT_OF_RANGE">;
  readonly chunks: readonly Uint8Array[];
  readonly bytes: number;
  /** Releases the chunks' memory for reuse. Call it after they have been sent. */
  release(): void;
}

const emptyFields = { chunks: [], bytes: 0, release(): void {} };
const EMPTY_READ: ReadResult = { error: "NONE", ...emptyFields };
const OUT_OF_RANGE: ReadResult = { error: "OFFSET_OUT_OF_RANGE", ...emptyFields };

export interface ReadableLog {
  readonly logStartOffset: number;
  readonly writtenEndOffset: number;
  readonly logEndOffset: number;
  readonly segments: SegmentList;
  readonly tail: LogTail;
  readonly pool: BufferPool;
  readonly parts: { readonly logger: Logger };
}

interface LocatedBatch {
  readonly segment: Segment;
  readonly batch: FoundBatch;
}

/** Reads from the hot tail if it has the start offset, else from one segment. */
export function readLog(log: ReadableLog, options: ReadOptions): ReadResult | Promise<ReadResult> {
  const { startOffset } = options;
  if (startOffset < log.logStartOffset || startOffset > log.logEndOffset) return OUT_OF_RANGE;

  const maxOffset = Math.min(options.maxOffset, log.writtenEndOffset);
  if (startOffset >= maxOffset) return EMPTY_READ;
  if (startOffset >= log.tail.startOffset(log.writtenEndOffset)) {
    return readTail(log.tail, { ...options, maxOffset });
  }

  const found = locate(log, startOffset);
  if (found === undefined || found.batch.baseOffset > startOffset) {
    checkSkippedSegments(log, startOffset, found?.segment);
  }

  if (found === undefined || found.batch.lastOffset >= maxOffset) return EMPTY_READ;
  if (found.batch.bytes > options.maxBytes && !options.minOneBatch) return EMPTY_READ;
  return readSegment(log.pool, found, options, maxOffset);
}

/** Throws if a search for `offset` passed a segment before `next` because it is unreadable. */
function checkSkippedSegments(
  { segments, parts }: ReadableLog,
  offset: number,
  next: Segment | undefined,
): void {
  for (let index = segments.indexAt(offset); index < segments.count; index += 1) {
    const segment = segments.all[index]!;
    if (segment === next) return;

    // A closed segment that was already cut off at startup is a reported gap, which readers skip.
    const { endOffset, isIntact } = segment.readEndOffset();
    const isTruncated =
      !isIntact && (segment === segments.active || isShorterThan(segment.file, segment.sizeBytes));
    if (endOffset <= Math.max(offset, segment.baseOffset) && !isTruncated) continue;

    const { path } = segment;
    const message = `${path}: offset ${offset} cannot be read, because the file is corrupt or was truncated.`;
    const hint = 'Keep the file, and see "What to do" in docs/operating/damaged-data.md.';
    if (!segment.hasLoggedCorruption) parts.logger.error(`${message} ${hint}`);
    segment.hasLoggedCorruption = true;
    throw new CorruptLogError(message, { path, hint });
  }
}

function readSegment(
  pool: BufferPool,
  { segment, batch }: LocatedBatch,
  { maxBytes }: ReadOptions,
  maxOffset: number,
): ReadResult | Promise<ReadResult> {
  const bytes = Math.min(Math.max(maxBytes, batch.bytes), segment.sizeBytes - batch.position);
  const buffer = pool.take(bytes);
  const target = buffer.subarray(0, bytes);
  const finish = (readBytes: number): ReadResult =>
    fileResult(pool, buffer, { readBytes, maxOffset });

  try {
    if (bytes < LARGE_READ_BYTES) return finish(segment.file.readAt(target, batch.position));
    const { file } = segment;
    const read = file.readLarge(target, batch.position);
    if (typeof read === "number") return finish(read);
    return read.then(finish, (error: unknown) => {
      pool.release(buffer);
      throw error;
    });
  } catch (error) {
    pool.release(buffer);
    throw error;
  }
}

/** Returns the batch that contains `offset`, or else the next batch, together with its segment. */
export function locate(
  log: Pick<ReadableLog, "segments">,
  offset: number,
): LocatedBatch | undefined {
  const { all } = log.segments;
  // Compaction may have removed the end of a segment, so the batch may be in a later segment.
  for (let index = log.segments.indexAt(offset); index < all.length; index += 1) {
    const segment = all[index]!;
    const batch = segment.locate(offset);
    if (batch !== undefined) return { segment, batch };
  }
  return undefined;
}

function readTail(tail: LogTail, options: ReadOptions): ReadResult {
  const { views, chunks, bytes } = tail.read(options);

  let isReleased = false;
  return {
    error: "NONE",
    chunks: views,
    bytes,
    release() {
      if (isReleased) return;
      isReleased = true;
      tail.release(chunks);
    },
  };
}

/** Returns the complete batches below `maxOffset` from the start of the buffer. */
function fileResult(
  pool: BufferPool,
  buffer: Uint8Array,
  limits: { readBytes: number; maxOffset: number },
): ReadResult {
  let end = 0;
  while (batchFrameAt(buffer, end, limits.readBytes) === "whole") {
    if (batchLastOffset(buffer, end) >= limits.maxOffset) break;
    end += batchLengthBytes(buffer, end);
  }

  let isReleased = false;
  return {
    error: "NONE",
    chunks: [buffer.subarray(0, end)],
    bytes: end,
    release() {
      if (isReleased) return;
      isReleased = true;
      pool.release(buffer);
    },
  };
}
