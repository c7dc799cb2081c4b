/** The documented limit is about four times the input. The rest covers the estimate's error. */
const REREAD_RATIO_MAX = 3.5;

/**
 * Limits the parts of a partition's log that advancing keys leave to be fetched again. A record
 * that stays in the log must be fetched later, so its cost is estimated when it is dropped.
 */
export class RereadBudget {
  #startOffset = 0;
  #droppedSpan = 0;
  /** Their ratio is below 1 if keys share fetches, and above 1 if a key uses only part of one. */
  #fetchedSpan = 1;
  #refilledSpan = 1;

  /** Counts the input from this offset on, so that a quiet period saves no budget. */
  restartAt(offset: number): void {
    this.#startOffset = offset;
    this.#droppedSpan = 0;
  }

  /** Returns how many more offsets may be dropped, if each is fetched at least `readsMin` times. */
  remainingAt(position: number, readsMin = 0): number {
    const reads = Math.max(this.#fetchedSpan / this.#refilledSpan, readsMin);
    return (REREAD_RATIO_MAX * (position - this.#startOffset)) / reads - this.#droppedSpan;
  }

  onDropped(span: number): void {
    this.#droppedSpan += span;
  }

  /** Records the offsets of a fetch, and the sum of the offsets that keys passed in it. */
  onRefill({ fetchedSpan, refilledSpan }: { fetchedSpan: number; refilledSpan: number }): void {
    this.#fetchedSpan += fetchedSpan;
    this.#refilledSpan += refilledSpan;
  }
}
