/** An adapter for one of the compared clients. Keys are 8 bytes and values are 100 bytes. */
export interface MeasuredClient {
  /** Sends one record with `acks=all`, and resolves when it is acknowledged. */
  send(key: string, value: Buffer): Promise<unknown>;
  /** Sends several records in one call. */
  sendMany(keys: readonly string[], value: Buffer): Promise<unknown>;
  /** Consumes from the beginning, in batches if supported, until `onValue` returns true. */
  consume(onValue: OnValue): Promise<void>;
  close(): Promise<void>;
}

/** Called with each consumed value. Returns true to stop consuming. */
export type OnValue = (value: Buffer | string | null) => boolean;

export type OpenClient = (bootstrap: string, topic: string) => Promise<MeasuredClient>;

export const clientNames = ["naru", "kafkajs", "kafka-ts", "platformatic"] as const;
export type ClientName = (typeof clientNames)[number];

/** The measurements of one client process. */
export interface ClientFigures {
  readonly seconds: number;
  readonly cpuSeconds: number;
  readonly rssMb: number;
  /** Latency of single sends, in milliseconds. */
  readonly p50?: number;
  readonly p99?: number;
}
