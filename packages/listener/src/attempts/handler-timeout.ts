import type { Clock } from "@naru/runtime";
import { handlerTimeoutError } from "../failure-text.ts";
import type { Call } from "./attempts.ts";

/**
 * Wraps a handler call so that it fails after `timeoutMs`. The handler's signal aborts, and its
 * result is ignored.
 */
export function withHandlerTimeout(call: Call, clock: Clock, timeoutMs: number | undefined): Call {
  if (timeoutMs === undefined) return call;
  return (work) =>
    new Promise((resolve, reject) => {
      const timer = clock.schedule(timeoutMs, () => {
        const error = handlerTimeoutError(timeoutMs);
        work.abortAttempt(error);
        reject(error);
      });
      const run = async (): Promise<unknown> => call(work);
      void run()
        .then(resolve, reject)
        .finally(() => timer.cancel());
    });
}
