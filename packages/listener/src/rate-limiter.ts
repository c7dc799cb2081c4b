import type { Clock, Timer } from "@naru/runtime";
import type { WorkItem } from "./delivery/work-item.ts";

/** A limit on the handler calls that a listener starts in one process. */
export interface RateLimit {
  /** Maximum calls in any period of `perMs`. A batch is one call. */
  readonly calls: number;
  readonly perMs: number;
}

/** Added to each period, because timers are late and requests take different times to arrive. */
const MARGIN = { ratio: 0.02, msMax: 100 };

/** Spaces calls evenly. An idle time saves up no calls. */
export class RateLimiter {
  readonly #clock: Clock;
  readonly #intervalMs: number;
  readonly #marginMs: number;
  /** In the order of their next turn. */
  readonly #waiters = new Set<() => void>();
  /** How long `respacing` has delayed a call, by its signal. */
  readonly #respacedMs = new WeakMap<AbortSignal, number>();
  #nextMs = -Infinity;
  #nextRespacedMs = -Infinity;
  #timer: Timer | undefined;

  constructor({ calls, perMs }: RateLimit, clock: Clock) {
    const marginMs = Math.min(perMs * MARGIN.ratio, MARGIN.msMax);
    this.#clock = clock;
    this.#intervalMs = (perMs + marginMs) / calls;
    this.#marginMs = marginMs;
  }

  /** Returns whether a call may start now. If not, `waiter` is called when it has its turn. */
  allows(waiter: () => void): boolean {
    if (this.#clock.monotonicMs() >= this.#nextMs) return true;

    this.#waiters.add(waiter);
    this.#schedule();
    return false;
  }

  /** Counts a call that started at this time. */
  count(startMs: number): void {
    // A slightly late call keeps the schedule, so that one timer can start several calls.
    const isOnSchedule = startMs - this.#nextMs <= this.#marginMs / 2;
    this.#nextMs = (isOnSchedule ? this.#nextMs : startMs) + this.#intervalMs;
  }

  /** Wraps a processing step, which counts if it begins an attempt. Others call no handler. */
  counting<Args extends [WorkItem, ...unknown[]], Result>(
    process: (...args: Args) => Result,
  ): (...args: Args) => Result {
    return (...args) => {
      const { callCount } = args[0];
      this.count(this.#clock.monotonicMs());
      const result = process(...args);
      if (args[0].callCount === callCount) this.#nextMs -= this.#intervalMs;
      return result;
    };
  }

  /**
   * Wraps a handler to keep its calls apart if they have caught up with each other since they were
   * counted, as they do behind the download of a schema or the start of a transaction.
   */
  respacing(handler: (message: never, input: never) => unknown): typeof handler {
    return (message, input: { readonly signal: AbortSignal }) => {
      const nowMs = this.#clock.monotonicMs();
      const waitMs = this.#nextRespacedMs - this.#marginMs - nowMs;
      this.#nextRespacedMs = Math.max(this.#nextRespacedMs, nowMs) + this.#intervalMs;
      if (waitMs <= 0) return handler(message, input as never);

      this.#nextMs = Math.max(this.#nextMs, this.#nextRespacedMs);
      this.#respacedMs.set(input.signal, waitMs);
      return this.#clock.after(waitMs, input.signal).then(() => handler(message, input as never));
    };
  }

  /** Returns how long `respacing` delays the running attempt. */
  respacedMsOf({ signal }: WorkItem): number {
    return this.#respacedMs.get(signal) ?? 0;
  }

  /** Returns how many calls can start within this time. */
  capacityWithin(durationMs: number): number {
    const waitMs = Math.max(0, this.#nextMs - this.#clock.monotonicMs());
    return Math.max(0, Math.floor((durationMs - waitMs) / this.#intervalMs) + 1);
  }

  isWaiting(waiter: () => void): boolean {
    return this.#waiters.has(waiter);
  }

  /** Removes a waiter, and cancels the timer of the last one. */
  cancel(waiter: () => void): void {
    this.#waiters.delete(waiter);
    if (this.#waiters.size > 0) return;

    this.#timer?.cancel();
    this.#timer = undefined;
  }

  #schedule(): void {
    const waitMs = Math.max(0, this.#nextMs - this.#clock.monotonicMs());
    this.#timer ??= this.#clock.schedule(waitMs, () => this.#wakeWaiters());
  }

  #wakeWaiters(): void {
    this.#timer = undefined;

    for (const waiter of Array.from(this.#waiters)) {
      if (this.#clock.monotonicMs() < this.#nextMs) break;
      if (this.#waiters.delete(waiter)) waiter();
    }
    if (this.#waiters.size > 0) this.#schedule();
  }
}
