import type { Clock } from "@naru/runtime";

export interface Wait {
  readonly clock: Clock;
  readonly signal: AbortSignal;
  readonly limitMs: number;
  readonly everyMs: number;
}

/** Polls until the condition is true. Resolves to false on timeout. */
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
