import { TimeoutError } from "@naru/protocol";
import { LinkedAbortController, type Clock } from "@naru/runtime";
import { sendError } from "./send-error.ts";

/** Limits the wait for a send. The timeout also aborts the signal that `send` receives. */
export async function sendWithTimeout<Result>(
  clock: Clock,
  { timeoutMs, signal }: { readonly timeoutMs: number; readonly signal?: AbortSignal | undefined },
  send: (signal: AbortSignal) => Promise<Result>,
): Promise<Result> {
  if (!Number.isFinite(timeoutMs) || timeoutMs < 0)
    throw sendError(new RangeError(`timeoutMs: found ${timeoutMs}, expected 0 or more.`), false);

  const timeout = new LinkedAbortController(signal);
  const sent = send(timeout.signal);

  return new Promise((resolve, reject) => {
    const errorOf = (outcome: string): Error =>
      new TimeoutError(`send timed out after ${timeoutMs} ms (timeoutMs). ${outcome}`);

    const timer = clock.schedule(timeoutMs, () => {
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
