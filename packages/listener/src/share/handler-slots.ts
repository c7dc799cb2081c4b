import { Fifo } from "@naru/runtime";

/** A semaphore that limits the concurrent handler calls of a listener. */
export class HandlerSlots {
  freeCount: number;
  readonly #waiting = new Fifo<() => void>();
  readonly #onFree: () => void;

  constructor(count: number, onFree: () => void) {
    this.freeCount = count;
    this.#onFree = onFree;
  }

  /** Runs `work` as soon as a slot is free, in the order of the calls. */
  async run<Result>(work: () => Promise<Result>): Promise<Result> {
    if (this.freeCount > 0) this.freeCount -= 1;
    else
      await new Promise<void>((resolve) => {
        this.#waiting.push(resolve);
      });
    try {
      return await work();
    } finally {
      const next = this.#waiting.shift();
      if (next === undefined) this.freeCount += 1;
      (next ?? this.#onFree)();
    }
  }
}
