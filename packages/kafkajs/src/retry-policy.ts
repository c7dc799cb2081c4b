import { exponentialBackoffMs, LinkedAbortController, type Runtime } from "@naru/runtime";
import type { RetryOptions } from "../types/index.js";
import { KafkaJSNumberOfRetriesExceeded } from "./errors/error-classes.ts";
import { translate } from "./errors/translate.ts";
import { environment } from "./node/process.ts";

const defaults = {
  retries: 5,
  initialRetryTime: 300,
  multiplier: 2,
  maxRetryTime: 30_000,
  factor: 0.2,
};
/** KafkaJS's defaults under NODE_ENV=test. The timeouts of application tests depend on them. */
const defaultsInTests = {
  retries: 15,
  initialRetryTime: 50,
  multiplier: 1.5,
  maxRetryTime: 1_000,
  factor: 0.02,
};

export interface AttemptOptions {
  /** Returns whether to retry a translated error. Other errors are thrown unwrapped. */
  readonly shouldRetry: (error: Error) => boolean;
  /** Aborts the backoff between attempts, with the signal's reason. */
  readonly signal: AbortSignal;
}

/** Implements KafkaJS's `retry` option: a limited number of retries with exponential backoff. */
export class RetryPolicy {
  readonly options: typeof defaults & RetryOptions;
  readonly #runtime: Pick<Runtime, "clock" | "random">;

  /** Later layers override earlier ones. An undefined field is treated as omitted. */
  constructor(
    runtime: Pick<Runtime, "clock" | "random">,
    ...layers: readonly (RetryOptions | undefined)[]
  ) {
    const configured = layers
      .flatMap((layer) => Object.entries(layer ?? {}))
      .filter(([, value]) => value !== undefined);
    this.#runtime = runtime;
    this.options = {
      ...(environment("NODE_ENV") === "test" ? defaultsInTests : defaults),
      ...Object.fromEntries(configured),
    };
  }

  /** Returns the backoff after a failed attempt. Attempts are numbered from 0. */
  readonly backoffMsAfter = (attempt: number): number => {
    const { initialRetryTime, multiplier, maxRetryTime, factor } = this.options;
    const jitter = 1 + factor * (2 * this.#runtime.random.next() - 1);
    // KafkaJS applies the maximum after the jitter.
    const backoff = { initialMs: initialRetryTime, maxMs: Infinity, multiplier };
    return Math.min(maxRetryTime, Math.ceil(exponentialBackoffMs(attempt, backoff) * jitter));
  };

  /** Returns the error to throw after the last attempt. */
  retriesExceededError(cause: Error): KafkaJSNumberOfRetriesExceeded {
    const retryCount = this.options.retries;
    return new KafkaJSNumberOfRetriesExceeded(cause, {
      retryCount,
      retryTime: this.backoffMsAfter(retryCount),
    });
  }

  async run<Result>(
    attempt: (retryCount: number) => Promise<Result>,
    { shouldRetry, signal }: AttemptOptions,
  ): Promise<Result> {
    for (let retryCount = 0; ; retryCount += 1) {
      try {
        return await attempt(retryCount);
      } catch (thrown) {
        const error = translate(thrown);
        if (!shouldRetry(error)) throw error;
        if (retryCount >= this.options.retries) throw this.retriesExceededError(error);
      }
      // Use a derived signal, because Node warns about more than ten listeners on one signal.
      const backoff = new LinkedAbortController(signal);
      await this.#runtime.clock
        .after(this.backoffMsAfter(retryCount), backoff.signal)
        .finally(() => backoff.unlink());
    }
  }
}
