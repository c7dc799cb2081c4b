/** The weight of the latest call in the mean duration. */
const DURATION_WEIGHT = 0.1;
/** The fan-out is averaged over about this many cached updates. */
const FAN_OUT_UPDATE_COUNT = 1_000;

/** Counts the calls of one `mapValuesAsync` that a commit would wait for, across all tasks. */
export class ReadAhead {
  /** The calls that are running or waiting for a slot. */
  unsettledCount = 0;
  /** The updates in upstream record caches, which cause calls when they are flushed. */
  cachedCount = 0;
  readonly #concurrency: number;
  #meanMs: number | undefined;
  #flushedUpdateCount = 1;
  #flushedCallCount = 1;

  constructor(concurrency: number) {
    this.#concurrency = concurrency;
  }

  /** Returns whether the calls use up `budgetMs`. One call per slot is always allowed. */
  fills(budgetMs: number): boolean {
    const roundCount = Math.max(1, Math.floor(budgetMs / (this.#meanMs ?? budgetMs)));
    const fanOut = this.#flushedCallCount / this.#flushedUpdateCount;
    return this.unsettledCount + this.cachedCount * fanOut >= roundCount * this.#concurrency;
  }

  recordDuration(durationMs: number): void {
    this.#meanMs ??= durationMs;
    this.#meanMs += DURATION_WEIGHT * (durationMs - this.#meanMs);
  }

  recordFlushedCall(): void {
    this.#flushedCallCount += 1;
  }

  recordFlushedUpdate(): void {
    this.#flushedUpdateCount += 1;
    if (this.#flushedUpdateCount < FAN_OUT_UPDATE_COUNT) return;

    this.#flushedUpdateCount /= 2;
    this.#flushedCallCount /= 2;
  }
}
