/** With fewer deliveries per time slice, pacing would noticeably delay other partitions. */
const FAST_DELIVERY_COUNT = 25;
/** Deliveries per polled record. Above 1, so that full queues shrink. */
const DRAIN_RATIO = 2;

/**
 * Slows the poll loop while fast handlers use whole time slices. The CPU is then the limit, and
 * records that wait in a queue only cause full garbage collections. Handlers that are slow or wait
 * for I/O never delay the poll loop.
 */
export class PollPacer {
  #isPacing = false;
  /** The deliveries that must start before the next poll. */
  #remainingCount = 0;
  #resume: (() => void) | undefined;

  /** Returns a promise if the poll after a batch of this size must wait. */
  waitAfterBatch(recordCount: number): Promise<void> | undefined {
    if (!this.#isPacing) return undefined;

    this.#remainingCount = DRAIN_RATIO * recordCount;
    return new Promise((resolve) => {
      this.#resume = resolve;
    });
  }

  deliveryStarted(): void {
    if (this.#resume === undefined) return;

    this.#remainingCount -= 1;
    if (this.#remainingCount === 0) this.resume();
  }

  /** Records that the handlers used a whole time slice, for this many deliveries. */
  onTimeSliceUsed(deliveryCount: number): void {
    if (deliveryCount >= FAST_DELIVERY_COUNT) this.#isPacing = true;
    else this.stop();
  }

  /** Allows the next poll. */
  resume(): void {
    this.#resume?.();
    this.#resume = undefined;
  }

  /** Allows all polls, until fast handlers use a whole time slice again. */
  stop(): void {
    this.#isPacing = false;
    this.resume();
  }
}
