import type { Clock } from "@naru/runtime";
import { RateLimiter } from "../rate-limiter.ts";
import { BATCH_RECORDS_MAX } from "./unhandled-reader.ts";

/** Spaces the records of a redrive evenly. */
export class RedrivePace {
  /** The records of one second. Progress is committed after each batch. */
  readonly batchRecordsMax: number;
  readonly #clock: Clock;
  readonly #limiter: RateLimiter;
  readonly #signal: AbortSignal | undefined;

  constructor(rate: number, clock: Clock, signal: AbortSignal | undefined) {
    if (!Number.isFinite(rate) || rate <= 0) {
      throw new TypeError(`rate: found ${rate}, expected a number of records per second above 0.`);
    }

    this.batchRecordsMax = Math.min(Math.ceil(rate), BATCH_RECORDS_MAX);
    this.#clock = clock;
    this.#limiter = new RateLimiter({ calls: rate, perMs: 1_000 }, clock);
    this.#signal = signal;
  }

  /** Resolves to true when the next record may be sent, or to false when the signal aborts. */
  async waitForTurn(): Promise<boolean> {
    const isAborted = (): boolean => this.#signal?.aborted === true;
    const { promise, resolve } = Promise.withResolvers<void>();
    const wake = (): void => resolve();
    if (!isAborted() && !this.#limiter.allows(wake)) {
      this.#signal?.addEventListener("abort", wake);
      await promise;
      this.#signal?.removeEventListener("abort", wake);
      this.#limiter.cancel(wake);
    }

    this.#limiter.count(this.#clock.monotonicMs());
    return !isAborted();
  }
}
