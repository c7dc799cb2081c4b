import { TimeoutError } from "@naru/protocol";
import { LinkedAbortController, type Clock } from "@naru/runtime";
import type { SendDelay } from "./send-delay.ts";
import { sendError } from "./send-error.ts";

interface SendTimeout {
  readonly timeoutMs: number;
  readonly signal?: AbortSignal | undefined;
  /** Called at the timeout. */
  readonly describeDelay: () => SendDelay;
}

/** Limits the wait for a send. The timeout also aborts the signal that `send` receives. */
export async function sendWithTimeout<Result>(
  clock: Clock,
  { timeoutMs, signal, describeDelay }: SendTimeout,
  send: (signal: AbortSignal) => Promise<Result>,
): Promise<Result> {
  if (!Number.isFinite(timeoutMs) || timeoutMs < 0)
    throw sendError(new RangeError(`timeoutMs: found ${timeoutMs}, expected 0 or more.`), false);

  const timeout = new LinkedAbortController(signal);
  const sent = send(timeout.signal);

  return new Promise((resolve, reject) => {
    const timer = clock.schedule(timeoutMs, () => {
      const { text, cause } = describeDelay();
      const errorOf = (outcome: string): Error =>
        new TimeoutError(`send timed out after ${timeoutMs} ms (timeoutMs). ${outcome}${text}`, {
          cause,
        });

      timeout.abort(errorOf("The record was not sent."));
      // If that cancelled all records, `sent` rejects first.
      queueMicrotask(() => reject(sendError(errorOf("The records may still be written."), true)));
    });
    void sent.then(resolve, reject).then(() => {
      timer.cancel();
      timeout.unlink();
    });
  });
}
