/**
 * Maximum rounds of nested callbacks per event-loop iteration. Writing, acknowledging and sending
 * appends takes far fewer.
 */
const PASSES_MAX = 64;

/** A queue of callbacks to run at the end of an event-loop iteration. */
export class EndOfTurn {
  #callbacks: (() => void)[] = [];
  readonly #postponed: (() => void)[] = [];

  get isEmpty(): boolean {
    return this.#callbacks.length === 0;
  }

  add(callback: () => void): void {
    this.#callbacks.push(callback);
  }

  /** Defers `callback` to the next `run`. Call it only from a running callback. */
  postpone(callback: () => void): void {
    this.#postponed.push(callback);
  }

  /**
   * Runs the callbacks in order, including any that they add. After an exception or PASSES_MAX
   * rounds, the rest stay queued for the next iteration, so that the event loop is not blocked.
   */
  run(): void {
    const callbacks = this.#callbacks;
    let runCount = 0;
    try {
      for (let pass = 0; pass < PASSES_MAX; pass += 1) {
        const end = callbacks.length;
        while (runCount < end) {
          runCount += 1;
          callbacks[runCount - 1]!();
        }
      }
    } finally {
      this.#callbacks = callbacks.slice(runCount);
      if (this.#postponed.length > 0) this.#callbacks.push(...this.#postponed.splice(0));
    }
  }
}
