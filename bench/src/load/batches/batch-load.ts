export const INSERT_MS = 20;
export const BATCH_SIZE = 100;
export const BATCH_CONCURRENCY = 8;
/** The period in which the rate is measured, from the first insert. */
export const BATCH_PERIOD = { fromMs: 1_000, durationMs: 4_000 };
/** The rate at which every insert is full and no slot is ever idle, in records/s. */
export const BATCH_RATE_LIMIT = (1_000 * BATCH_SIZE * BATCH_CONCURRENCY) / INSERT_MS;

export const BATCH_WAIT_MS = 100;
export const MANY_PARTITIONS = 100;

/** "filling" is key order with `batch: { maxRecords, maxWaitMs }`. */
export type BatchClient = "key" | "partition" | "filling" | "kafkajs" | "kafkajs-partitions";
