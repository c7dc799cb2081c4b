import type { AssignedPartition } from "./assigned-partition.ts";

/**
 * Tracks the record, batch or poll that was delivered but is not yet processed. It counts as
 * processed when the application requests the next one. Revocation waits until then.
 */
export class UnprocessedRecords {
  /** A record, a batch or a poll always belongs to a single partition. */
  #partition: AssignedPartition | undefined;
  #waiters: (() => void)[] = [];

  get isEmpty(): boolean {
    return this.#partition === undefined;
  }

  add(partition: AssignedPartition): void {
    this.#partition = partition;
  }

  /** Marks all delivered records as processed, because the application requested more. */
  markProcessed(): void {
    if (this.#partition === undefined) return;
    this.#partition.done = this.#partition.position;
    this.#clear();
  }

  /**
   * Rewinds after the application left the loop. Records not committed manually are redelivered.
   */
  rewind(): void {
    this.#partition?.rewind();
    this.#clear();
  }

  /** Resolves when these partitions have no unprocessed records. */
  async waitUntilProcessed(partitions: Iterable<AssignedPartition>): Promise<void> {
    while ([...partitions].some((partition) => partition === this.#partition)) {
      await new Promise<void>((resolve) => {
        this.#waiters.push(resolve);
      });
    }
  }

  #clear(): void {
    this.#partition = undefined;
    const waiters = this.#waiters;
    if (waiters.length === 0) return;
    this.#waiters = [];
    for (const resolve of waiters) resolve();
  }
}
