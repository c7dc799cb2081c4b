import { TimeoutError } from "@naru/protocol";
import { messageOf, scheduleExpiry } from "@naru/runtime";
import type { Cluster } from "../../cluster/cluster.ts";
import { GRACE_MS } from "../../error-reporter.ts";
import { isRetriable } from "../../retry.ts";

/** Options accepted by every `Admin` call. */
export interface AdminCallOptions {
  /**
   * Aborts the wait. The call rejects with the signal's reason and is not retried. Requests that
   * were already sent may still take effect.
   */
  readonly signal?: AbortSignal | undefined;
  /** Timeout in ms, including retries. Default: `default.api.timeout.ms` (60,000). */
  readonly timeoutMs?: number | undefined;
}

/**
 * Returns the timeout to send in a request, which limits how long the broker waits for completion.
 */
export function requestTimeoutMs(
  cluster: Cluster,
  { timeoutMs = Infinity }: AdminCallOptions,
): number {
  // A timeout derived from a deadline may be fractional.
  return Math.ceil(Math.min(timeoutMs, cluster.requestTimeoutMs));
}

/**
 * Runs `attempt` and retries it after retriable errors. Rejects on timeout or abort, even while a
 * request is in flight. `operation` is the prefix of the timeout error's message. A call that is
 * still retried after the grace period logs an outage.
 */
export async function withAdminRetries<T>(
  cluster: Cluster,
  operation: string,
  options: AdminCallOptions,
  attempt: () => Promise<T>,
): Promise<T> {
  const { timeoutMs = cluster.retry.timeoutMs, signal } = options;
  signal?.throwIfAborted();
  const abortController = new AbortController();
  const onAbort = (): void => abortController.abort(signal?.reason);
  signal?.addEventListener("abort", onAbort, { once: true });

  let cause: unknown;
  const { adminOutages, runtime } = cluster;
  const reportAtMs = runtime.clock.monotonicMs() + GRACE_MS;
  const trackedAttempt = (): Promise<T> =>
    attempt().catch((error: unknown) => {
      cause = error;
      const isRetried = isRetriable(error) && !abortController.signal.aborted;
      if (isRetried && runtime.clock.monotonicMs() >= reportAtMs) adminOutages.failed(error);
      throw error;
    });
  const timer = scheduleExpiry(runtime.clock, timeoutMs, () => {
    const lastErrorText = cause === undefined ? "" : ` Last error: ${messageOf(cause)}`;
    abortController.abort(
      new TimeoutError(`${operation}: timed out after ${timeoutMs} ms.${lastErrorText}`, { cause }),
    );
  });

  const abortRejection = new Promise<never>((_, reject) => {
    abortController.signal.addEventListener("abort", () =>
      reject(abortController.signal.reason as Error),
    );
  });
  try {
    const pendingResult = cluster.withRetries(operation, trackedAttempt, {
      signal: abortController.signal,
      timeoutMs,
    });
    const result = await Promise.race([pendingResult, abortRejection]);
    adminOutages.recovered();
    return result;
  } finally {
    timer.cancel();
    signal?.removeEventListener("abort", onAbort);
  }
}
