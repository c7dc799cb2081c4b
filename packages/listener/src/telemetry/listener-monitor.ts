import type { Clock, Timer } from "@naru/runtime";
import type { Call } from "../attempts/attempts.ts";
import type { Delivery } from "../delivery/delivery.ts";
import type { Emitter, ListenerEvents } from "../events.ts";
import type { ListenerLogger } from "../listener-logger.ts";
import type { StuckPartition } from "../listener-state.ts";
import { nameOf } from "../membership/partition-workers.ts";

export interface ListenerMonitorOptions {
  readonly clock: Clock;
  readonly logger: ListenerLogger;
  readonly events: Emitter<ListenerEvents>;
  readonly idleAfterMs: number;
  readonly stuckAfterMs: number;
  readonly unprocessed: () => Iterable<Delivery>;
  /** Returns whether records wait for the listener's `delayMs`. They have no delivery yet. */
  readonly hasDelayedRecords: () => boolean;
  /** Describes the records that a share group cannot deliver before this delivery ends. */
  readonly blockageOf: (delivery: Delivery) => string | undefined;
}

/** Reports idle listeners and stuck records. */
export class ListenerMonitor {
  readonly #options: ListenerMonitorOptions;
  /** When each stuck record is next reported. */
  readonly #nextReportMs = new WeakMap<Delivery, number>();
  /** When a handler was last called. */
  #lastCallMs = 0;
  #idleReportedMs = 0;
  #timer: Timer | undefined;

  constructor(options: ListenerMonitorOptions) {
    this.#options = options;
  }

  start(): void {
    if (this.#timer !== undefined) return;
    this.#lastCallMs = this.#options.clock.monotonicMs();
    this.#idleReportedMs = this.#lastCallMs;
    this.#check();
  }

  stop(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  /** Wraps a handler call to record when it starts. */
  trackCalls(call: Call): Call {
    const { clock } = this.#options;
    return (work) => {
      this.#lastCallMs = clock.monotonicMs();
      work.markBegun(this.#lastCallMs);
      return call(work);
    };
  }

  /** Returns the first stuck record of each partition that has one. */
  stuckPartitions(): StuckPartition[] {
    const { clock, stuckAfterMs, unprocessed } = this.#options;
    const nowMs = clock.monotonicMs();
    const stuck = new Map<string, StuckPartition>();

    for (const { record, attempt, overdueFromMs: fromMs, stopReason } of unprocessed()) {
      if (stopReason !== undefined) continue;
      if (fromMs < 0 || nowMs < fromMs + stuckAfterMs || stuck.has(nameOf(record))) continue;
      const { topic, partition, offset } = record;
      const durationMs = Math.round(nowMs - fromMs);
      stuck.set(nameOf(record), { topic, partition, offset, attempt, durationMs });
    }
    return [...stuck.values()];
  }

  /** Emits due events and schedules the next check. No later delivery can be due before that. */
  #check(): void {
    const { clock, events, idleAfterMs, stuckAfterMs, unprocessed } = this.#options;
    const nowMs = clock.monotonicMs();
    let nextMs = nowMs + stuckAfterMs;
    let isIdle = !this.#options.hasDelayedRecords();
    for (const delivery of unprocessed()) {
      isIdle = false;
      if (delivery.overdueFromMs < 0 || delivery.stopReason !== undefined) continue;
      const reportMs = this.#nextReportMs.get(delivery) ?? 0;
      const dueMs = Math.max(reportMs, delivery.overdueFromMs + stuckAfterMs);
      if (dueMs > nowMs) nextMs = Math.min(nextMs, dueMs);
      else this.#reportStuck(delivery, nowMs);
    }
    if (nowMs >= Math.max(this.#lastCallMs, this.#idleReportedMs) + idleAfterMs) {
      if (isIdle) events.emit("idle", { idleMs: nowMs - this.#lastCallMs });
      this.#idleReportedMs = nowMs;
    }
    nextMs = Math.min(nextMs, Math.max(this.#lastCallMs, this.#idleReportedMs) + idleAfterMs);
    this.#timer = clock.schedule(nextMs - nowMs, () => this.#check());
  }

  #reportStuck(delivery: Delivery, nowMs: number): void {
    const { record, attempt, overdueFromMs } = delivery;
    const durationMs = nowMs - overdueFromMs;
    this.#nextReportMs.set(delivery, nowMs + this.#options.stuckAfterMs);
    const location = `${record.topic}-${record.partition} at offset ${record.offset}`;
    const seconds = Math.round(durationMs / 1_000);
    const text = `${location} is still being processed after ${seconds} s, on attempt ${attempt}.`;
    const blockage = this.#options.blockageOf(delivery);
    const effect =
      blockage === undefined
        ? ""
        : ` For all workers, ${blockage} If the handler can hang, set handlerTimeoutMs.`;
    this.#options.logger.summarized("warn", "stuck", text + effect);
    this.#options.events.emit("stuck", { record, attempt, durationMs });
  }
}
