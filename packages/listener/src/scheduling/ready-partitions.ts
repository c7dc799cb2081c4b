import { Fifo, type Clock } from "@naru/runtime";
import type { Work } from "../delivery/running-batch.ts";
import type { PartitionWorker } from "./partition-worker.ts";

/** Limits the credit of live partitions, which would otherwise grow while they need little time. */
const CREDIT_MS_MAX = 1_000;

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
  onCallEnded?(work: Work): void;
}

/**
 * Serves the partitions that have ready deliveries round-robin. The live partitions of a rotating
 * listener have their own queue, because they can outnumber the few backlogs in memory. They go
 * first for as much time as the calls of the others have taken, so each side can get half of it.
 */
export class ReadyPartitions implements SlotSource {
  readonly #live = new Fifo<PartitionWorker>();
  readonly #others = new Fifo<PartitionWorker>();
  readonly #clock: Clock;
  /** The running calls of a listener that may have live partitions. */
  readonly #calls = new Map<Work, { readonly isLive: boolean; readonly startMs: number }>();
  /** The call time for which live partitions go first. */
  #liveCreditMs = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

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
      const isLiveTurn = this.#live.size > 0 && (this.#liveCreditMs > 0 || this.#others.size === 0);
      const worker = (isLiveTurn ? this.#live : this.#others).shift()!;
      worker.isQueued = false;
      if (worker.hasReady) return worker;
    }
    return undefined;
  }

  take(worker: PartitionWorker): Work<PartitionWorker> {
    const work = worker.take()!;
    if (worker.keyBatches !== undefined)
      this.#calls.set(work, { isLive: isLive(worker), startMs: this.#clock.monotonicMs() });

    this.add(worker);
    return work;
  }

  onCallEnded(work: Work): void {
    const call = this.#calls.size > 0 ? this.#calls.get(work) : undefined;
    if (call === undefined) return;

    this.#calls.delete(work);
    const durationMs = Math.max(1, this.#clock.monotonicMs() - call.startMs);
    const creditMs = this.#liveCreditMs + (call.isLive ? -durationMs : durationMs);
    this.#liveCreditMs = Math.min(Math.max(creditMs, 0), CREDIT_MS_MAX);
  }
}

function isLive({ source }: PartitionWorker): boolean {
  return source.hasSkippedRotation();
}
