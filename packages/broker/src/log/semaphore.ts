import { Fifo } from "@naru/runtime";

/** Limits the number of tasks in flight. Further tasks start in arrival order. */
export class Semaphore {
  readonly #waiting = new Fifo<() => void>();
  #freeCount: number;

  constructor(permitCount: number) {
    this.#freeCount = permitCount;
  }

  /**
   * Acquires a permit. Returns a promise only if it must wait. The caller must then call `release`.
   */
  acquire(): Promise<void> | undefined {
    if (this.#freeCount === 0) return new Promise((resolve) => this.#waiting.push(resolve));
    this.#freeCount -= 1;
    return undefined;
  }

  release(): void {
    const next = this.#waiting.shift();
    if (next === undefined) this.#freeCount += 1;
    else next();
  }

  /** Runs a task, which must not wait for another task of this semaphore. */
  async run(task: () => Promise<void>): Promise<void> {
    const permit = this.acquire();
    if (permit !== undefined) await permit;
    try {
      await task();
    } finally {
      this.release();
    }
  }
}
