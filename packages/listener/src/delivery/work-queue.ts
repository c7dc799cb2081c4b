import { Fifo, toError, type Clock } from "@naru/runtime";
import type { Delivery } from "./delivery.ts";
import type { PartitionWorker } from "./partition-worker.ts";

/** The result of an attempt. */
export type Verdict =
  /** Processed. The committed offset may pass the delivery. */
  | "done"
  /** Pauses the partition. The delivery is retried when the partition is resumed. */
  | "stop"
  /** Calls `process` again at this time, in monotonic milliseconds. */
  | { readonly retryAtMs: number };

/** A partly processed batch. `left` is unprocessed, and `verdict` applies to its first delivery. */
export interface PartlyDone {
  readonly left: readonly Delivery[];
  readonly verdict: Exclude<Verdict, "done">;
}

export type Outcome = Verdict | PartlyDone;

/** Processes a delivery. An exception is an internal error, and stops the partition. */
export type Process = (delivery: Delivery, work: PartitionWorker) => Outcome | Promise<Outcome>;

/** A `Process` without transactions, which needs no partition. */
export type PlainProcess = (delivery: Delivery) => Outcome | Promise<Outcome>;

export interface WorkQueueOptions {
  readonly clock: Clock;
  /** Maximum deliveries in progress, across all partitions. */
  readonly concurrency: number;
  readonly process: Process;
  readonly onDone: (work: PartitionWorker) => void;
  /** Called when `process` throws. The partition is stopped. */
  readonly onFault: (work: PartitionWorker, error: Error) => void;
}

/** Processes ready deliveries round-robin across partitions, up to `concurrency` at a time. */
export class WorkQueue {
  readonly #options: WorkQueueOptions;
  readonly #turns = new Fifo<PartitionWorker>();
  /** The number of concurrency slots in use. */
  #handCount = 0;

  constructor(options: WorkQueueOptions) {
    this.#options = options;
  }

  get isSaturated(): boolean {
    return this.#handCount >= this.#options.concurrency;
  }

  /** Schedules a partition that may have ready deliveries. */
  wake(work: PartitionWorker): void {
    this.#queue(work);
    this.#raiseHands();
  }

  /**
   * Stops waiting for a partition's running deliveries. Aborts their signals and frees their slots.
   */
  abandon(work: PartitionWorker, reason: string): void {
    const abandoned = work.abandon();
    this.#handCount -= abandoned.length;
    for (const delivery of abandoned) delivery.endTry(new Error(reason));
    this.#raiseHands();
  }

  #raiseHands(): void {
    while (this.#handCount < this.#options.concurrency) {
      const work = this.#next();
      if (work === undefined) return;
      this.#handCount += 1;
      void this.#work(work);
    }
  }

  /** The loop of one concurrency slot. Processes deliveries until none is ready. */
  async #work(first: PartitionWorker): Promise<void> {
    for (let work: PartitionWorker | undefined = first; work !== undefined; work = this.#next()) {
      const delivery = work.take()!;
      this.#queue(work);
      let outcome: Outcome;
      try {
        const worked = this.#options.process(delivery, work);
        outcome = worked instanceof Promise ? await worked : worked;
      } catch (error) {
        outcome = "stop";
        if (!delivery.isAbandoned) this.#fault(work, delivery, toError(error));
      }
      // `abandon` has already released this slot.
      if (delivery.isAbandoned) return;
      if (typeof outcome === "object" && "left" in outcome) {
        work.split(delivery, outcome.left);
        this.#options.onDone(work);
        this.#judge(work, outcome.left[0]!, outcome.verdict);
      } else this.#judge(work, delivery, outcome);
      // Finishing one delivery may have unblocked several others.
      if (this.#turns.size > 0) this.#raiseHands();
    }
    this.#handCount -= 1;
  }

  #fault(work: PartitionWorker, { record }: Delivery, error: Error): void {
    work.stoppedBy ??= { offset: record.offset, reason: error.message };
    this.#options.onFault(work, error);
  }

  #judge(work: PartitionWorker, delivery: Delivery, verdict: Verdict): void {
    if (verdict === "done") {
      work.finish(delivery);
      this.#options.onDone(work);
    } else {
      work.setAside(delivery);
      if (verdict === "stop") {
        const reason = delivery.failure?.message ?? "the record could not be processed";
        work.stoppedBy ??= { offset: delivery.record.offset, reason };
        work.isPaused = true;
        work.tryAgain(delivery);
      } else this.#tryLater(work, delivery, verdict.retryAtMs);
    }
    this.#queue(work);
  }

  #tryLater(work: PartitionWorker, delivery: Delivery, atMs: number): void {
    if (work.isClosed) return;
    const { clock } = this.#options;
    delivery.retryTimer = clock.schedule(Math.max(0, atMs - clock.monotonicMs()), () => {
      delivery.retryTimer = undefined;
      work.tryAgain(delivery);
      this.wake(work);
    });
  }

  #queue(work: PartitionWorker): void {
    if (work.isQueued || !work.hasReady) return;
    work.isQueued = true;
    this.#turns.push(work);
  }

  /** Returns the next partition that has a ready delivery. */
  #next(): PartitionWorker | undefined {
    for (let work = this.#turns.shift(); work !== undefined; work = this.#turns.shift()) {
      work.isQueued = false;
      if (work.hasReady) return work;
    }
    return undefined;
  }
}
