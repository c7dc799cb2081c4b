import { Histogram } from "@naru/runtime";
import type { Family, Sample } from "./prometheus-text.ts";

/** Quantiles are accurate to 3%, and a histogram takes 3 KB. */
const BUCKET_GROWTH_FACTOR = 1.06;
/** The quantiles of Kafka's histograms, as the JMX exporter labels them. */
const QUANTILES = ["0.50", "0.75", "0.95", "0.98", "0.99", "0.999"];

/** A histogram of recent durations. Quantiles cover the current and the previous window. */
export class LatencyHistogram {
  /** The number of durations recorded since startup. */
  count = 0;
  #current = new Histogram(BUCKET_GROWTH_FACTOR);
  #previous = new Histogram(BUCKET_GROWTH_FACTOR);

  record(durationMs: number): void {
    this.#current.record(durationMs);
    this.count += 1;
  }

  /** Starts a new window and discards the oldest one. */
  rotate(): void {
    this.#previous = this.#current;
    this.#current = new Histogram(BUCKET_GROWTH_FACTOR);
  }

  /** Returns one sample per quantile in units of `unitMs`, or none if both windows are empty. */
  quantiles(labels = "", unitMs = 1): Sample[] {
    const recent = Histogram.merge([this.#current, this.#previous]);
    if (recent.count === 0) return [];
    return QUANTILES.map((quantile) => {
      const microseconds = Math.round(recent.quantile(Number(quantile)) * 1_000);
      return [`${labels}${labels && ","}quantile="${quantile}"`, microseconds / (1_000 * unitMs)];
    });
  }
}

/** Returns the quantiles and the count of histograms, in the form of the JMX exporter. */
export function latencyFamilies(
  name: string,
  help: string,
  series: readonly (readonly [labels: string, latency: LatencyHistogram])[],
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
