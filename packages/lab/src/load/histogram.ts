/** Each bucket is 1% wider than the previous one. Buckets range from 1 microsecond to 6 hours. */
const LOG_GROWTH = Math.log(1.01);
const SMALLEST_MS = 0.001;
const BUCKET_COUNT = 2_400;

/** A histogram's data fields, which remain after serialization to another process. */
export type HistogramData = Pick<Histogram, "buckets" | "count" | "sumMs" | "maxMs">;

/**
 * A constant-memory latency histogram. Quantiles are accurate to 1%. Mean and maximum are exact.
 */
export class Histogram {
  readonly buckets = new Float64Array(BUCKET_COUNT);
  count = 0;
  sumMs = 0;
  maxMs = 0;

  static merge(parts: readonly HistogramData[]): Histogram {
    const merged = new Histogram();
    for (const { buckets, count, sumMs, maxMs } of parts) {
      for (const [index, each] of buckets.entries()) merged.buckets[index]! += each;
      merged.count += count;
      merged.sumMs += sumMs;
      merged.maxMs = Math.max(merged.maxMs, maxMs);
    }
    return merged;
  }

  record(ms: number, count = 1): void {
    const index = Math.round(Math.log(Math.max(1, ms / SMALLEST_MS)) / LOG_GROWTH);
    this.buckets[Math.min(index, BUCKET_COUNT - 1)]! += count;
    this.count += count;
    this.sumMs += ms * count;
    if (ms > this.maxMs) this.maxMs = ms;
  }

  get meanMs(): number {
    return this.count === 0 ? 0 : this.sumMs / this.count;
  }

  /** Returns the duration at rank `fraction * count`, or 0 if the histogram is empty. */
  quantile(fraction: number): number {
    let seen = 0;
    for (const [index, count] of this.buckets.entries()) {
      seen += count;
      if (seen === this.count) break;
      if (seen > fraction * this.count) return SMALLEST_MS * Math.exp(index * LOG_GROWTH);
    }
    return this.maxMs;
  }
}
