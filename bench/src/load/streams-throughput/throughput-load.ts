export const PARTITION_COUNT = 4;
export const WINDOW_MS = 300_000;
export const JOIN_WITHIN_MS = 60_000;
export const GRACE_MS = 60_000;
export const JAVA_HEAP_MB = 1_024;

export const shapes = ["count", "window", "join"] as const;
export type Shape = (typeof shapes)[number];

export const sizes = ["small", "large"] as const;
export type Size = (typeof sizes)[number];

export const variants = ["sqlite", "rocksdb", "java"] as const;
export type Variant = (typeof variants)[number];

/** The name of Kafka Streams' CPU time without the JVM's compiler threads. */
export const JAVA_WITHOUT_JIT = "java, without JIT";

/** A topology and its backlog. */
export interface Load {
  readonly shape: Shape;
  readonly size: Size;
  readonly recordCount: number;
  /** Number of possible keys, from which each record draws one at random. */
  readonly keyCount: number;
  /** Event time between two consecutive records. */
  readonly stepMs: number;
}

export const loads: readonly Load[] = [
  { shape: "count", size: "small", recordCount: 3_000_000, keyCount: 10_000, stepMs: 1 },
  { shape: "count", size: "large", recordCount: 4_000_000, keyCount: 1_000_000_000, stepMs: 1 },
  { shape: "window", size: "small", recordCount: 1_200_000, keyCount: 10_000, stepMs: 1 },
  { shape: "window", size: "large", recordCount: 600_000, keyCount: 500_000, stepMs: 1 },
  // A join stores every record of its window, so fewer keys alone would not reduce its state.
  { shape: "join", size: "small", recordCount: 400_000, keyCount: 10_000, stepMs: 10 },
  { shape: "join", size: "large", recordCount: 600_000, keyCount: 500_000, stepMs: 1 },
];

export const CPU_METRIC = "CPU µs per record";
export const metrics = ["records/s", CPU_METRIC, "bytes written per record", "peak MB"] as const;
export type Metric = (typeof metrics)[number];

export const inputTopics = { orders: "orders", payments: "payments" } as const;

/** An application prints each checkpoint, and then blocks until it reads a byte of input. */
export type Checkpoint = "first" | "half" | "last" | "closed";

/** The argument of an application's process. */
export interface Trial {
  readonly variant: Variant;
  readonly shape: Shape;
  readonly recordCount: number;
  readonly bootstrapServers: string;
  /** Also the name of the output topic. */
  readonly applicationId: string;
  readonly stateDir: string;
}

export function measurementName({ shape, size }: Load, metric: Metric): string {
  return `${shape}, ${size}: ${metric}`;
}
