import { Fifo } from "@naru/runtime";
import type { Delivery } from "../delivery/delivery.ts";
import { workOf, type Work } from "../delivery/running-batch.ts";
import { takeRetryBatch } from "./key-batch.ts";
import type { PartitionWorker } from "./partition-worker.ts";

/** The part of the concurrency slots that retries may use. */
export const RETRY_SLOT_RATIO = 3 / 4;
/** Gives retries the same part of the calls when a rate limit, not the slots, is the bound. */
export const RETRY_STREAK_MAX = RETRY_SLOT_RATIO / (1 - RETRY_SLOT_RATIO);

/**
 * Admits retries whose backoff has ended, round-robin by partition and up to a limit at a time.
 * A partition can have thousands of failing records, whose slow attempts would occupy every slot.
 */
export class DueRetries {
  readonly #limit: number;
  readonly #onReady: (worker: PartitionWorker) => void;
  /** The non-empty queues, in the order of their next turn. */
  readonly #waiting = new Map<PartitionWorker, Fifo<Delivery>>();
  /** The retries that are ready or in progress. */
  readonly #admitted = new Map<Work, PartitionWorker>();
  /** The partitions whose last retry succeeded. Their retries may share key-ordered batches. */
  readonly #recovering = new WeakSet<PartitionWorker>();

  constructor(limit: number, onReady: (worker: PartitionWorker) => void) {
    this.#limit = limit;
    this.#onReady = onReady;
  }

  add(delivery: Delivery, worker: PartitionWorker): void {
    this.#waiting.getOrInsertComputed(worker, () => new Fifo()).push(delivery);
  }

  onAttemptEnded(work: Work, isDone: boolean): void {
    const worker = this.#admitted.size > 0 ? this.#admitted.get(work) : undefined;
    if (worker === undefined) return;

    this.#admitted.delete(work);
    if (isDone) this.#recovering.add(worker);
    else this.#recovering.delete(worker);
  }

  /** Makes the next retries ready. Those that cannot start do not count. */
  admit(): void {
    if (this.#waiting.size === 0) return;

    for (const [work, worker] of this.#admitted)
      if (!work.hasSlot && !isActive(worker)) this.#admitted.delete(work);

    // The iteration also visits the queues that move to the end.
    for (const [worker, queue] of this.#waiting) {
      // Mark: retries use all of their slots
      if (this.#admitted.size >= this.#limit) return;
      // These retries can share batches only if they stay here during the pause.
      // Mark: a retry becomes due in a paused partition
      if (worker.keyBatches !== undefined && worker.isPaused && !worker.isClosed) continue;

      const work = this.#takeNext(worker, queue);
      this.#waiting.delete(worker);
      if (queue.size > 0) this.#waiting.set(worker, queue);

      if (isActive(worker)) this.#admitted.set(work, worker);
      worker.requeue(work);
      this.#onReady(worker);
    }
  }

  #takeNext(worker: PartitionWorker, queue: Fifo<Delivery>): Work<PartitionWorker> {
    const limits = this.#recovering.has(worker) ? worker.keyBatches : undefined;
    if (limits === undefined) return queue.shift()!;
    return workOf(worker, takeRetryBatch(queue, limits.recordCountMax));
  }
}

function isActive({ isPaused, isClosed }: PartitionWorker): boolean {
  return !isPaused && !isClosed;
}
