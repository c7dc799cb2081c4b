/** What a load has done in one turn. */
export interface Work {
  /** Requests of a raw load, records of Kafka's tools. */
  readonly count: number;
  readonly bytes: number;
  readonly seconds: number;
  /** Of the load itself. */
  readonly cpuSeconds: number;
  readonly latencyMs?: { readonly average: number; readonly p99: number };
}
