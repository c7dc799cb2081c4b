import type { Clock } from "@naru/runtime";

const SLICE_MS = 5;
/** Steps are limited too, because a virtual clock does not advance during a slice. */
const SLICE_STEPS_MAX = 10_000;

/**
 * Limits how long a loop runs in one event-loop iteration. Awaiting a resolved promise lets no
 * timer or socket run, so a loop over buffered records would block heartbeats and the application.
 *
 *   while (slice.isSpent()) await slice.pause();
 *   step();
 *
 * Yield before taking the next record, so that a commit or a rebalance finds no record that was
 * taken but not delivered.
 */
export class TimeSlice {
  readonly #clock: Clock;
  readonly #durationMs: number;
  /** undefined until the first step of an event-loop iteration. */
  #endMs: number | undefined;
  #stepCount = 0;

  constructor(clock: Clock, durationMs = SLICE_MS) {
    this.#clock = clock;
    this.#durationMs = durationMs;
  }

  /** The number of steps in the current slice. */
  get stepCount(): number {
    return this.#stepCount;
  }

  /** Counts a step, and returns whether the slice is over. The first step may always run. */
  isSpent(nowMs: number = this.#clock.monotonicMs()): boolean {
    if (this.#endMs === undefined) {
      this.#endMs = nowMs + this.#durationMs;
      this.#stepCount = 0;
      this.#clock.atEndOfTurn(this.#end);
    }

    this.#stepCount += 1;
    return nowMs >= this.#endMs || this.#stepCount > SLICE_STEPS_MAX;
  }

  /** Yields to the event loop. */
  pause(): Promise<void> {
    return new Promise((resolve) => this.#clock.atEndOfTurn(resolve));
  }

  readonly #end = (): void => {
    this.#endMs = undefined;
  };
}
