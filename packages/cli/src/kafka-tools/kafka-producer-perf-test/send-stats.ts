import { MB } from "@naru/lab/tools";
import { Histogram } from "@naru/runtime";

/** Statistics of the records acknowledged in a period, formatted as in Kafka's tool. */
export class SendStats {
  readonly startMs: number;
  readonly #latencies = new Histogram();
  #bytes = 0;

  constructor(startMs: number) {
    this.startMs = startMs;
  }

  record({ latencyMs, bytes }: Record<"latencyMs" | "bytes", number>): void {
    this.#latencies.record(latencyMs);
    this.#bytes += bytes;
  }

  windowLine(nowMs: number): string {
    return `${this.#line(nowMs, "records", { rate: 1, latency: 1 })}.`;
  }

  totalLine(nowMs: number, noun: "records" | "steady state records"): string {
    const percentiles = [50, 95, 99, 99.9].map(
      (percent) => `${Math.round(this.#latencies.quantile(percent / 100))} ms ${percent}th`,
    );
    return `${this.#line(nowMs, noun, { rate: 6, latency: 2 })}, ${percentiles.join(", ")}.`;
  }

  #line(nowMs: number, noun: string, digits: Record<"rate" | "latency", number>): string {
    const { count, meanMs, maxMs } = this.#latencies;
    const seconds = Math.max(1, nowMs - this.startMs) / 1_000;
    return [
      `${count} ${noun} sent`,
      `${(count / seconds).toFixed(digits.rate)} records/sec (${(this.#bytes / MB / seconds).toFixed(2)} MB/sec)`,
      `${meanMs.toFixed(digits.latency)} ms avg latency`,
      `${maxMs.toFixed(digits.latency)} ms max latency`,
    ].join(", ");
  }
}
