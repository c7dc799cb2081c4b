import type { Clock, Timer } from "@naru/runtime";
import type { Job } from "./job.ts";

const DELAY_STEP_MS = 100;
const DELAY_MS_MAX = 10_000;
/** The next record is probably on its last delivery too, and a restart would archive it. */
const LAST_DELIVERY_DELAY_MS = 30_000;

/**
 * Slows acquisition while jobs keep failing, because a restart costs one delivery of every job in
 * backoff. It never stops acquisition: only a new record can tell an outage from a run of bad jobs.
 */
export class FailureBackpressure {
  readonly #clock: Clock;
  readonly #toleratedCount: number;
  readonly #onReady: () => void;
  /** The number of jobs that have failed since the last success. */
  #failedCount = 0;
  #delayMs = 0;
  #timer: Timer | undefined;

  constructor(clock: Clock, toleratedCount: number, onReady: () => void) {
    this.#clock = clock;
    this.#toleratedCount = toleratedCount;
    this.#onReady = onReady;
  }

  /** Maximum number of records to acquire now. */
  get allowance(): number {
    if (this.#delayMs === 0) return Infinity;
    return this.#timer === undefined ? 1 : 0;
  }

  /** Records the first failure of a job that stays locked. */
  recordFailure({ isLastDelivery, delivery }: Job): void {
    // A `Hold` is no sign of an outage.
    if (delivery.failure?.name === "Hold" && !isLastDelivery) return;

    this.#failedCount += 1;
    const excess = Math.max(0, this.#failedCount - this.#toleratedCount);
    this.#delayMs = isLastDelivery
      ? LAST_DELIVERY_DELAY_MS
      : Math.min(DELAY_MS_MAX, excess * DELAY_STEP_MS);
    this.restartDelay();
  }

  reset(): void {
    this.#failedCount = 0;
    this.#delayMs = 0;
    this.#timer?.cancel();
  }

  restartDelay(): void {
    if (this.#delayMs === 0) return;
    this.#timer?.cancel();
    this.#timer = this.#clock.schedule(this.#delayMs, () => {
      this.#timer = undefined;
      this.#onReady();
    });
  }
}
