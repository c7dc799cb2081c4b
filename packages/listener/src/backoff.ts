import { exponentialBackoffMs, type Random } from "@naru/runtime";

/** Delays between attempts, like Spring's `@BackOff`. */
export interface Backoff {
  /** Delay in ms before the second attempt. Default: 1,000. */
  readonly delay?: number | undefined;
  /** Factor applied to the delay after each attempt. 0 or 1 keeps the delay fixed. */
  readonly multiplier?: number | undefined;
  /** Maximum delay in ms. Default: no limit. */
  readonly maxDelay?: number | undefined;
  /** Whether each delay is randomized to between 50% and 100% of its value. */
  readonly random?: boolean | undefined;
  /** Maximum random amount in ms added to or subtracted from each delay. */
  readonly jitter?: number | undefined;
}

/** Returns the delay in ms before the given attempt, which must be 2 or higher. */
export function delayBefore(attempt: number, backoff: Backoff): number {
  const { delay = 1_000, multiplier = 0, maxDelay = Infinity } = backoff;
  return exponentialBackoffMs(attempt - 2, {
    initialMs: delay,
    maxMs: maxDelay === 0 ? Infinity : maxDelay,
    multiplier: multiplier > 1 ? multiplier : 1,
  });
}

/**
 * Returns the delays before attempts 2, 3 and so on, without jitter. Each is computed from the
 * previous one and truncated to whole milliseconds, as in Spring, because retry topic names contain
 * the delays.
 */
export function delaysOf(backoff: Backoff, count: number): number[] {
  const { delay = 1_000, multiplier = 0, maxDelay = 0 } = backoff;
  const maxDelayMs = maxDelay === 0 ? Infinity : maxDelay;
  const delays: number[] = [];
  let delayMs = Math.min(delay, maxDelayMs);
  while (delays.length < count) {
    delays.push(delayMs);
    delayMs = Math.min(Math.trunc(delayMs * Math.max(1, multiplier)), maxDelayMs);
  }
  return delays;
}

/** Adds jitter to a delay, so that records that failed together are not retried together. */
export function withJitter(delayMs: number, backoff: Backoff, random: Random): number {
  const { random: isRandom = false, jitter = 0 } = backoff;
  const factor = isRandom ? 0.5 + random.next() / 2 : 1;
  const jitterMs = jitter === 0 ? 0 : (random.next() * 2 - 1) * jitter;
  return Math.max(0, Math.round(delayMs * factor + jitterMs));
}

export function isRandomized({ random = false, jitter = 0 }: Backoff): boolean {
  return random || jitter > 0;
}
