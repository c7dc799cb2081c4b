import { TimeoutError } from "@naru/protocol";
import type { Clock } from "@naru/runtime";
import type { Call } from "./attempts.ts";

const timeouts = new WeakSet<object>();

/**
 * Wraps a handler call so that it fails after `timeoutMs`. The handler's signal aborts, and its
 * result is ignored.
 */
export function withHandlerTimeout(call: Call, clock: Clock, timeoutMs: number | undefined): Call {
  if (timeoutMs === undefined) return call;
  return (work) =>
    new Promise((resolve, reject) => {
      const timer = clock.schedule(timeoutMs, () => {
        const error = new TimeoutError(
          `the handler timed out after ${timeoutMs} ms (handlerTimeoutMs).`,
        );
        timeouts.add(error);
        work.abortAttempt(error);
        reject(error);
      });
      const run = async (): Promise<unknown> => call(work);
      void run()
        .then(resolve, reject)
        .finally(() => timer.cancel());
    });
}

/** Returns the sentence that the log adds to a timeout's message, or "" for any other failure. */
export function timeoutNotice(thrown: unknown): string {
  if (!timeouts.has(thrown as object)) return "";
  return " If the handler ignores its signal, it can still overwrite the result of a newer record.";
}
