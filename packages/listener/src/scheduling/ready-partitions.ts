import { Fifo } from "@naru/runtime";
import type { Work } from "../delivery/running-batch.ts";
import type { PartitionWorker } from "./partition-worker.ts";

/** Chooses the partition that gets the next free slot. */
export interface SlotSource {
  /** Whether `next` would return nothing at any time. */
  readonly isEmpty: boolean;
  /** Whether enough first attempts wait for a slot that more records would only wait. */
  readonly hasBacklog: boolean;
  /** Adds a partition that may have ready deliveries. */
  add(worker: PartitionWorker): void;
  /** Returns the next partition that has work for a slot. `take` must follow. */
  next(nowMs: number): PartitionWorker | undefined;
  take(worker: PartitionWorker): Work<PartitionWorker>;
}

/**
 * Serves the partitions that have ready deliveries round-robin. The live partitions of a rotating
 * listener take turns with the others, because they can outnumber the few backlogs in memory.
 */
export class ReadyPartitions implements SlotSource {
  readonly #live = new Fifo<PartitionWorker>();
  readonly #others = new Fifo<PartitionWorker>();
  #isLiveNext = false;

  get isEmpty(): boolean {
    return this.#live.size === 0 && this.#others.size === 0;
  }

  /** Whether more backlogs wait for a first attempt than for a retry. Retries may never end. */
  get hasBacklog(): boolean {
    const backlogs = [...this.#others, ...this.#live].filter((worker) => !isLive(worker));
    return backlogs.filter((worker) => worker.hasFirstAttempt).length > backlogs.length / 2;
  }

  add(worker: PartitionWorker): void {
    if (worker.isQueued || !worker.hasReady) return;
    worker.isQueued = true;
    (isLive(worker) ? this.#live : this.#others).push(worker);
  }

  next(): PartitionWorker | undefined {
    while (!this.isEmpty) {
      const isLiveTurn = this.#live.size > 0 && (this.#isLiveNext || this.#others.size === 0);
      const worker = (isLiveTurn ? this.#live : this.#others).shift()!;
      worker.isQueued = false;
      if (!worker.hasReady) continue;

      this.#isLiveNext = !isLiveTurn;
      return worker;
    }
    return undefined;
  }

  take(worker: PartitionWorker): Work<PartitionWorker> {
    const work = worker.take()!;
    this.add(worker);
    return work;
  }
}

function isLive({ source }: PartitionWorker): boolean {
  return source.hasSkippedRotation();
}
