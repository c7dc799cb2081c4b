import type { Family, Sample } from "./prometheus-text.ts";

/** Each power of two has 16 buckets, so a quantile is accurate to about 3%. */
const SUB_BUCKET_BITS = 4;
const MICROSECONDS_MAX = 2 ** 31 - 1;
const BUCKET_COUNT = (32 - SUB_BUCKET_BITS) << SUB_BUCKET_BITS;
/** The quantiles of Kafka's histograms, as the JMX exporter labels them. */
const QUANTILES = ["0.50", "0.75", "0.95", "0.98", "0.99", "0.999"];

/** A histogram of recent durations. Quantiles cover the current and the previous window. */
export class Latency {
  /** The number of durations recorded since startup. */
  count = 0;
  readonly #current = new Uint32Array(BUCKET_COUNT);
  readonly #previous = new Uint32Array(BUCKET_COUNT);

  record(durationMs: number): void {
    const microseconds = Math.min(MICROSECONDS_MAX, Math.max(0, durationMs * 1_000)) | 0;
    const shift = Math.max(0, 31 - SUB_BUCKET_BITS - Math.clz32(microseconds));
    this.#current[(shift << SUB_BUCKET_BITS) + (microseconds >> shift)]! += 1;
    this.count += 1;
  }

  /** Starts a new window and discards the oldest one. */
  rotate(): void {
    this.#previous.set(this.#current);
    this.#current.fill(0);
  }

  /** Returns one sample per quantile in units of `unitMs`, or none if both windows are empty. */
  quantiles(labels = "", unitMs = 1): Sample[] {
    let total = 0;
    const cumulative = this.#current.map((count, at) => (total += count + this.#previous[at]!));
    if (total === 0) return [];
    let bucket = 0;
    return QUANTILES.map((quantile) => {
      const rank = total * Number(quantile);
      while (cumulative[bucket]! < rank) bucket += 1;
      const shift = Math.max(0, (bucket >> SUB_BUCKET_BITS) - 1);
      const middle = Math.floor((bucket - (shift << SUB_BUCKET_BITS) + 0.5) * 2 ** shift);
      return [`${labels}${labels && ","}quantile="${quantile}"`, middle / (1_000 * unitMs)];
    });
  }
}

/** Returns the quantiles and the count of histograms, in the form of the JMX exporter. */
export function latencyFamilies(
  name: string,
  help: string,
  series: readonly (readonly [labels: string, latency: Latency])[],
): Family[] {
  const unitMs = name.endsWith("_seconds") ? 1_000 : 1;
  return [
    {
      name,
      help,
      // Prometheus would rewrite a summary's label "0.50" to "0.5".
      type: "untyped",
      read: () => series.flatMap(([labels, latency]) => latency.quantiles(labels, unitMs)),
    },
    {
      name: `${name}_count_total`,
      help: `Number of measurements of ${name}.`,
      type: "counter",
      read: () => series.map(([labels, { count }]) => [labels, count]),
    },
  ];
}
