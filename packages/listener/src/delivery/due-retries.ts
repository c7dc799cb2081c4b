import { Fifo } from "@naru/runtime";
import type { Delivery } from "./delivery.ts";
import type { PartitionWorker } from "./partition-worker.ts";

/** The part of the concurrency slots that retries may use. */
export const RETRY_SLOT_RATIO = 3 / 4;

/**
 * Admits retries in the order in which their backoff ends, up to a limit at a time. A partition can
 * have thousands of failing records, whose slow attempts would otherwise occupy every slot.
 */
export class DueRetries {
  readonly #limit: number;
  readonly #onReady: (worker: PartitionWorker) => void;
  readonly #waiting = new Fifo<readonly [Delivery, PartitionWorker]>();
  /** The retries that are ready or in progress. */
  readonly #admitted = new Map<Delivery, PartitionWorker>();

  constructor(limit: number, onReady: (worker: PartitionWorker) => void) {
    this.#limit = limit;
    this.#onReady = onReady;
  }

  add(delivery: Delivery, worker: PartitionWorker): void {
    this.#waiting.push([delivery, worker]);
  }

  onAttemptEnded(delivery: Delivery): void {
    if (this.#admitted.size > 0) this.#admitted.delete(delivery);
  }

  /** Makes the longest waiting retries ready. Those that cannot start do not count. */
  admit(): void {
    if (this.#waiting.size === 0) return;

    for (const [delivery, worker] of this.#admitted)
      if (!delivery.isInProgress && !isActive(worker)) this.#admitted.delete(delivery);

    while (this.#waiting.size > 0 && this.#admitted.size < this.#limit) {
      const [delivery, worker] = this.#waiting.shift()!;
      if (isActive(worker)) this.#admitted.set(delivery, worker);
      worker.requeue(delivery);
      this.#onReady(worker);
    }
  }
}

function isActive({ isPaused, isClosed }: PartitionWorker): boolean {
  return !isPaused && !isClosed;
}
