import {
  exponentialBackoffMs,
  isMarkedRetriable,
  messageOf,
  type Clock,
  type Logger,
} from "@naru/runtime";
import { GRACE_MS } from "../error-reporter.ts";
import { OutageLog } from "../outage-log.ts";

const BACKOFF = { initialMs: 50, maxMs: 1_000 };

/** The calls that have been failing for `GRACE_MS`. All those of a logger share one warning. */
const stalledCalls = new WeakMap<Logger, { calls: Set<() => unknown>; outages: OutageLog }>();

export interface SerdeRetriesOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  /** Counted from the first failure, for all calls together. */
  readonly timeoutMs: number;
  /** Whether the result is no longer needed. */
  readonly isCancelled: () => boolean;
}

/** Retries the calls of asynchronous serdes that fail with `retriable: true`. */
export class SerdeRetries {
  readonly #options: SerdeRetriesOptions;
  #deadlineMs: number | undefined;

  constructor(options: SerdeRetriesOptions) {
    this.#options = options;
  }

  /** Repeats a call that has failed with `error`. Rejects with the serde's last error. */
  async retryAfterError<Result>(error: unknown, call: () => Result): Promise<Awaited<Result>> {
    const { clock, logger } = this.#options;
    if (!isMarkedRetriable(error)) throw error;

    const stalled = stalledCalls.get(logger) ?? {
      calls: new Set(),
      outages: new OutageLog(logger),
    };
    const { calls, outages } = stalled;
    stalledCalls.set(logger, stalled);
    const graceTimer = clock.schedule(GRACE_MS, () => {
      outages.failed("serde", `serde: ${messageOf(error)} Retrying.`);
      calls.add(call);
    });

    try {
      const result = await this.#retry(error, call);
      if (calls.delete(call) && calls.size === 0) outages.recovered("serde");
      return result;
    } finally {
      graceTimer.cancel();
      if (calls.delete(call) && calls.size === 0) outages.abandon("serde");
    }
  }

  async #retry<Result>(error: unknown, call: () => Result): Promise<Awaited<Result>> {
    const { clock, timeoutMs, isCancelled } = this.#options;
    this.#deadlineMs ??= clock.monotonicMs() + timeoutMs;

    let lastError = error;
    for (let retry = 0; ; retry += 1) {
      const backoffMs = exponentialBackoffMs(retry, BACKOFF);
      if (clock.monotonicMs() + backoffMs >= this.#deadlineMs) throw lastError;
      await clock.after(backoffMs);
      if (isCancelled()) throw lastError;
      try {
        return await call();
      } catch (nextError) {
        if (!isMarkedRetriable(nextError)) throw nextError;
        lastError = nextError;
      }
    }
  }
}
