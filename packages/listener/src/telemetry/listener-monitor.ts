import type { Clock, Logger, Timer } from "@naru/runtime";
import type { Delivery } from "../delivery/delivery.ts";
import type { Call } from "../delivery/tries.ts";
import type { Emitter, ListenerEvents } from "../events.ts";

export interface ListenerWatchOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly events: Emitter<ListenerEvents>;
  readonly idleAfterMs: number;
  readonly stuckAfterMs: number;
  /** What the listener has and is not done. */
  readonly open: () => Iterable<Delivery>;
}

/** Tells of a listener that has nothing to do, and of records that are never done. */
export class ListenerWatch {
  readonly #options: ListenerWatchOptions;
  /** When each record that is stuck is told of the next time. */
  readonly #nextMs = new WeakMap<Delivery, number>();
  /** When a handler was last called. */
  #activeMs = 0;
  #toldIdleMs = 0;
  #timer: Timer | undefined;

  constructor(options: ListenerWatchOptions) {
    this.#options = options;
  }

  start(): void {
    if (this.#timer !== undefined) return;
    this.#activeMs = this.#options.clock.monotonicMs();
    this.#toldIdleMs = this.#activeMs;
    this.#look();
  }

  stop(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  /** The same call, whose beginnings are noted. */
  watched(call: Call): Call {
    const { clock } = this.#options;
    return (delivery) => {
      this.#activeMs = clock.monotonicMs();
      if (delivery.beganMs < 0) delivery.beganMs = this.#activeMs;
      return call(delivery);
    };
  }

  /** What begins after this look is due after the next one. */
  #look(): void {
    const { clock, events, idleAfterMs, stuckAfterMs, open } = this.#options;
    const nowMs = clock.monotonicMs();
    let nextMs = nowMs + stuckAfterMs;
    let isIdle = true;
    for (const delivery of open()) {
      isIdle = false;
      if (delivery.beganMs < 0) continue;
      const dueMs = this.#nextMs.get(delivery) ?? delivery.beganMs + stuckAfterMs;
      if (dueMs > nowMs) nextMs = Math.min(nextMs, dueMs);
      else this.#stuck(delivery, nowMs);
    }
    if (nowMs >= Math.max(this.#activeMs, this.#toldIdleMs) + idleAfterMs) {
      if (isIdle) events.emit("idle", { idleMs: nowMs - this.#activeMs });
      this.#toldIdleMs = nowMs;
    }
    nextMs = Math.min(nextMs, Math.max(this.#activeMs, this.#toldIdleMs) + idleAfterMs);
    this.#timer = clock.schedule(nextMs - nowMs, () => this.#look());
  }

  #stuck(delivery: Delivery, nowMs: number): void {
    const { record, attempt, beganMs } = delivery;
    const durationMs = nowMs - beganMs;
    this.#nextMs.set(delivery, nowMs + this.#options.stuckAfterMs);
    const place = `${record.topic}-${record.partition} at offset ${record.offset}`;
    this.#options.logger.warn(
      `listener: ${place} is not done after ${Math.round(durationMs / 1_000)} s, at try ${attempt}.`,
    );
    this.#options.events.emit("stuck", { record, attempt, durationMs });
  }
}
