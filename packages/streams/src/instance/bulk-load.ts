import { SortedRuns } from "../state/sorted-runs.ts";
import type { Steps } from "../state/steps.ts";
import type { Checkpoint, SpillFile, Write } from "../state/storage.ts";
import type { Store } from "../state/store.ts";
import { sizeOf } from "../state/write-layer.ts";
import { PENDING_BYTES_MAX, type InstanceParts } from "./instance-parts.ts";

/** Limits the reading that a crash or a suspension loses, because runs are not durable. */
const MERGE_INTERVAL_MS = 60_000;

/** Collects restored rows in sorted runs, and writes them to the storage in key order. */
export class BulkLoad {
  readonly #parts: InstanceParts;
  readonly #store: Store;
  readonly #runs: SortedRuns;
  readonly #mergeAtMs: number;
  #isMerged = false;

  constructor(parts: InstanceParts, store: Store, file: SpillFile) {
    this.#parts = parts;
    this.#store = store;
    this.#runs = new SortedRuns(file);
    this.#mergeAtMs = parts.kafka.runtime.clock.monotonicMs() + MERGE_INTERVAL_MS;
  }

  get isMergeDue(): boolean {
    return this.#runs.isFull || this.#parts.kafka.runtime.clock.monotonicMs() >= this.#mergeAtMs;
  }

  /** Moves the store's pending writes to a new run. The store cannot read them until `merge`. */
  *spill(): Steps {
    const { logged, liveFrom } = this.#store;
    yield* this.#runs.add(yield* logged.takePending(liveFrom));
  }

  /**
   * Writes the runs and the pending writes to the storage. Each batch is committed with
   * `priorCheckpoint`, the checkpoint that precedes the runs, so restoring from it repairs an
   * interrupted merge.
   */
  async merge(priorCheckpoint: Checkpoint, signal: AbortSignal): Promise<void> {
    const { timeSlicer, kafka } = this.#parts;
    const { logged } = this.#store;
    await timeSlicer.run(this.spill());

    const writes = this.#runs.merge();
    while (!this.#isMerged) {
      signal.throwIfAborted();
      await timeSlicer.run(this.#writeBatch(writes));
      logged.commit(priorCheckpoint);
      await logged.storage.afterCommit?.(kafka.runtime.workers);
    }
  }

  close(): void {
    this.#runs.close();
  }

  *#writeBatch(writes: Iterator<Write, undefined>): Steps {
    for (let batchBytes = 0; batchBytes < PENDING_BYTES_MAX;) {
      const write = writes.next().value;
      this.#isMerged = write === undefined;
      if (write === undefined) return;

      this.#store.logged.storage.write(write);
      batchBytes += sizeOf(write);
      yield;
    }
  }
}
