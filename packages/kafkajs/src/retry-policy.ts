import { exponentialBackoffMs, type Runtime } from "@naru/runtime";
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
/** KafkaJS has these under NODE_ENV=test, and the timeouts of its users' tests count on them. */
const defaultsInTests = {
  retries: 15,
  initialRetryTime: 50,
  multiplier: 1.5,
  maxRetryTime: 1_000,
  factor: 0.02,
};

export interface AttemptOptions {
  /** Whether a translated error is worth a retry. Others are thrown as they are. */
  readonly mayPass: (error: Error) => boolean;
  /** Ends the wait between two attempts, with the signal's reason. */
  readonly signal: AbortSignal;
}

/** KafkaJS's `retry` option: a number of retries, with waits that grow. */
export class RetryPolicy {
  readonly options: typeof defaults & RetryOptions;
  readonly #runtime: Pick<Runtime, "clock" | "random">;

  /** Later layers win. A field that is undefined counts as left out. */
  constructor(
    runtime: Pick<Runtime, "clock" | "random">,
    ...layers: readonly (RetryOptions | undefined)[]
  ) {
    const given = layers
      .flatMap((layer) => Object.entries(layer ?? {}))
      .filter(([, value]) => value !== undefined);
    this.#runtime = runtime;
    this.options = {
      ...(environment("NODE_ENV") === "test" ? defaultsInTests : defaults),
      ...Object.fromEntries(given),
    };
  }

  /** The wait after a failed attempt; the first one is 0. */
  readonly backoffMsAfter = (attempt: number): number => {
    const { initialRetryTime, multiplier, maxRetryTime, factor } = this.options;
    const jitter = 1 + factor * (2 * this.#runtime.random.next() - 1);
    // KafkaJS applies the maximum after the jitter.
    const backoff = { initialMs: initialRetryTime, maxMs: Infinity, multiplier };
    return Math.min(maxRetryTime, Math.ceil(exponentialBackoffMs(attempt, backoff) * jitter));
  };

  /** The error after the last attempt. */
  exceeded(cause: Error): KafkaJSNumberOfRetriesExceeded {
    const retryCount = this.options.retries;
    return new KafkaJSNumberOfRetriesExceeded(cause, {
      retryCount,
      retryTime: this.backoffMsAfter(retryCount),
    });
  }

  async run<Result>(
    attempt: (retryCount: number) => Promise<Result>,
    { mayPass, signal }: AttemptOptions,
  ): Promise<Result> {
    for (let retryCount = 0; ; retryCount += 1) {
      try {
        return await attempt(retryCount);
      } catch (thrown) {
        const error = translate(thrown);
        if (!mayPass(error)) throw error;
        if (retryCount >= this.options.retries) throw this.exceeded(error);
      }
      // A signal of its own: Node warns of more than ten listeners on one.
      await this.#runtime.clock.after(this.backoffMsAfter(retryCount), AbortSignal.any([signal]));
    }
  }
}
