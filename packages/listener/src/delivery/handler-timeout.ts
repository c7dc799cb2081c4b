import { TimeoutError } from "@naru/protocol";
import type { Clock } from "@naru/runtime";
import type { Call } from "./tries.ts";

/**
 * The same call, which fails once `timeoutMs` are over, whatever the handler does then: its signal
 * aborts, and nobody waits for it any more.
 */
export function inTime(call: Call, clock: Clock, timeoutMs: number | undefined): Call {
  if (timeoutMs === undefined) return call;
  return (delivery) =>
    new Promise((resolve, reject) => {
      const timer = clock.schedule(timeoutMs, () => {
        const error = new TimeoutError(
          `the handler was not done after ${timeoutMs} ms (handlerTimeoutMs).`,
        );
        delivery.endTry(error);
        reject(error);
      });
      const run = async (): Promise<unknown> => call(delivery);
      void run()
        .then(resolve, reject)
        .finally(() => timer.cancel());
    });
}
