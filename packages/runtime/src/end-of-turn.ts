/**
 * The most rounds of callbacks in a turn. Writing, acknowledging and sending appends takes far
 * fewer.
 */
const PASSES_MAX = 64;

/** The callbacks that wait for the end of a turn of the event loop. */
export class EndOfTurn {
  #callbacks: (() => void)[] = [];
  readonly #postponed: (() => void)[] = [];

  get isEmpty(): boolean {
    return this.#callbacks.length === 0;
  }

  add(callback: () => void): void {
    this.#callbacks.push(callback);
  }

  /** For a callback that is running: `callback` waits for the next `run`. */
  postpone(callback: () => void): void {
    this.#postponed.push(callback);
  }

  /**
   * Runs the callbacks in order, and those that they add. After an exception, or when they keep
   * adding others, the rest runs in the next turn, so that the event loop is not blocked.
   */
  run(): void {
    const callbacks = this.#callbacks;
    let done = 0;
    try {
      for (let pass = 0; pass < PASSES_MAX; pass += 1) {
        const end = callbacks.length;
        while (done < end) {
          done += 1;
          callbacks[done - 1]!();
        }
      }
    } finally {
      this.#callbacks = callbacks.slice(done);
      if (this.#postponed.length > 0) this.#callbacks.push(...this.#postponed.splice(0));
    }
  }
}
