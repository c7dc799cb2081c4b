import {
  LOG_OVERHEAD_BYTES,
  RecordBatch,
  batchBaseOffset,
  batchCrc,
  batchFrameAt,
  batchLastOffset,
  batchLengthBytes,
  computeBatchCrc,
} from "@naru/protocol";
import type { DiskFile, Workers } from "@naru/runtime";

import type { BufferPool } from "./buffer-pool.ts";
import { CorruptLogError } from "./corrupt-log-error.ts";
import { findIntactBatch } from "./find-intact-batch.ts";
import type { LeaderEpochCache } from "./leader-epoch-cache.ts";
import type { LogOptions } from "./log-options.ts";
import type { ProducerState } from "./producer-state.ts";
import { isLegacyMessage } from "./legacy-message.ts";
import { rewriteFile } from "./rewrite-file.ts";
import { scanBatches, type BatchVisitor, type ScanEnd } from "./segment-scan.ts";
import type { Segment } from "./segment.ts";
import { recoveryBytesOf, verifyBatchesJob } from "./verify-batches.job.ts";

/** A smaller segment can be verified in less time than it takes to start a worker thread. */
const THREAD_BYTES_MIN = 8_388_608;
/** The default of `socket.request.max.bytes`, which limits the size of a batch. */
const PARTIAL_BATCH_BYTES_MAX = 104_857_600;
/** The position of the length field in a batch. */
const LENGTH_POSITION = 8;

/** The state that is rebuilt from the batches of a log. */
export interface ReplayedState {
  readonly producers: ProducerState;
  readonly epochs: LeaderEpochCache;
  readonly pool: BufferPool;
}

export interface SegmentLimits extends Pick<LogOptions, "saveTail"> {
  readonly startOffset: number;
  readonly nextBaseOffset: number;
  readonly recoveryPoint: number;
  /** Whether to accept a truncated file even below the recovery point. */
  readonly acceptsGaps: boolean;
}

export interface VerifiedSegment {
  /** The offset after the last valid batch. */
  readonly endOffset: number;
  readonly bytesVerified: number;
  readonly bytesTruncated: number;
}

/** Rebuilds producer state and epochs from a segment, without verifying it. */
export async function replaySegment(
  segment: Segment,
  state: ReplayedState,
  fromOffset: number,
): Promise<void> {
  const from = segment.locate(fromOffset)?.position ?? segment.sizeBytes;
  const range = { from, to: segment.sizeBytes, pool: state.pool };
  await scanBatches(segment, range, (bytes, position) => {
    replayBatch(RecordBatch.at(bytes, position), state);
    return false;
  });
}

/**
 * Verifies every batch of a segment, and rebuilds its indexes, the producer state and the epochs.
 * Truncates the file at the first batch that is incomplete, corrupt or out of order.
 *
 * Data below `limits.recoveryPoint` was durable, so a crash cannot explain corruption there. In
 * that case this throws instead of discarding complete batches. Batches above the recovery point
 * are rewritten, and the caller must sync them.
 */
export async function verifySegment(
  segment: Segment,
  state: ReplayedState,
  limits: SegmentLimits,
  workers?: Workers,
): Promise<VerifiedSegment> {
  let endOffset = limits.startOffset;
  let problem: string | undefined;
  segment.startIndexes();
  segment.transactionIndex.clear();
  const fileBytes = segment.file.bytes;

  const visitBatch: BatchVisitor = (bytes, position, filePosition) => {
    problem = offsetProblem(segment, { bytes, position }, { endOffset, ...limits });
    if (problem !== undefined) return true;

    segment.indexBatch(bytes, position, filePosition);
    const batch = RecordBatch.at(bytes, position);
    const aborted = replayBatch(batch, state);
    if (aborted !== undefined) segment.transactionIndex.append(aborted);
    endOffset = batch.nextOffset;
    return false;
  };

  const usesThread = workers !== undefined && fileBytes >= THREAD_BYTES_MIN;
  const from = usesThread ? await verifyOnWorker(workers, segment.path, visitBatch) : 0;
  // The worker stops at an invalid batch without a diagnosis, so scan the rest here.
  const end = await scanBatches(
    segment,
    { from, to: fileBytes, pool: state.pool },
    (bytes, position, filePosition) => {
      problem = crcProblem(bytes, position);
      return problem !== undefined || visitBatch(bytes, position, filePosition);
    },
  );

  const bytesTruncated = fileBytes - end.position;
  if (end.reason !== "end") {
    checkTruncation(segment, { ...end, problem, endOffset }, limits);
    const rest = await findIntactBatch(segment, end.position);
    if (rest !== undefined) await limits.saveTail?.(rest);
    segment.file.truncate(end.position);
  }

  segment.sizeBytes = end.position;
  await rewriteFile(segment.file, segment.locate(limits.recoveryPoint)?.position ?? end.position);
  return { endOffset, bytesVerified: end.position, bytesTruncated };
}

/**
 * Passes the header of each batch that a worker has verified to `visitBatch`. Returns the end
 * position.
 */
async function verifyOnWorker(
  workers: Workers,
  path: string,
  visitBatch: BatchVisitor,
): Promise<number> {
  for (let from = 0; ;) {
    const headers = await workers.run(verifyBatchesJob, { path, from });
    if (headers.length === 0) return from;
    for (let at = 0; at < headers.length; at += recoveryBytesOf(RecordBatch.at(headers, at))) {
      if (visitBatch(headers, at, from)) return from;
      from += batchLengthBytes(headers, at);
    }
  }
}

