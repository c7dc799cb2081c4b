import { Fifo, type Clock } from "@naru/runtime";
import type { Work } from "../delivery/running-batch.ts";
import type { PartitionWorker } from "./partition-worker.ts";

/** The most credit that the partitions without a backlog keep while none of them waits. */
const UNUSED_CREDIT_MS_MAX = 1_000;
/** The most credit for one backlog call, so that a hung call does not stop the backlogs later. */
const CALL_CREDIT_MS_MAX = 30_000;

/** Chooses the partition that gets the next free slot. */
export interface SlotSource {
  /** Whether `next` would return nothing at any time. */
  readonly isEmpty: boolean;
  /** Whether enough first attempts wait for a slot that more records would only wait. */
  hasBacklog(isRotating: boolean): boolean;
  /** Adds a partition that may have ready deliveries. */
  add(worker: PartitionWorker): void;
  /** Returns the next partition that has work for a slot. `take` must follow. */
  next(nowMs: number): PartitionWorker | undefined;
  take(worker: PartitionWorker): Work<PartitionWorker>;
  onCallEnded?(work: Work): void;
}

/**
 * Serves the partitions that have ready deliveries round-robin. The backlogs of a rotating listener
 * have their own queue, because few of them are in memory, and the others can outnumber them. The
 * others go first for as long as the backlogs' calls have taken, so each side gets half the time.
 */
export class ReadyPartitions implements SlotSource {
  readonly #backlogs = new Fifo<PartitionWorker>();
  readonly #others = new Fifo<PartitionWorker>();
  readonly #clock: Clock;
  /** The running calls of a listener that can have both kinds of partition. */
  readonly #calls: { work: Work; isBacklog: boolean; startMs: number }[] = [];
  /** The call time for which the other partitions go first. */
  #creditMs = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get isEmpty(): boolean {
    return this.#backlogs.size === 0 && this.#others.size === 0;
  }

  /** Whether more first attempts than retries wait for a slot. Retries may never end. */
  hasBacklog(isRotating: boolean): boolean {
    const all = [...this.#backlogs, ...this.#others];
    const waiting = isRotating ? all.filter(({ source }) => source.rotation() === "backlog") : all;
    return waiting.filter((worker) => worker.hasFirstAttempt).length > waiting.length / 2;
  }

  add(worker: PartitionWorker): void {
    if (worker.isQueued || !worker.hasReady) return;
    worker.isQueued = true;
    (isBacklog(worker) ? this.#backlogs : this.#others).push(worker);
  }

  next(): PartitionWorker | undefined {
    while (!this.isEmpty) {
      if (this.#others.size === 0) this.#creditMs = Math.min(this.#creditMs, UNUSED_CREDIT_MS_MAX);

      const isOthersTurn =
        this.#backlogs.size === 0 || (this.#creditMs > 0 && this.#others.size > 0);
      const worker = (isOthersTurn ? this.#others : this.#backlogs).shift()!;
      worker.isQueued = false;
      if (worker.hasReady) return worker;
    }
    return undefined;
  }

  take(worker: PartitionWorker): Work<PartitionWorker> {
    const work = worker.take()!;
    if (worker.keyBatches !== undefined)
      this.#calls.push({ work, isBacklog: isBacklog(worker), startMs: this.#clock.monotonicMs() });

    this.add(worker);
    return work;
  }

  onCallEnded(work: Work): void {
    if (this.#calls.length === 0) return;

    const index = this.#calls.findIndex((each) => each.work === work);
    if (index === -1) return;

    const call = this.#calls.splice(index, 1)[0]!;
    const durationMs = Math.max(1, this.#clock.monotonicMs() - call.startMs);
    const earnedMs = call.isBacklog ? Math.min(durationMs, CALL_CREDIT_MS_MAX) : -durationMs;
    this.#creditMs = Math.max(0, this.#creditMs + earnedMs);
  }
}

/** With partition order, every partition is read in rotation, so one queue is enough. */
function isBacklog({ source, keyBatches }: PartitionWorker): boolean {
  return keyBatches !== undefined && source.rotation() === "backlog";
}
