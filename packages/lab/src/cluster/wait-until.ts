import type { Clock } from "@naru/runtime";

export interface Wait {
  readonly clock: Clock;
  readonly signal: AbortSignal;
  readonly limitMs: number;
  readonly everyMs: number;
}

/** Asks until the answer is true; resolves to false when the time is over first. */
export async function waitUntil(
  isMet: () => boolean | Promise<boolean>,
  { clock, signal, limitMs, everyMs }: Wait,
): Promise<boolean> {
  const deadlineMs = clock.monotonicMs() + limitMs;
  while (!(await isMet())) {
    if (clock.monotonicMs() >= deadlineMs) return false;
    await clock.after(everyMs, signal);
  }
  return true;
}
