import type { Clock, Timer } from "@naru/runtime";

interface PollTimerOptions {
  readonly clock: Clock;
  readonly maxPollIntervalMs: number;
  /** Returns when a caller was last waiting for records, which counts as polling. */
  readonly lastAwaitedMs: () => number;
  readonly onTimeout: () => void;
}

/** Detects that the application has not polled for `max.poll.interval.ms`. */
export class PollTimer {
  readonly #options: PollTimerOptions;
  #polledMs = 0;
  #timer: Timer | undefined;

  constructor(options: PollTimerOptions) {
    this.#options = options;
  }

  recordPoll(): void {
    this.#polledMs = this.#options.clock.monotonicMs();
  }

  start(): void {
    const { clock, maxPollIntervalMs, lastAwaitedMs, onTimeout } = this.#options;
    const leftMs = this.#polledMs + maxPollIntervalMs - clock.monotonicMs();

    this.cancel();
    this.#timer = clock.schedule(leftMs, () => {
      this.#polledMs = Math.max(this.#polledMs, lastAwaitedMs());
      // Compare against the deadline itself, because the remaining time may be lost to rounding.
      if (clock.monotonicMs() >= this.#polledMs + maxPollIntervalMs) onTimeout();
      else this.start();
    });
  }

  cancel(): void {
    this.#timer?.cancel();
  }
}
