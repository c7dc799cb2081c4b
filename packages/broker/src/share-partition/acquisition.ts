import { sizeOf, type OffsetRange, type RecordRun } from "./record-window.ts";

/**
 * Maximum records that one fetch acquires from a partition, even within one record batch. It keeps
 * the stored state below the record size limit, even if acknowledgement types alternate.
 */
const ACQUIRED_RECORDS_MAX = 20_000;

/** A record batch, or the offsets between two batches that compaction has removed. */
export interface LogRange extends OffsetRange {
  /** False for removed offsets, and for aborted batches with `read_committed`. */
  readonly isDeliverable: boolean;
}

/** The limits that a member's fetch request sets. */
export interface AcquireLimits {
  readonly maxRecords: number;
  /** Acquired ranges are cut at the first batch boundary after this many records. */
  readonly batchSize: number;
  /** `batch_optimized` continues to the end of a record batch (KIP-1206). */
  readonly mode: "batch_optimized" | "record_limit";
}

/** Records that a fetch has acquired. The delivery count includes this delivery. */
export interface AcquiredRange extends OffsetRange {
  lastOffset: number;
  readonly deliveryCount: number;
}

/** The limits that the share partition adds to those of the member. */
export interface WindowLimits {
  readonly endOffset: number;
  /** How many records may be acquired at or above the end offset. */
  readonly freeCount: number;
  readonly deliveryCountLimit: number;
}

/** Chooses the records that one fetch acquires, lowest offset first, without changing any state. */
export class Acquisition {
  readonly acquired: AcquiredRange[] = [];
  /** Available offsets that have no record to deliver. */
  readonly skipped: OffsetRange[] = [];
  readonly #limits: AcquireLimits;
  readonly #window: WindowLimits;
  #count = 0;
  #newCount = 0;

  constructor(limits: AcquireLimits, window: WindowLimits) {
    this.#limits = limits;
    this.#window = window;
  }

  /** Visits each overlap of an available run and a range of the log, until a limit is reached. */
  choose(available: readonly RecordRun[], log: readonly LogRange[]): this {
    for (let runIndex = 0, logIndex = 0; runIndex < available.length && logIndex < log.length;) {
      const run = available[runIndex]!;
      const range = log[logIndex]!;
      if (run.lastOffset <= range.lastOffset) runIndex += 1;
      else logIndex += 1;

      const overlap = {
        firstOffset: Math.max(run.firstOffset, range.firstOffset),
        lastOffset: Math.min(run.lastOffset, range.lastOffset),
      };
      if (sizeOf(overlap) <= 0) continue;
      if (!range.isDeliverable) {
        this.#skip(overlap);
        continue;
      }

      const count = Math.min(sizeOf(overlap), this.#allowance(run));
      if (count > 0) this.#acquire(run, { firstOffset: overlap.firstOffset, count });
      if (count < sizeOf(overlap)) break;
    }
    return this;
  }

  /** Returns how many records of the run's next batch may be acquired. */
  #allowance(run: RecordRun): number {
    const { endOffset, freeCount } = this.#window;
    const free = run.firstOffset < endOffset ? Infinity : freeCount - this.#newCount;
    const softLimit = Math.min(this.#limits.maxRecords - this.#count, free);
    const hardLimit = Math.min(ACQUIRED_RECORDS_MAX, this.#poisonRecordLimit(run)) - this.#count;
    return softLimit > 0 && this.#limits.mode === "batch_optimized"
      ? hardLimit
      : Math.min(softLimit, hardLimit);
  }

  /**
   * A poison record must not use up the delivery attempts of its neighbours. Records that failed
   * repeatedly are delivered apart from others, in halves, then quarters, and finally alone.
   */
  #poisonRecordLimit({ deliveryCount, firstDeliverySize }: RecordRun): number {
    const limit = this.#window.deliveryCountLimit;
    const threshold = Math.max(2, Math.ceil(limit / 2));
    const firstDeliveryCount = (this.acquired[0]?.deliveryCount ?? deliveryCount + 1) - 1;
    if (Math.max(deliveryCount, firstDeliveryCount) < threshold) return Infinity;
    if (deliveryCount !== firstDeliveryCount) return 0;
    if (deliveryCount >= limit - 1) return 1;
    return Math.max(1, Math.floor(firstDeliverySize / 2 ** (deliveryCount - threshold + 1)));
  }

  #acquire(run: RecordRun, { firstOffset, count }: { firstOffset: number; count: number }): void {
    this.#count += count;
    if (firstOffset >= this.#window.endOffset) this.#newCount += count;
    const { mode, batchSize } = this.#limits;
    const deliveryCount = run.deliveryCount + 1;
    const previous = this.acquired.at(-1);
    const continuesPrevious =
      previous?.lastOffset === firstOffset - 1 &&
      previous.deliveryCount === deliveryCount &&
      (mode === "record_limit" || sizeOf(previous) < batchSize);
    if (continuesPrevious) previous.lastOffset += count;
    else this.acquired.push({ firstOffset, lastOffset: firstOffset + count - 1, deliveryCount });
  }

  #skip(range: OffsetRange): void {
    const isAdjacent = this.skipped.at(-1)?.lastOffset === range.firstOffset - 1;
    const { firstOffset } = isAdjacent ? this.skipped.pop()! : range;
    this.skipped.push({ firstOffset, lastOffset: range.lastOffset });
  }
}
