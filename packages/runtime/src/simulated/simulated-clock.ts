import { assert } from "../assert.ts";
import type { Clock, Timer } from "../clock.ts";
import { EndOfTurn } from "../end-of-turn.ts";
import { nextEventLoopIteration, microtasksDrained } from "../node/microtasks.ts";
import type { Random } from "../random.ts";
import { EventQueue } from "./event-queue.ts";
import type { QueuedEvent } from "./event-queue.ts";
import { SimulatedRandom } from "./simulated-random.ts";
import type { Trace } from "./trace.ts";

/** The default start time of a simulation: 2026-01-01T00:00:00Z. */
const START_MS = 1_767_225_600_000;
/** A run with more events than this is assumed to be endless. */
const EVENT_COUNT_MAX = 10_000_000;
const FAST_EVENTS_PER_TURN = 1_000;

/** Options of a `SimulatedClock`. */
export interface SimulatedClockOptions {
  readonly random?: Random;
  readonly trace?: Trace;
  /** The initial wall-clock time. */
  readonly startMs?: number;
  /** Yields to the real event loop only every 1,000 events, instead of after each one. */
  readonly isFast?: boolean;
}

/**
 * A virtual clock that jumps from one event to the next when all tasks are waiting. The seed
 * determines the order of simultaneous events. The microtask queue is drained between events.
 *
 * Time never advances by itself. A test drives it with `run`, `advance`, `runUntilIdle` or
 * `settle`.
 */
export class SimulatedClock implements Clock {
  readonly #events = new EventQueue();
  readonly #random: Random;
  readonly #trace: Trace | undefined;
  #monotonicMs = 0;
  #wallOffsetMs: number;
  #eventCount = 0;
  readonly #endOfTurn = new EndOfTurn();
  readonly #eventsPerTurn: number;
  #isDriven = false;

  constructor(options: SimulatedClockOptions = {}) {
    this.#random = (options.random ?? new SimulatedRandom("clock")).fork("order");
    this.#trace = options.trace;
    this.#eventsPerTurn = options.isFast === true ? FAST_EVENTS_PER_TURN : 1;
    this.#wallOffsetMs = options.startMs ?? START_MS;
  }

  nowMs(): number {
    return Math.floor(this.#monotonicMs + this.#wallOffsetMs);
  }

  monotonicMs(): number {
    return this.#monotonicMs;
  }

  schedule(delayMs: number, callback: () => void): Timer {
    this.#eventCount += 1;
    const event: QueuedEvent = {
      atMs: this.#monotonicMs + Math.max(0, delayMs),
      tieBreak: this.#random.integer(2 ** 32),
      number: this.#eventCount,
      callback,
      isCancelled: false,
    };
    this.#events.push(event);
    return {
      cancel() {
        event.isCancelled = true;
        // The event stays queued until it is due, and must not retain the callback's data.
        event.callback = () => {};
      },
    };
  }

  after(delayMs: number, signal?: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      if (signal?.aborted === true) {
        reject(signal.reason);
        return;
      }
      const onAbort = (): void => {
        timer.cancel();
        reject(signal?.reason);
      };
      const timer = this.schedule(delayMs, () => {
        signal?.removeEventListener("abort", onAbort);
        resolve();
      });
      signal?.addEventListener("abort", onAbort, { once: true });
    });
  }

  /** Does nothing, because a simulation ends with its test. */
  keepAlive(): Timer {
    return { cancel() {} };
  }

  atEndOfTurn(callback: () => void): void {
    this.#endOfTurn.add(callback);
  }

  atEndOfNextTurn(callback: () => void): void {
    this.atEndOfTurn(() => this.#endOfTurn.postpone(callback));
  }

  /** Shifts the wall clock, as an operator or NTP would. Timers are unaffected. */
  jumpWall(deltaMs: number): void {
    this.#wallOffsetMs += deltaMs;
  }

  /** Advances time until the promise settles, and returns its result. */
  async run<Result>(promise: Promise<Result>): Promise<Result> {
    let isSettled = false;
    const onSettled = (): void => {
      isSettled = true;
    };
    promise.then(onSettled, onSettled);
    await this.#drive(() => {
      if (isSettled) return "done";
      if (this.#hasNext()) return "go on";
      throw new Error(
        `simulated clock: deadlock at ${this.#monotonicMs} ms: the promise is still pending, ` +
          "and no timer, disk operation or connection can resolve it.",
      );
    });
    return promise;
  }

  /** Advances time by `deltaMs`, and runs all events that become due. */
  async advance(deltaMs: number): Promise<void> {
    const untilMs = this.#monotonicMs + deltaMs;
    await this.#drive(() => (this.#hasNext(untilMs) ? "go on" : "done"));
    this.#monotonicMs = Math.max(this.#monotonicMs, untilMs);
  }

  /** Advances time until no events remain. A repeating timer makes it fail at the event limit. */
  runUntilIdle(): Promise<void> {
    return this.#drive(() => (this.#hasNext() ? "go on" : "done"));
  }

  /** Runs the events that are due now, without advancing time. */
  settle(): Promise<void> {
    return this.advance(0);
  }

  #hasNext(untilMs = Infinity): boolean {
    if (!this.#endOfTurn.isEmpty) return true;
    const next = this.#events.peek();
    return next !== undefined && next.atMs <= untilMs;
  }

  async #drive(next: () => "go on" | "done"): Promise<void> {
    assert(!this.#isDriven, "the simulated clock is driven by one caller at a time");
    this.#isDriven = true;
    try {
      for (let count = 0; ; count += 1) {
        await (count % this.#eventsPerTurn === 0 ? nextEventLoopIteration() : microtasksDrained());
        if (next() === "done") return;
        if (count === EVENT_COUNT_MAX) {
          throw new Error(`simulated clock: still not finished after ${count} events.`);
        }
        this.#step();
      }
    } finally {
      this.#isDriven = false;
    }
  }

  #step(): void {
    const next = this.#events.peek();
    if (!this.#endOfTurn.isEmpty && this.#endsTurn(next)) {
      this.#trace?.note(`end of turn at ${this.#monotonicMs}`);
      this.#endOfTurn.run();
      return;
    }
    const event = this.#events.pop()!;
    this.#monotonicMs = event.atMs;
    this.#trace?.note(`event ${event.number} at ${event.atMs}`);
    event.callback();
  }

  /** The seed determines whether simultaneous events run in the same event-loop iteration. */
  #endsTurn(next: QueuedEvent | undefined): boolean {
    if (next === undefined || next.atMs > this.#monotonicMs) return true;
    return this.#random.integer(2) === 0;
  }
}
