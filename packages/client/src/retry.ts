import { exponentialBackoffMs, isError, isMarkedRetriable } from "@naru/runtime";
import type { Clock, Random } from "@naru/runtime";
import { TimeoutError } from "@naru/protocol";

/** Retry settings: Kafka's `retry.backoff[.max].ms` and `default.api.timeout.ms`. */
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
  /** Returns false to stop retrying an error that is otherwise retriable. */
  readonly mayRetry?: ((error: RetriableError, attempts: number) => boolean) | undefined;
  /** Aborts the backoff between attempts. The call then rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
}

/**
 * Runs `attempt` and retries errors that are marked `retriable`. On timeout, throws a TimeoutError
 * with the last error as its cause.
 */
export async function withRetries<T>(
  operation: string,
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

      // Full jitter, so that clients that failed together do not retry together.
      const waitMs = random.next() * exponentialBackoffMs(attempts - 1, backoff);
      if (clock.monotonicMs() + waitMs >= deadlineMs) {
        const lastErrorText = isError(error) ? error.message : error.code;
        throw new TimeoutError(
          `${operation}: timed out after ${Math.round(policy.timeoutMs)} ms and ${attempts} ` +
            `attempts. Last error: ${lastErrorText}`,
          { cause: error },
        );
      }
      await clock.after(waitMs, signal);
    }
  }
}

/** Returns whether an error is marked as retriable. */
export function isRetriable(error: unknown): error is RetriableError {
  return isMarkedRetriable(error);
}
