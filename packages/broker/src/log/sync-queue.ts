import { Semaphore } from "./semaphore.ts";

/**
 * One less than the size of Node's thread pool, so that a quiet log or a read finds a free thread.
 */
const RUNNING_MAX = 3;
/** A log counts as busy for this many syncs after a write overlapped one of its syncs. */
const BUSY_SYNC_COUNT = 4;

/**
 * Limits the concurrent syncs of busy logs, which improves acks=all throughput.
 *
 * A sync can be credited only with the data written before it was submitted to Node. If it waits in
 * Node's thread pool queue, the writes made in the meantime need another sync. Waiting in this
 * queue instead lets one sync cover them.
 */
export class SyncQueue extends Semaphore {
  constructor() {
    super(RUNNING_MAX);
  }
}

/**
 * One log's handle on the queue. A quiet log gains nothing by waiting, so it bypasses the queue.
 */
export class SyncQueueHandle {
  readonly #queue: SyncQueue;
  #busyCount = 0;
  #isInQueue = false;

  constructor(queue: SyncQueue) {
    this.#queue = queue;
  }

  /**
   * Like `SyncQueue.acquire`. Syncing a whole segment may take seconds, so it bypasses the queue.
   */
  acquire({ isWholeSegment }: { isWholeSegment: boolean }): Promise<void> | undefined {
    this.#isInQueue = this.#busyCount > 0 && !isWholeSegment;
    return this.#isInQueue ? this.#queue.acquire() : undefined;
  }

  release({ wasWrittenTo }: { wasWrittenTo: boolean }): void {
    if (this.#isInQueue) this.#queue.release();
    this.#busyCount = wasWrittenTo ? BUSY_SYNC_COUNT : Math.max(0, this.#busyCount - 1);
  }
}
