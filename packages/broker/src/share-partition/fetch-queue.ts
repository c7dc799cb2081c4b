import type { ApiError } from "@naru/protocol";
import type { Clock } from "@naru/runtime";
import type { ShareGroupConfig } from "../config/share-group-config.ts";
import type { ReadResult } from "../log/log.ts";
import type { Partition } from "../partition/partition.ts";
import type { AcquiredRange, AcquireLimits } from "./acquisition.ts";
import { sizeOf, type OffsetRange } from "./record-window.ts";
import type { SharePartitionState } from "./share-partition-state.ts";
import { ShareRead } from "./share-read.ts";

const READ_BYTES_MIN = 16_384;
/** The estimate before the first read. */
const INITIAL_BYTES_PER_RECORD = 2_048;
/** The factor by which a read exceeds the size estimate, because record sizes vary. */
const READ_MARGIN = 1.25;

/** The remaining capacity of a ShareFetch request. Each partition's delivery reduces it. */
export interface FetchBudget extends AcquireLimits {
  maxRecords: number;
  maxBytes: number;
  minBytes: number;
  /** Whether the next batch may exceed `maxBytes`, as the first one of a response may. */
  minOneBatch: boolean;
}

/** Acquired records, and the batches that contain them. */
export interface Delivery {
  readonly acquired: readonly AcquiredRange[];
  readonly records: readonly Uint8Array[];
  /** Owns the buffers behind `records`. */
  readonly read: Pick<ReadResult, "release">;
}

/** One partition of a ShareFetch request. It gets at most one delivery or failure. */
export interface QueuedFetch {
  readonly memberId: string;
  readonly budget: Readonly<FetchBudget>;
  /** Returns whether to acquire records now, given the number of bytes available. */
  accepts(availableBytes: number): boolean;
  deliver(delivery: Delivery): void;
  fail(error: ApiError): void;
}

interface FetchQueueOptions {
  readonly clock: Clock;
  readonly partition: Partition;
  config(): ShareGroupConfig;
  /** undefined while the state is loading. */
  state(): SharePartitionState | undefined;
  stateChanged(): void;
}

/** The fetches that wait for a share partition. They are served in order, one read at a time. */
export class FetchQueue {
  readonly #options: FetchQueueOptions;
  readonly #fetches = new Set<QueuedFetch>();
  #pendingDiskRead: Promise<void> | undefined;
  #isScheduled = false;
  #wakeCount = 0;
  #bytesPerRecord = INITIAL_BYTES_PER_RECORD;
  #largestBatchBytes = 0;

  constructor(options: FetchQueueOptions) {
    this.#options = options;
  }

  get size(): number {
    return this.#fetches.size;
  }

  /** Queues a fetch and serves the queue. Returns a promise while a read waits for the disk. */
  add(fetch: QueuedFetch): Promise<void> | undefined {
    this.#fetches.add(fetch);
    this.#serve();
    return this.#pendingDiskRead;
  }

  remove(fetch: QueuedFetch): void {
    this.#fetches.delete(fetch);
  }

