import {
  exponentialBackoffMs,
  isMarkedRetriable,
  messageOf,
  type Clock,
  type Logger,
} from "@naru/runtime";

const BACKOFF = { initialMs: 50, maxMs: 1_000 };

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
  async after<Result>(error: unknown, call: () => Result): Promise<Awaited<Result>> {
    const { clock, logger, timeoutMs, isCancelled } = this.#options;
    if (!isMarkedRetriable(error)) throw error;
    if (this.#deadlineMs === undefined) {
      this.#deadlineMs = clock.monotonicMs() + timeoutMs;
      logger.debug(`A serde failed and is retried for up to ${timeoutMs} ms: ${messageOf(error)}`);
    }
    let last = error;
    for (let retry = 0; ; retry += 1) {
      const backoffMs = exponentialBackoffMs(retry, BACKOFF);
      if (clock.monotonicMs() + backoffMs >= this.#deadlineMs) throw last;
      await clock.after(backoffMs);
      if (isCancelled()) throw last;
      try {
        return await call();
      } catch (next) {
        if (!isMarkedRetriable(next)) throw next;
        last = next;
      }
    }
  }
}