/** Applies one batch. Returns a transaction index entry if the batch aborts a transaction. */
function replayBatch(
  batch: RecordBatch,
  { producers, epochs }: ReplayedState,
): Parameters<Segment["transactionIndex"]["append"]>[0] | undefined {
  epochs.reconcile(batch.partitionLeaderEpoch, batch.baseOffset);
  // The producer snapshot may include this batch already.
  if (batch.lastOffset < producers.endOffset) return undefined;
  const completed = producers.update(batch);
  producers.commit();
  if (completed === undefined || !completed.isAborted) return undefined;
  const { producerId, firstOffset, lastOffset } = completed;
  const lastStableOffset = producers.lastStableOffsetAfter(completed);
  return { producerId, firstOffset, lastOffset, lastStableOffset };
}

function offsetProblem(
  segment: Segment,
  at: { bytes: Uint8Array; position: number },
  limits: { endOffset: number; nextBaseOffset: number },
): string | undefined {
  const baseOffset = batchBaseOffset(at.bytes, at.position);
  const lastOffset = batchLastOffset(at.bytes, at.position);
  if (baseOffset < limits.endOffset) {
    return `has base offset ${baseOffset}, expected at least ${limits.endOffset}`;
  }
  if (lastOffset < baseOffset || lastOffset >= limits.nextBaseOffset) {
    return `ends with offset ${lastOffset}, expected ${baseOffset} to ${limits.nextBaseOffset - 1}`;
  }
  if (!segment.fitsRelativeOffset(lastOffset))
    return `has offset ${lastOffset}, too far from the segment's`;
  return undefined;
}

function crcProblem(bytes: Uint8Array, position: number): string | undefined {
  const computed = computeBatchCrc(bytes, position);
  const found = batchCrc(bytes, position);
  if (found !== computed) return `has CRC ${hex(found)}, expected ${hex(computed)}`;
  return undefined;
}

/** Throws unless the segment may be truncated at the position where its scan stopped. */
function checkTruncation(
  segment: Segment,
  end: ScanEnd & { readonly problem: string | undefined; readonly endOffset: number },
  { recoveryPoint, acceptsGaps }: SegmentLimits,
): void {
  const { position: at, endOffset } = end;
  if (endOffset < recoveryPoint) {
    if (acceptsGaps && end.reason === "truncated" && endsMidBatch(segment.file, at)) return;
    const found = end.problem ?? describeFrame(end.reason);
    throw corruptionError(segment, { found, at, endOffset }, recoveryPoint);
  }
  if (end.reason === "old-magic" && isLegacyMessage(frameAt(segment, at)))
    throw oldMagicError(segment, at);
}

/**
 * Returns whether a file really ends inside the batch at `position`. A corrupt length field looks
 * the same, but then that batch or a later one is intact.
 */
function endsMidBatch(file: DiskFile, position: number): boolean {
  if (file.bytes - position > PARTIAL_BATCH_BYTES_MAX) return false;
  const rest = Buffer.allocUnsafe(file.bytes - position);
  if (file.readAt(rest, position) < LOG_OVERHEAD_BYTES) return true;
  rest.writeInt32BE(rest.length - LOG_OVERHEAD_BYTES, LENGTH_POSITION);
  return !rest.some(
    (_, at) =>
      batchFrameAt(rest, at, rest.length) === "whole" && crcProblem(rest, at) === undefined,
  );
}

function corruptionError(
  segment: Segment,
  damage: { found: string; at: number; endOffset: number },
  recoveryPoint: number,
): CorruptLogError {
  const durability = Number.isFinite(recoveryPoint)
    ? `durable up to ${recoveryPoint}`
    : "closed cleanly";
  return new CorruptLogError(
    `${segment.path}: record batch at byte ${damage.at} ${damage.found}. The log is intact ` +
      `up to offset ${damage.endOffset}, but was ${durability}, so this is ` +
      "corruption and not an interrupted write. The partition cannot be opened.",
    {
      path: segment.path,
      segmentOffset: segment.baseOffset,
      hint:
        "This is the only replica. Copy the file first, because it may have records that no " +
        "backup has. Restore the file from a backup. To discard the rest of " +
        "this segment, lower the partition's offset in recovery-point-offset-checkpoint " +
        "and remove .kafka_cleanshutdown. Valid batches after the damage are then saved as *.detached.log.",
    },
  );
}

/** Reads the batch or message at `position`, up to the end of the file. */
function frameAt(segment: Segment, position: number): Uint8Array {
  const head = new Uint8Array(LOG_OVERHEAD_BYTES);
  segment.file.readAt(head, position);
  const bytes = new Uint8Array(Math.min(batchLengthBytes(head, 0), segment.file.bytes - position));
  return bytes.subarray(0, segment.file.readAt(bytes, position));
}

function oldMagicError(segment: Segment, position: number): CorruptLogError {
  return new CorruptLogError(
    `${segment.path}: the message at byte ${position} has magic 0 or 1, a format from before Kafka 0.11 that Naru cannot read.`,
    { path: segment.path, hint: "Keep this partition on Apache Kafka, or delete its topic." },
  );
}

function describeFrame(found: ReturnType<typeof batchFrameAt> | "end" | "stopped"): string {
  switch (found) {
    case "truncated":
      return "is cut off by the end of the file";
    case "bad-length":
      return "has an invalid length";
    case "bad-magic":
      return "has an invalid magic byte";
    case "old-magic":
      return "has magic 0 or 1";
    case "whole":
    case "end":
    case "stopped":
      return "is whole";
  }
}

function hex(crc: number): string {
  return `0x${crc.toString(16).padStart(8, "0")}`;
}
