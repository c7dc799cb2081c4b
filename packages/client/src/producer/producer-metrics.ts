import type { ProducerBatch } from "./producer-batch.ts";

/** Producer metrics, with the names of Java's producer-metrics group. */
export interface ProducerMetrics {
  readonly "record-send-total": number;
  readonly "record-error-total": number;
  readonly "record-retry-total": number;
  /** Bytes sent, after compression. */
  readonly "byte-total": number;
  readonly "batch-size-avg": number;
  readonly "records-per-request-avg": number;
  readonly "request-total": number;
  /** Milliseconds. */
  readonly "request-latency-avg": number;
  readonly "request-latency-max": number;
  readonly "requests-in-flight": number;
  readonly "buffer-total-bytes": number;
  readonly "buffer-available-bytes": number;
}

/** Cumulative counters behind a producer's metrics. */
export class ProducerCounts {
  #records = 0;
  #errors = 0;
  #retries = 0;
  #bytes = 0;
  #batches = 0;
  #requests = 0;
  #requestRecords = 0;
  #latencyMs = 0;
  #latencyMsMax = 0;
  #inFlight = 0;

  recordDelivery(batch: ProducerBatch): void {
    this.#records += batch.count;
    this.#bytes += batch.sizeBytes;
    this.#batches += 1;
  }

  recordFailure(batch: ProducerBatch): void {
    this.#errors += batch.count;
  }

  recordRetry(batch: ProducerBatch): void {
    this.#retries += batch.count;
  }

  recordRequest(batches: readonly ProducerBatch[]): void {
    this.#requests += 1;
    this.#inFlight += 1;
    for (const { count } of batches) this.#requestRecords += count;
  }

  recordResponse(latencyMs: number): void {
    this.#inFlight -= 1;
    this.#latencyMs += latencyMs;
    if (latencyMs > this.#latencyMsMax) this.#latencyMsMax = latencyMs;
  }

  metrics(buffer: { readonly totalBytes: number; readonly usedBytes: number }): ProducerMetrics {
    const responses = this.#requests - this.#inFlight;
    return {
      "record-send-total": this.#records,
      "record-error-total": this.#errors,
      "record-retry-total": this.#retries,
      "byte-total": this.#bytes,
      "batch-size-avg": ratio(this.#bytes, this.#batches),
      "records-per-request-avg": ratio(this.#requestRecords, this.#requests),
      "request-total": this.#requests,
      "request-latency-avg": ratio(this.#latencyMs, responses),
      "request-latency-max": this.#latencyMsMax,
      "requests-in-flight": this.#inFlight,
      "buffer-total-bytes": buffer.totalBytes,
      "buffer-available-bytes": Math.max(0, buffer.totalBytes - buffer.usedBytes),
    };
  }
}

/** Returns the average, or 0 if there are no samples. */
function ratio(sum: number, count: number): number {
  return count === 0 ? 0 : sum / count;
}
