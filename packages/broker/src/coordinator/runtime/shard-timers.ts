import { scheduleExpiry, type Clock, type Timer as ClockTimer } from "@naru/runtime";
import type { TimerRequest } from "./step.ts";

/** A shard's timers, by key. An expired timer passes its event to the callback. */
export class ShardTimers<Timer> {
  readonly #clock: Clock;
  readonly #onExpired: (timer: Timer) => void;
  readonly #timers = new Map<string, ClockTimer>();

  constructor(clock: Clock, onExpired: (timer: Timer) => void) {
    this.#clock = clock;
    this.#onExpired = onExpired;
  }

  set({ key, delayMs, event }: TimerRequest<Timer>): void {
    this.#timers.get(key)?.cancel();
    this.#timers.delete(key);
    if (event === undefined) return;
    const timer = scheduleExpiry(this.#clock, delayMs, () => {
      this.#timers.delete(key);
      this.#onExpired(event);
    });
    this.#timers.set(key, timer);
  }

  cancelAll(): void {
    for (const timer of this.#timers.values()) timer.cancel();
    this.#timers.clear();
  }
}
