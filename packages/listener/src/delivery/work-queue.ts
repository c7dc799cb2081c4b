import { Fifo, toError, type Clock } from "@naru/runtime";
import type { Delivery } from "./delivery.ts";
import type { PartitionWorker } from "./partition-worker.ts";

/** What became of a try. */
export type Verdict =
  /** Done: the committed offset may pass it. */
  | "done"
  /** Its partition is paused: whoever resumes it has the delivery tried again. */
  | "stop"
  /** Not done: `process` is called again at this time, in monotonic milliseconds. */
  | { readonly retryAtMs: number };

/** Of a batch only `left` is not done; the verdict is about the first of them. */
export interface PartlyDone {
  readonly left: readonly Delivery[];
  readonly verdict: Exclude<Verdict, "done">;
}

export type Outcome = Verdict | PartlyDone;

/** Works on a delivery. What it throws is the listener's own fault, and stops the partition. */
export type Process = (delivery: Delivery, work: PartitionWorker) => Outcome | Promise<Outcome>;

/** A `Process` without transactions, which needs no partition. */
export type PlainProcess = (delivery: Delivery) => Outcome | Promise<Outcome>;

export interface WorkQueueOptions {
  readonly clock: Clock;
  /** Deliveries in work at once, over all partitions. */
  readonly concurrency: number;
  readonly process: Process;
  readonly onDone: (work: PartitionWorker) => void;
  /** `process` has thrown, and the partition stops. */
  readonly onFault: (work: PartitionWorker, error: Error) => void;
}

/** Works on what is ready, partition by partition in turn, `concurrency` deliveries at once. */
export class WorkQueue {
  readonly #options: WorkQueueOptions;
  readonly #turns = new Fifo<PartitionWorker>();
  /** Hands that work now. */
  #handCount = 0;

  constructor(options: WorkQueueOptions) {
    this.#options = options;
  }

  get isSaturated(): boolean {
    return this.#handCount >= this.#options.concurrency;
  }

  /** Something of this partition may be ready now. */
  wake(work: PartitionWorker): void {
    this.#queue(work);
    this.#raiseHands();
  }

  /**
   * Waits no longer for what is in work of this partition: its signals abort, and others take the
   * places of those hands.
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

  /** One of `concurrency` hands: takes the next as soon as the last is done. */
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
      // Another hand has taken the place of this one.
      if (delivery.isAbandoned) return;
      if (typeof outcome === "object" && "left" in outcome) {
        work.split(delivery, outcome.left);
        this.#options.onDone(work);
        this.#judge(work, outcome.left[0]!, outcome.verdict);
      } else this.#judge(work, delivery, outcome);
      // One that is done may have been what several others waited for.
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

  /** The next partition that has something ready. */
  #next(): PartitionWorker | undefined {
    for (let work = this.#turns.shift(); work !== undefined; work = this.#turns.shift()) {
      work.isQueued = false;
      if (work.hasReady) return work;
    }
    return undefined;
  }
}
