const SMALLEST_MS = 0.001;
const LARGEST_MS = 6 * 60 * 60 * 1_000;

/** A histogram's data fields, which remain after serialization to another process. */
export type HistogramData = Pick<Histogram, "growth" | "buckets" | "count" | "sumMs" | "maxMs">;

/**
 * A constant-memory histogram of durations from 1 microsecond to 6 hours. The mean and the maximum
 * are exact.
 */
export class Histogram {
  /** The ratio between neighboring buckets. With 1.01, quantiles are accurate to 0.5%. */
  readonly growth: number;
  readonly buckets: Float64Array;
  count = 0;
  sumMs = 0;
  maxMs = 0;
  readonly #logGrowth: number;

  constructor(growth = 1.01) {
    this.growth = growth;
    this.#logGrowth = Math.log(growth);
    this.buckets = new Float64Array(this.#bucketOf(LARGEST_MS) + 1);
  }

  /** Returns the sum of histograms, which must have the same `growth`. */
  static merge(histograms: readonly HistogramData[]): Histogram {
    const merged = new Histogram(histograms[0]?.growth);
    for (const { buckets, count, sumMs, maxMs } of histograms) {
      for (const [index, each] of buckets.entries()) merged.buckets[index]! += each;
      merged.count += count;
      merged.sumMs += sumMs;
      merged.maxMs = Math.max(merged.maxMs, maxMs);
    }
    return merged;
  }

  /** Adds `count` durations of `ms` each. */
  record(ms: number, count = 1): void {
    this.buckets[Math.min(this.#bucketOf(ms), this.buckets.length - 1)]! += count;
    this.count += count;
    this.sumMs += ms * count;
    if (ms > this.maxMs) this.maxMs = ms;
  }

  /** The mean duration, or 0 if the histogram is empty. */
  get meanMs(): number {
    return this.count === 0 ? 0 : this.sumMs / this.count;
  }

  /** Returns the duration at rank `fraction * count`, or 0 if the histogram is empty. */
  quantile(fraction: number): number {
    let seen = 0;
    for (const [index, count] of this.buckets.entries()) {
      seen += count;
      if (seen === this.count) break;
      if (seen > fraction * this.count) return SMALLEST_MS * this.growth ** index;
    }
    return this.maxMs;
  }

  #bucketOf(ms: number): number {
    return Math.round(Math.log(Math.max(1, ms / SMALLEST_MS)) / this.#logGrowth);
  }
}
