import type { TopicPartition } from "@naru/client";

/**
 * A held result is emitted only after a later record has arrived in its partition, which may never
 * happen. A window waits for that record while other input continues for this long.
 */
export const QUIET_WAIT_MS = 3_600_000;
/** A pause of all input, such as a night, counts as at most this much of the wait. */
const PAUSE_MS_MAX = 600_000;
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

/** Keeps one horizon before the results that are still held upstream. */
export class HoldLimit {
  /** The hold that set the last limit, and whether other input has passed its release time. */
  cause: { readonly hold: Hold; readonly isOverdue: boolean } | undefined;
  #lastTime = Infinity;
  /** How far the input's time has advanced, without its long pauses. */
  #activeMs = 0;
  /** The value of `#activeMs` at which each release time was passed. */
  #overdueSince = new Map<number, number>();

  /** Returns the limit, or Infinity. `time` is the stream time that would apply without holds. */
  update(holds: readonly Hold[], time: number): number {
    this.#activeMs += Math.min(Math.max(0, time - this.#lastTime), PAUSE_MS_MAX);
    this.#lastTime = time;
    this.#overdueSince = new Map(
      holds
        .filter(({ releaseTime }) => releaseTime <= time)
        .map(({ releaseTime }) => [
          releaseTime,
          this.#overdueSince.get(releaseTime) ?? this.#activeMs,
        ]),
    );

    const limits = holds.map((hold) => this.#limitOf(hold, time));
    const limit = limits.reduce((a, b) => Math.min(a, b), Infinity);
    const hold = limit < time ? holds[limits.indexOf(limit)] : undefined;
    this.cause = hold && { hold, isOverdue: hold.releaseTime <= time };
    return limit;
  }

  #limitOf({ from, releaseTime }: Hold, time: number): number {
    const waitedMs = this.#activeMs - (this.#overdueSince.get(releaseTime) ?? this.#activeMs);
    if (waitedMs < QUIET_WAIT_MS) return from - 1;

    // Newer results are due later, so the wait for each ends later. All precede `releaseTime`.
    const limit = from + (time - releaseTime - QUIET_WAIT_MS);
    return limit < releaseTime ? limit : Infinity;
  }
}
