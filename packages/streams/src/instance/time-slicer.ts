import type { Clock } from "@naru/runtime";
import type { WaitingSteps } from "../state/steps.ts";

/** The event loop should run every 10 ms. Sending a slice's results takes as long as the slice. */
const SLICE_MS = 2;
/** Steps are limited too, because a virtual clock does not advance during a slice. */
const SLICE_STEPS_MAX = 10_000;

/** Splits synchronous work into time slices. An instance has one slice per event-loop iteration. */
export class TimeSlicer {
  readonly #clock: Clock;
  /** undefined until the first step of a slice. */
  #endMs: number | undefined;
  #stepCount = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Counts a step, and returns whether the slice is over. */
  isSpent(): boolean {
    const nowMs = this.#clock.monotonicMs();
    if (this.#endMs === undefined) {
      [this.#endMs, this.#stepCount] = [nowMs + SLICE_MS, 0];
      this.#clock.atEndOfTurn(() => (this.#endMs = undefined));
    }
    this.#stepCount += 1;
    return nowMs >= this.#endMs || this.#stepCount > SLICE_STEPS_MAX;
  }

  /** Yields to the event loop. */
  pause(): Promise<void> {
    return new Promise((resolve) => this.#clock.atEndOfTurn(resolve));
  }

  async run(steps: WaitingSteps, afterSlice?: () => Promise<void>): Promise<void> {
    for (let step = steps.next(); step.done !== true; step = steps.next()) {
      if (step.value === undefined && !this.isSpent()) continue;
      await afterSlice?.();
      if (step.value !== undefined) await step.value;
      await this.pause();
    }
  }
}
