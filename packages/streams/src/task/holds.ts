import type { TopicPartition } from "@naru/client";

/**
 * A held result is emitted only after a later record has arrived in its partition, which may never
 * happen. A window waits for that record while other input continues for this long.
 */
export const QUIET_WAIT_MS = 3_600_000;
/** The `releaseTime` of results that need no later record. */
export const NOT_QUIET = Number.MAX_SAFE_INTEGER;

/** The results that an upstream `suppress` or join holds back. */
export interface Hold {
  /** A lower bound on their timestamps. */
  readonly from: number;
  /** The timestamp of a record that would release the oldest result, or NOT_QUIET. */
  readonly releaseTime: number;
  /** An input partition of the task that holds them, unless that is the reading task. */
  readonly partition?: TopicPartition;
}

/** The last gap in a task's input that was longer than QUIET_WAIT_MS, such as a night. */
export interface Pause {
  readonly start: number;
  readonly end: number;
}

/** Returns how far a hold lets a horizon advance, when other input has reached `time`. */
export function limitOf({ from, releaseTime }: Hold, time: number, pause: Pause): number {
  // A partition is not quiet by itself while all input pauses, so its wait starts again.
  const isInterrupted = pause.start < releaseTime + QUIET_WAIT_MS;
  const overdueMs = time - Math.max(releaseTime, isInterrupted ? pause.end : -1) - QUIET_WAIT_MS;
  if (overdueMs < 0) return from - 1;

  // Newer results are due later, so the wait for each ends later. All precede `releaseTime`.
  return from + overdueMs < releaseTime ? from + overdueMs : Infinity;
}
