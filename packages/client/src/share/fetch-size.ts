/** Each fetch acquires about this much work, which is long compared to a round trip. */
const TARGET_MS = 100;
/** Limits growth, because a few fast records do not predict the next ones. */
const GROWTH_MAX = 2;

/**
 * Chooses how many records a record-by-record loop acquires at once. A slow loop acquires one,
 * which leaves the others to idle members. A fast loop acquires many, which saves round trips.
 */
export class FetchSize {
  readonly #max: number;
  #size = 1;
  #deliveredCount = 0;
  #firstDeliveryMs = 0;

  constructor(max: number) {
    this.#max = max;
  }

  recordDelivery(nowMs: number): void {
    if (this.#deliveredCount === 0) this.#firstDeliveryMs = nowMs;
    this.#deliveredCount += 1;
  }

  /** Returns the size of the next fetch. Called when all delivered records are processed. */
  next(nowMs: number): number {
    const count = this.#deliveredCount;
    if (count === 0) return this.#size;
    const targetCount = Math.floor((count * TARGET_MS) / (nowMs - this.#firstDeliveryMs));
    this.#size = Math.max(1, Math.min(targetCount, count * GROWTH_MAX, this.#max));
    this.#deliveredCount = 0;
    return this.#size;
  }
}
