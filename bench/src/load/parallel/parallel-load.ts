export const HANDLER_MS = 10;
export const KEY_COUNT = 1_000;
export const PARALLEL_PARTITION_COUNT = 3;
/** The listener's concurrency for each ordering. */
export const CONCURRENCIES = { partition: PARALLEL_PARTITION_COUNT, key: 100 } as const;
export const WARM_UP_MS = 2_000;
export const TRIAL_MS = 2_000;

/** A listener with one of its orderings, or a peer. */
export type ParallelKind = keyof typeof CONCURRENCIES | "kafkajs" | "confluent";
