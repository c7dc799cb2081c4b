import { Semaphore } from "./semaphore.ts";

/** One less than Node has threads for files, so that a quiet log or a read finds one free. */
const RUNNING_MAX = 3;
/** A log counts as busy for so many syncs after it was written to during one. */
const BUSY_SYNC_COUNT = 4;

/**
 * The order in which busy logs sync. It serves the bench rows of acks=all.
 *
 * A sync counts for what was written when Node was asked for it. One that waits for a thread inside
 * Node misses all that is written meanwhile, and is followed by another. Here it waits before Node
 * is asked, and so covers more.
 */
export class SyncQueue extends Semaphore {
  constructor() {
    super(RUNNING_MAX);
  }
}

/** One log's use of the queue. A quiet log gains nothing by waiting, and passes it by. */
export class SyncQueuePlace {
  readonly #queue: SyncQueue;
  #busyCount = 0;
  #isInQueue = false;

  constructor(queue: SyncQueue) {
    this.#queue = queue;
  }

  /** As `SyncQueue.enter`. A whole segment may take seconds, and must not hold up the others. */
  enter({ isWholeSegment }: { isWholeSegment: boolean }): Promise<void> | undefined {
    this.#isInQueue = this.#busyCount > 0 && !isWholeSegment;
    return this.#isInQueue ? this.#queue.enter() : undefined;
  }

  leave({ wasWrittenTo }: { wasWrittenTo: boolean }): void {
    if (this.#isInQueue) this.#queue.leave();
    this.#busyCount = wasWrittenTo ? BUSY_SYNC_COUNT : Math.max(0, this.#busyCount - 1);
  }
}