  /** Serves the queue at the end of this event-loop iteration. */
  wake(): void {
    this.#wakeCount += 1;
    if (this.#isScheduled || this.#fetches.size === 0) return;
    this.#isScheduled = true;
    this.#options.clock.atEndOfTurn(() => {
      this.#isScheduled = false;
      this.#serve();
    });
  }

  failAll(error: ApiError): void {
    for (const fetch of this.#fetches) fetch.fail(error);
    this.#fetches.clear();
  }

  #serve(fetches = this.#fetches.values()): void {
    const state = this.#options.state();
    if (state === undefined || this.#pendingDiskRead !== undefined) return;

    try {
      state.advanceTo(this.#options.partition.log.logStartOffset);
      for (const fetch of fetches) {
        const offsets = state.nextRead(fetch.budget.maxRecords);
        if (offsets === undefined || offsets.firstOffset >= this.#endOffset()) break;

        const read = this.#read(offsets, fetch.budget);
        if (read instanceof Promise) {
          this.#pendingDiskRead = read
            .then((result) => this.#offer(fetch, result, offsets))
            .catch((error: unknown) => this.#onReadFailed(error))
            .then(this.#resumeAfterRead(fetches));
          break;
        }
        this.#offer(fetch, read, offsets);
      }
    } catch (error) {
      this.#onReadFailed(error);
    }

    this.#options.stateChanged();
  }

  #resumeAfterRead(rest: SetIterator<QueuedFetch>): () => void {
    const wakeCount = this.#wakeCount;
    return () => {
      this.#pendingDiskRead = undefined;
      // Restart from the head only after a wake-up. Otherwise a fetch that declined this read would
      // repeat it.
      this.#serve(wakeCount === this.#wakeCount ? rest : undefined);
    };
  }

  /** Reads roughly what can be acquired, since clients allow 50 MB for a few hundred records. */
  #read(offsets: OffsetRange, budget: FetchBudget): ReadResult | Promise<ReadResult> {
    // The offsets may begin and end inside a batch.
    const estimate =
      (sizeOf(offsets) * this.#bytesPerRecord + 2 * this.#largestBatchBytes) * READ_MARGIN;
    const wantedBytes = Math.max(READ_BYTES_MIN, budget.minBytes, Math.ceil(estimate));
    return this.#options.partition.read({
      startOffset: offsets.firstOffset,
      maxOffset: this.#endOffset(),
      maxBytes: Math.min(budget.maxBytes, wantedBytes),
      minOneBatch: budget.minOneBatch,
    });
  }

  #offer(fetch: QueuedFetch, result: ReadResult, { firstOffset }: OffsetRange): void {
    const { minOneBatch, maxBytes } = fetch.budget;
    // During a disk read, the fetch may have ended or received records from another partition.
    const isWanted = this.#fetches.has(fetch) && (minOneBatch || result.bytes <= maxBytes);
    let delivery: Delivery | undefined;
    try {
      if (isWanted && result.bytes > 0) delivery = this.#acquire(fetch, result, firstOffset);
    } finally {
      if (delivery === undefined) result.release();
    }
    if (delivery === undefined) return;
    this.#fetches.delete(fetch);
    fetch.deliver(delivery);
  }

  #acquire(fetch: QueuedFetch, result: ReadResult, startOffset: number): Delivery | undefined {
    const { clock, partition } = this.#options;
    const read = new ShareRead(result, startOffset);
    this.#bytesPerRecord = result.bytes / (read.endOffset - read.ranges[0]!.firstOffset);
    this.#largestBatchBytes = read.ranges.reduce(
      (max, { start, end }) => Math.max(max, end - start),
      0,
    );
    const availableBytes = read.endOffset < this.#endOffset() ? Infinity : result.bytes;

    const state = this.#options.state();
    if (state === undefined || !fetch.accepts(availableBytes)) return undefined;

    if (this.#options.config().isolationLevel === "read_committed") read.excludeAborted(partition);
    const event = { memberId: fetch.memberId, nowMs: clock.monotonicMs() };
    const ranges = fetch.budget.mode === "record_limit" ? read.recordRanges() : read.ranges;
    const acquired = state.acquire(ranges, fetch.budget, event);
    if (acquired.length > 0) return { acquired, records: read.batchesOf(acquired), read: result };

    // Everything was archived. A timer keeps a long aborted transaction from blocking the broker.
    clock.schedule(0, () => this.wake());
    return undefined;
  }

  #endOffset(): number {
    return this.#options.partition.readableEndOffset(this.#options.config().isolationLevel);
  }

  #onReadFailed(error: unknown): void {
    const message = "The log could not be read.";
    this.failAll({ error: this.#options.partition.errorOf(error), message });
  }
}
