import type { Clock } from "@naru/runtime";
import type { Steps } from "../state/steps.ts";

/** The event loop is to get a turn every 10 ms. Sending a slice's results takes as long again. */
const SLICE_MS = 2;
/** A virtual clock stands still meanwhile, so steps are counted, too. */
const SLICE_STEPS_MAX = 10_000;

/** Cuts synchronous work into slices. All work of an instance in one turn shares one slice. */
export class Pacer {
  readonly #clock: Clock;
  /** undefined until the first step of a turn. */
  #endMs: number | undefined;
  #stepCount = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Counts a step, and says whether the slice is over. */
  isSpent(): boolean {
    const nowMs = this.#clock.monotonicMs();
    if (this.#endMs === undefined) {
      [this.#endMs, this.#stepCount] = [nowMs + SLICE_MS, 0];
      this.#clock.atEndOfTurn(() => (this.#endMs = undefined));
    }
    this.#stepCount += 1;
    return nowMs >= this.#endMs || this.#stepCount > SLICE_STEPS_MAX;
  }

  /** Resolves when the event loop has had its turn. */
  pause(): Promise<void> {
    return new Promise((resolve) => this.#clock.atEndOfTurn(resolve));
  }

  async run(steps: Steps, afterSlice?: () => Promise<void>): Promise<void> {
    while (steps.next().done !== true) {
      if (!this.isSpent()) continue;
      await afterSlice?.();
      await this.pause();
    }
  }
}
