/** The work that a load completed in one trial. */
export interface LoadResult {
  /** Number of requests for a raw load, or of records for Kafka's tools. */
  readonly count: number;
  readonly bytes: number;
  readonly seconds: number;
  /** CPU time of the load generator, not of the broker. */
  readonly cpuSeconds: number;
  readonly latencyMs?: { readonly average: number; readonly p99: number };
}
