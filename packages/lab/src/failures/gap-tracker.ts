import type { Clock } from "@naru/runtime";

/** Measures the longest time in which any partition had no event. */
export class GapTracker {
  readonly #clock: Clock;
  readonly #lastMs: Float64Array;
  #longestMs = 0;

  constructor(clock: Clock, partitionCount: number) {
    this.#clock = clock;
    this.#lastMs = new Float64Array(partitionCount).fill(clock.monotonicMs());
  }

  record(partition: number): void {
    const nowMs = this.#clock.monotonicMs();
    this.#longestMs = Math.max(this.#longestMs, nowMs - this.#lastMs[partition]!);
    this.#lastMs[partition] = nowMs;
  }

  /** Includes gaps that have not ended yet. */
  get longestSeconds(): number {
    const oldestMs = this.#lastMs.reduce((a, b) => Math.min(a, b));
    return Math.max(this.#longestMs, this.#clock.monotonicMs() - oldestMs) / 1_000;
  }
}
