import type { Clock, Timer } from "@naru/runtime";

/** A pause that ends by itself. It is independent of `pause`, `resume` and stopped partitions. */
export class TimedPause {
  readonly #clock: Clock;
  readonly #onEnd: () => void;
  #endMs = 0;
  #timer: Timer | undefined;

  constructor(clock: Clock, onEnd: () => void) {
    this.#clock = clock;
    this.#onEnd = onEnd;
  }

  get isActive(): boolean {
    return this.#timer !== undefined;
  }

  get remainingMs(): number {
    return this.isActive ? Math.max(1, Math.ceil(this.#endMs - this.#clock.monotonicMs())) : 0;
  }

  /** Starts the pause, or extends it. It is never shortened. */
  extend(durationMs: number): void {
    const endMs = this.#clock.monotonicMs() + durationMs;
    if (this.isActive && endMs <= this.#endMs) return;

    this.#timer?.cancel();
    this.#endMs = endMs;
    this.#timer = this.#clock.schedule(durationMs, () => {
      this.cancel();
      this.#onEnd();
    });
  }

  /** Ends the pause without calling `onEnd`. */
  cancel(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
  }
}
