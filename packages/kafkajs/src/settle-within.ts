import type { Clock } from "@naru/runtime";

/** Waits until `work` resolves or rejects, for at most `timeoutMs`. Never rejects. */
export async function settleWithin(
  clock: Clock,
  timeoutMs: number,
  work: Promise<unknown>,
): Promise<void> {
  const timerAbort = new AbortController();
  await Promise.race([work, clock.after(Math.max(0, timeoutMs), timerAbort.signal)]).catch(
    () => {},
  );
  timerAbort.abort();
}
