/** What a client of the comparison does, in its own ways. Keys have 8 bytes, values 100. */
export interface MeasuredClient {
  /** One record a call: resolves when it is acknowledged by all. */
  send(key: string, value: Buffer): Promise<unknown>;
  /** Many records in one call. */
  sendMany(keys: readonly string[], value: Buffer): Promise<unknown>;
  /** Reads from the start by batches where it can, until `take` has seen enough. */
  consume(take: Take): Promise<void>;
  /** The same, record by record; only of clients whose batches are another way. */
  consumeEach?(take: Take): Promise<void>;
  close(): Promise<void>;
}

/** Is shown each value; true when that was the last one. */
export type Take = (value: Buffer | string | null) => boolean;

export type OpenClient = (bootstrap: string, topic: string) => Promise<MeasuredClient>;

export const clientNames = ["naru", "kafkajs", "kafka-ts", "platformatic"] as const;
export type ClientName = (typeof clientNames)[number];

const modules: Record<ClientName, () => Promise<{ open: OpenClient }>> = {
  naru: () => import("./naru.ts"),
  kafkajs: () => import("./kafkajs.ts"),
  "kafka-ts": () => import("./kafka-ts.ts"),
  platformatic: () => import("./platformatic.ts"),
};

/** Loads only the named client, so that the others use no memory. */
export async function loadClient(name: ClientName): Promise<OpenClient> {
  return (await modules[name]()).open;
}

/** What one process found out. */
export interface ClientFigures {
  readonly seconds: number;
  readonly cpuSeconds: number;
  readonly rssMb: number;
  /** Of single sends, in milliseconds. */
  readonly p50?: number;
  readonly p99?: number;
}
