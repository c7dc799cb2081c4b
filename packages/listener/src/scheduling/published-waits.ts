import type { PartitionWait } from "@naru/client/parts";
import type { Delivery } from "../delivery/delivery.ts";

type Held = Pick<PartitionWait, "dueMs" | "lateMs">;

const NOT_HELD: Held = { dueMs: 0, lateMs: 0 };

/**
 * Describes the waits of a partition for its commits, so that the lag monitor can tell a record
 * that is not due from one that is late.
 *
 * Holds must not hide a backlog that grows behind them, as it does behind a 429. The first hold
 * since the partition was caught up therefore sets the usual age of a due record, which only a
 * longer delay can raise. A record that is older than that when it is held is late.
 */
export class PublishedWaits {
  readonly #delayMs: number;
  readonly #held = new WeakMap<Delivery, Held>();
  /** Still applies to the next records, which have waited behind that hold. */
  #last: Held;
  #usualAgeMs: number | undefined;

  /** `inherited` is the wait in the previous owner's commit. */
  constructor(delayMs = 0, inherited: Held = NOT_HELD) {
    this.#delayMs = delayMs;
    this.#last = inherited;
  }

  /** Records a hold. Times are since the epoch. */
  onHeld(delivery: Delivery, hold: { nowMs: number; dueMs: number; isAlone: boolean }): void {
    const { nowMs, dueMs, isAlone } = hold;
    const { timestamp } = delivery.record;
    this.#usualAgeMs = Math.max(
      this.#usualAgeMs ?? dueMs - timestamp - this.#last.lateMs,
      dueMs - nowMs + this.#delayMs,
    );

    // Many records that are held again and again are an outage, which must not stay hidden.
    const previous = isAlone ? this.#held.get(delivery) : undefined;
    const lateMs = previous?.lateMs ?? Math.max(0, nowMs - timestamp - this.#usualAgeMs);
    this.#held.set(delivery, { dueMs: Math.ceil(dueMs), lateMs: Math.floor(lateMs) });
  }

  /** Returns the wait to commit, given the oldest unprocessed delivery. */
  current(oldest: Delivery | undefined, { isCaughtUp }: { isCaughtUp: boolean }): PartitionWait {
    if (isCaughtUp) [this.#last, this.#usualAgeMs] = [NOT_HELD, undefined];
    else this.#last = (oldest && this.#held.get(oldest)) ?? this.#last;

    return { ...this.#last, delayMs: this.#delayMs };
  }
}
