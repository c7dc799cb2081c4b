/** Consumer metrics, with the names used by the Java consumer. */
export interface ConsumerMetrics {
  readonly "records-consumed-total": number;
  /** Bytes fetched, before decompression. */
  readonly "bytes-consumed-total": number;
  readonly "fetch-total": number;
  /** Average fetch latency in ms, including the wait at the broker. */
  readonly "fetch-latency-avg": number;
  readonly "fetch-latency-max": number;
  readonly "assigned-partitions": number;
  /** The highest lag of any partition, in records. `read_committed` omits open transactions. */
  readonly "records-lag-max": number;
}

/** Accumulates fetch statistics over the lifetime of a consumer. */
export class FetchCounts {
  #fetches = 0;
  #bytes = 0;
  #latencyMs = 0;
  #latencyMsMax = 0;

  recordFetch(latencyMs: number): void {
    this.#fetches += 1;
    this.#latencyMs += latencyMs;
    if (latencyMs > this.#latencyMsMax) this.#latencyMsMax = latencyMs;
  }

  recordBytes(bytes: number): void {
    this.#bytes += bytes;
  }

  metrics<Others>(
    otherMetrics: Others,
  ): Others &
    Omit<ConsumerMetrics, "records-consumed-total" | "assigned-partitions" | "records-lag-max"> {
    return {
      ...otherMetrics,
      "bytes-consumed-total": this.#bytes,
      "fetch-total": this.#fetches,
      "fetch-latency-avg": this.#fetches === 0 ? 0 : this.#latencyMs / this.#fetches,
      "fetch-latency-max": this.#latencyMsMax,
    };
  }
}
