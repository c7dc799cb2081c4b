import type { ListenerOptions } from "@naru/listener";

/** One kind of listener that reads a backlog. */
export interface MemoryProgram {
  readonly name: string;
  /** The options of `listen`, or "stream" for a `RecordStream`. */
  readonly options: ListenerOptions | "stream";
  /** Number of records that are measured, after a warm-up with half as many. */
  readonly recordCount: number;
  /** Whether an OpenTelemetry SDK is registered. */
  readonly hasTelemetry: boolean;
}

/** Size of the backlog. It outlasts the warm-up and the measurement of every program. */
export const BACKLOG_RECORD_COUNT = 100_000;

/** Listeners that use more memory or requests per record need fewer records. */
const LISTENERS: readonly [name: string, recordCount: number, MemoryProgram["options"]][] = [
  ["record", 16_000, {}],
  ["record-key-ordered", 16_000, { ordering: "key", concurrency: 8 }],
  ["record-unordered", 16_000, { ordering: "none", concurrency: 8 }],
  ["batch", 60_000, { batch: true }],
  ["batch-key-ordered", 30_000, { batch: true, ordering: "key", concurrency: 4 }],
  ["transactional", 1_000, { transactional: true, concurrency: 6 }],
  ["transactional-batch", 60_000, { transactional: true, batch: true }],
  ["share", 3_000, { groupType: "share", concurrency: 8 }],
  ["share-batch", 30_000, { groupType: "share", batch: true }],
  ["stream", 16_000, "stream"],
];

/** Every kind of listener, without and with OpenTelemetry. */
export const memoryPrograms: readonly MemoryProgram[] = LISTENERS.flatMap(
  ([name, recordCount, options]) => [
    { name: `memory-${name}`, options, recordCount, hasTelemetry: false },
    { name: `memory-${name}-otel`, options, recordCount, hasTelemetry: true },
  ],
);
