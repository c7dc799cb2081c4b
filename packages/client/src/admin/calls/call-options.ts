import { TimeoutError } from "@naru/protocol";
import type { Cluster } from "../../cluster/cluster.ts";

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

/** `request.timeout.ms`: how long the cluster may work on a request that waits for its end. */
const REQUEST_TIMEOUT_MS = 30_000;

/** How long the cluster may work on one request of a call. */
export function requestTimeoutMs({ timeoutMs }: AdminCallOptions): number {
  // What is left until a deadline may have a fraction.
  return Math.ceil(Math.min(timeoutMs ?? REQUEST_TIMEOUT_MS, REQUEST_TIMEOUT_MS));
}

/**
 * Runs `attempt` again while its error may pass, and ends when the options say so, whatever a
 * broker does. `what` begins the sentence of a time-out.
 */
export async function withOptions<T>(
  cluster: Cluster,
  what: string,
  options: AdminCallOptions,
  attempt: () => Promise<T>,
): Promise<T> {
  const { timeoutMs = cluster.retry.timeoutMs, signal } = options;
  signal?.throwIfAborted();
  const ended = new AbortController();
  const end = (): void => ended.abort(signal?.reason);
  signal?.addEventListener("abort", end, { once: true });
  const timer = cluster.runtime.clock.schedule(timeoutMs, () =>
    ended.abort(new TimeoutError(`${what}: timed out after ${timeoutMs} ms.`)),
  );
  const isEnded = new Promise<never>((_, reject) => {
    ended.signal.addEventListener("abort", () => reject(ended.signal.reason as Error));
  });
  try {
    const done = cluster.withRetries(what, attempt, { signal: ended.signal, timeoutMs });
    return await Promise.race([done, isEnded]);
  } finally {
    timer.cancel();
    signal?.removeEventListener("abort", end);
  }
}
