import type { Clock } from "@naru/runtime";

/** The minimum sleep. Shorter delays accumulate until they reach it. */
const WINDOW_MS = 300;

/** Limits bytes per second. Idle time does not accumulate credit for a later burst. */
export class Throttle {
  readonly #clock: Clock;
  readonly #bytesPerSecond: () => number;
  /** The time at which the bytes recorded so far no longer exceed the rate. */
  #dueMs = 0;

  constructor(clock: Clock, bytesPerSecond: () => number) {
    this.#clock = clock;
    this.#bytesPerSecond = bytesPerSecond;
  }

  /** Records `bytes`, and sleeps if the rate is exceeded. */
  async acquire(bytes: number, signal: AbortSignal | undefined): Promise<void> {
    const nowMs = this.#clock.monotonicMs();
    const bytesPerSecond = Math.max(1, this.#bytesPerSecond());
    this.#dueMs = Math.max(this.#dueMs, nowMs) + (bytes * 1000) / bytesPerSecond;
    const waitMs = this.#dueMs - nowMs;
    if (waitMs >= WINDOW_MS) await this.#clock.after(waitMs, signal);
  }
}
