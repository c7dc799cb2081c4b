import { TimeoutError } from "@naru/protocol";
import type { Clock } from "@naru/runtime";
import type { Call } from "./attempts.ts";

/**
 * Wraps a handler call so that it fails after `timeoutMs`. The handler's signal aborts, and its
 * result is ignored.
 */
export function withHandlerTimeout(call: Call, clock: Clock, timeoutMs: number | undefined): Call {
  if (timeoutMs === undefined) return call;
  return (delivery) =>
    new Promise((resolve, reject) => {
      const timer = clock.schedule(timeoutMs, () => {
        const error = new TimeoutError(
          `the handler timed out after ${timeoutMs} ms (handlerTimeoutMs).`,
        );
        delivery.abortAttempt(error);
        reject(error);
      });
      const run = async (): Promise<unknown> => call(delivery);
      void run()
        .then(resolve, reject)
        .finally(() => timer.cancel());
    });
}
