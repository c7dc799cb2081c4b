import { exponentialBackoffMs, isError, isMarkedRetriable } from "@naru/runtime";
import type { Clock, Random } from "@naru/runtime";
import { TimeoutError } from "@naru/protocol";

/** How a call is tried again: Kafka's `retry.backoff[.max].ms` and `default.api.timeout.ms`. */
export interface RetryPolicy {
  readonly backoffMs: number;
  readonly backoffMaxMs: number;
  readonly timeoutMs: number;
}

export const defaultRetryPolicy: RetryPolicy = {
  backoffMs: 100,
  backoffMaxMs: 1_000,
  timeoutMs: 60_000,
};

interface RetriableError {
  readonly code: string;
}

export interface RetryOptions {
  readonly clock: Clock;
  readonly random: Random;
  readonly policy: RetryPolicy;
  /** Says no to a further attempt that the error alone would allow. */
  readonly mayRetry?: ((error: RetriableError, attempts: number) => boolean) | undefined;
  /** Ends the waiting between two attempts: the call then rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
}

/**
 * Runs `attempt` until it succeeds, fails for good, or the time is over; then the last error is the
 * cause of a TimeoutError. An error is tried again when it says `retriable`.
 */
export async function withRetries<T>(
  what: string,
  { clock, random, policy, mayRetry, signal }: RetryOptions,
  attempt: () => Promise<T>,
): Promise<T> {
  const backoff = { initialMs: policy.backoffMs, maxMs: policy.backoffMaxMs };
  const deadlineMs = clock.monotonicMs() + policy.timeoutMs;
  for (let attempts = 1; ; attempts += 1) {
    signal?.throwIfAborted();
    try {
      return await attempt();
    } catch (error) {
      if (!isRetriable(error) || mayRetry?.(error, attempts) === false) throw error;
      // Full jitter: clients that failed together must not come back together.
      const waitMs = random.next() * exponentialBackoffMs(attempts - 1, backoff);
      if (clock.monotonicMs() + waitMs >= deadlineMs) {
        const last = isError(error) ? error.message : error.code;
        throw new TimeoutError(
          `${what}: timed out after ${policy.timeoutMs} ms and ${attempts} attempts. Last ` +
            `error: ${last}`,
          { cause: error },
        );
      }
      await clock.after(waitMs, signal);
    }
  }
}

/** Whether the same call may succeed later, as an error of Naru says. */
export function isRetriable(error: unknown): error is RetriableError {
  return isMarkedRetriable(error);
}
