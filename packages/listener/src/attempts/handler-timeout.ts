import type { Clock } from "@naru/runtime";
import type { Work } from "../delivery/running-batch.ts";
import { handlerTimeoutError } from "../failure-text.ts";
import type { ListenerLogger } from "../listener-logger.ts";
import type { RateLimiter } from "../rate-limiter.ts";
import type { Call } from "./attempts.ts";

/** The time that a handler gets to react to its signal before a warning. */
const GRACE_MS = 1_000;

export interface HandlerTimeoutOptions {
  readonly clock: Clock;
  readonly logger: ListenerLogger;
  readonly timeoutMs: number | undefined;
  readonly isOrdered: boolean;
  /** Set if the call can wait for a rate limit, which does not count toward the timeout. */
  readonly rateLimiter?: RateLimiter | undefined;
}

/**
 * Wraps a handler call so that `timeoutMs` aborts its signal and transaction, and fails it. An
 * unordered call ends at the timeout. An ordered call ends only when its handler does, because the
 * handler could otherwise overwrite the result of a later record.
 */
export function withHandlerTimeout(call: Call, options: HandlerTimeoutOptions): Call {
  const { clock, timeoutMs, isOrdered, rateLimiter } = options;
  if (timeoutMs === undefined) return call;

  return async (work) => {
    const { transaction } = work;
    const { promise, resolve, reject } = Promise.withResolvers();
    let timeout: Error | undefined;

    const expire = (): void => {
      timeout = handlerTimeoutError(timeoutMs);
      transaction?.abort();
      work.abortAttempt(timeout);
      if (!isOrdered) return reject(timeout);

      setTimedOutMs(work, clock.monotonicMs());
      timer = clock.schedule(GRACE_MS, () => warnIfRunning(work, options));
    };
    let timer = clock.schedule(timeoutMs, () => {
      const respacedMs = rateLimiter?.respacedMsOf(work) ?? 0;
      if (respacedMs > 0) timer = clock.schedule(respacedMs, expire);
      else expire();
    });

    try {
      Promise.resolve(call(work)).then(resolve, reject);
      const result = await promise;
      // A handler that returns after the abort may have stopped early.
      if (timeout === undefined) return result;
      throw timeout;
    } catch (error) {
      throw timeout ?? error;
    } finally {
      timer.cancel();
      if (timeout !== undefined) setTimedOutMs(work, undefined);
    }
  };
}

function warnIfRunning(
  { record, isAbandoned }: Work,
  { logger, timeoutMs }: HandlerTimeoutOptions,
): void {
  if (isAbandoned) return;

  const text =
    `the handler of ${record.topic}-${record.partition} at offset ${record.offset} is still ` +
    `running after handlerTimeoutMs (${timeoutMs} ms). To keep the order, its retry and ` +
    "the records behind it wait until it ends. Pass its signal to the calls that it awaits.";
  logger.summarized("warn", "running after a timeout", text);
}

function setTimedOutMs(work: Work, timedOutMs: number | undefined): void {
  for (const delivery of work.members ?? [work]) delivery.timedOutMs = timedOutMs;
}
