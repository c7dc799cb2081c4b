import {
  AbortedBatchFilter,
  batchBaseOffset,
  batchLastOffset,
  batchLengthBytes,
  RecordBatch,
  RecordReader,
} from "@naru/protocol";
import { sliceBatch } from "../log/cleaner/rebuild-batch.ts";
import type { ReadResult } from "../log/log.ts";
import type { Partition } from "../partition/partition.ts";
import type { LogRange } from "./acquisition.ts";
import type { OffsetRange } from "./record-window.ts";

/**
 * Maximum decompressed size of a batch, to avoid blocking the event loop. A larger batch is not
 * split at its records, and clients acknowledge its removed offsets as gaps.
 */
export const DECOMPRESSED_BYTES_MAX = 4 * 1024 * 1024;

/** Kafka's default `batch.size`. A batch up to this size is always sent whole. */
const WHOLE_BATCH_BYTES_MAX = 16_384;

interface LocatedRange extends LogRange {
  isDeliverable: boolean;
  readonly chunk: Uint8Array;
  readonly start: number;
  readonly end: number;
}

/** The batches of one read from the log, and the gaps between them. */
export class ShareRead {
  readonly ranges: LocatedRange[] = [];
  /** One past the last offset that was read. */
  readonly endOffset: number;
  readonly #startOffset: number;

  constructor({ chunks }: Pick<ReadResult, "chunks">, startOffset: number) {
    let nextOffset = startOffset;
    for (const chunk of chunks) {
      for (let start = 0, end = 0; start < chunk.length; start = end) {
        const firstOffset = batchBaseOffset(chunk, start);
        if (firstOffset > nextOffset) {
          const gap = { firstOffset: nextOffset, lastOffset: firstOffset - 1 };
          this.ranges.push({ ...gap, isDeliverable: false, chunk, start, end });
        }
        const lastOffset = batchLastOffset(chunk, start);
        end += batchLengthBytes(chunk, start);
        this.ranges.push({ firstOffset, lastOffset, isDeliverable: true, chunk, start, end });
        nextOffset = lastOffset + 1;
      }
    }
    this.#startOffset = startOffset;
    this.endOffset = nextOffset;
  }

  /** Marks the batches of aborted transactions. Clients acknowledge the markers as gaps. */
  excludeAborted(partition: Pick<Partition, "abortedTransactions">): void {
    const aborted = partition.abortedTransactions(this.#startOffset, this.endOffset);
    if (aborted.length === 0) return;
    const filter = new AbortedBatchFilter(aborted);
    for (const range of this.ranges)
      if (range.isDeliverable)
        range.isDeliverable = !filter.isAborted(RecordBatch.at(range.chunk, range.start));
  }

  /** Returns the ranges with each compacted batch split into records and removed offsets. */
  recordRanges(): LogRange[] {
    return this.ranges.flatMap((range) => {
      const batch = RecordBatch.at(range.chunk, range.start);
      if (!range.isDeliverable || batch.count > batch.lastOffsetDelta) return range;
      return splitAtRecords(batch) ?? range;
    });
  }

  /** Returns the batches that contain acquired records, as views unless they are trimmed. */
  batchesOf(acquired: readonly OffsetRange[]): Uint8Array[] {
    const slices: { chunk: Uint8Array; start: number; end: number }[] = [];
    let index = 0;
    for (const range of this.ranges) {
      const { firstOffset, lastOffset, chunk, start, end } = range;
      while (index < acquired.length && acquired[index]!.lastOffset < firstOffset) index += 1;
      if (index === acquired.length) break;
      if (acquired[index]!.firstOffset > lastOffset) continue;

      const trimmed = trimToAcquired(range, acquired);
      const previous = slices.at(-1);
      if (trimmed !== undefined) slices.push({ chunk: trimmed, start: 0, end: trimmed.length });
      else if (previous?.chunk === chunk && previous.end === start) previous.end = end;
      else slices.push({ chunk, start, end });
    }
    return slices.map(({ chunk, start, end }) => chunk.subarray(start, end));
  }
}

/**
 * Returns the acquired part of a large batch, if that is less than half of it. A member that
 * acquires one record at a time would otherwise download the batch once per record.
 */
function trimToAcquired(
  range: LocatedRange,
  acquired: readonly OffsetRange[],
): Uint8Array | undefined {
  if (range.end - range.start <= WHOLE_BATCH_BYTES_MAX) return undefined;

  const firstOffset = Math.max(range.firstOffset, acquired[0]!.firstOffset);
  const lastOffset = Math.min(range.lastOffset, acquired.at(-1)!.lastOffset);
  if (2 * (lastOffset - firstOffset + 1) > range.lastOffset - range.firstOffset) return undefined;

  // Decompressing a batch for each fetch would block the event loop.
  const batch = RecordBatch.at(range.chunk, range.start);
  return batch.compressionType === "none" ? sliceBatch(batch, firstOffset, lastOffset) : undefined;
}

/**
 * Splits a batch into records and gaps. Returns undefined if the batch is unreadable, so that none
 * of its records is archived by mistake.
 */
function splitAtRecords(batch: RecordBatch): LogRange[] | undefined {
  if (!batch.crcIsValid) return undefined;

  const ranges: LogRange[] = [];
  let firstOffset = batch.baseOffset;
  const addUpTo = (lastOffset: number, { isDeliverable }: { isDeliverable: boolean }): void => {
    if (lastOffset < firstOffset) return;
    ranges.push({ firstOffset, lastOffset, isDeliverable });
    firstOffset = lastOffset + 1;
  };

  try {
    for (const reader = new RecordReader(batch, DECOMPRESSED_BYTES_MAX); reader.next();) {
      if (reader.offset < firstOffset || reader.offset > batch.lastOffset) return undefined;
      addUpTo(reader.offset - 1, { isDeliverable: false });
      addUpTo(reader.offset, { isDeliverable: true });
    }
  } catch {
    return undefined;
  }

  addUpTo(batch.lastOffset, { isDeliverable: false });
  return ranges;
}
