import { scheduleExpiry, type Clock, type Timer as ClockTimer } from "@naru/runtime";
import type { TimerRequest } from "./step.ts";

/** A shard's timers, by key. An expired timer passes its event to the callback. */
export class ShardTimers<Timer> {
  readonly #clock: Clock;
  readonly #expired: (timer: Timer) => void;
  readonly #armed = new Map<string, ClockTimer>();

  constructor(clock: Clock, expired: (timer: Timer) => void) {
    this.#clock = clock;
    this.#expired = expired;
  }

  set({ key, delayMs, event }: TimerRequest<Timer>): void {
    this.#armed.get(key)?.cancel();
    this.#armed.delete(key);
    if (event === undefined) return;
    const timer = scheduleExpiry(this.#clock, delayMs, () => {
      this.#armed.delete(key);
      this.#expired(event);
    });
    this.#armed.set(key, timer);
  }

  cancelAll(): void {
    for (const timer of this.#armed.values()) timer.cancel();
    this.#armed.clear();
  }
}
