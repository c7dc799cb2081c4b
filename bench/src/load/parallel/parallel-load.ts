import type { SeededRandom } from "@naru/harness/seeded-random";

export const CONCURRENCY = 100;
export const HANDLER_MS = 50;
export const VALUE_BYTES = 1_024;
/** The rate at which no slot is ever idle, in records/s. */
export const RATE_LIMIT = (1_000 * CONCURRENCY) / HANDLER_MS;
/** A listener's defaults, which the tuned peers get too. */
export const LISTENER_DEFAULTS = { maxBufferedBytes: 16 * 2 ** 20, commitIntervalMs: 1_000 };
/** The handler time of a record that always fails. */
export const FAILS = -1;

/** One key's bulk import, which follows the jobs of the live traffic. */
export const IMPORT = { from: 6_500, count: 100_000 };

const KEY_COUNT = 100_000;

/** The settings of one consumer process. */
export interface ConsumerSettings {
  readonly bootstrap: string;
  readonly topic: string;
  readonly groupId: string;
  readonly partitionCount: number;
}

/** What the handler does with a record. */
export interface Job {
  readonly key: string;
  readonly handlerMs: number;
}

/** Returns the job at an index of a load. */
export type Jobs = (random: SeededRandom, index: number) => Job;

const jobOf = (key: number | string): Job => ({ key: String(key), handlerMs: HANDLER_MS });
const uniform: Jobs = (random) => jobOf(random.below(KEY_COUNT));

export const jobs = {
  uniform,
  /** The frequency of a key is inversely proportional to its rank. The first has 6%. */
  zipf: (random) => jobOf(Math.floor(KEY_COUNT ** random.next())),
  runs: (_, index) => jobOf(Math.floor(index / 1_000)),
  hot: (random, index) => (random.chance(0.2) ? jobOf("hot") : uniform(random, index)),
  /** The jobs from `IMPORT.from` on are the import. */
  import: (random, index) => (index >= IMPORT.from ? jobOf("import") : uniform(random, index)),
  failing: (random, index) =>
    random.chance(0.02) ? { key: `failing-${index}`, handlerMs: FAILS } : uniform(random, index),
  /** A Pareto distribution from 20 ms to 3 s, with a mean of 57 ms. */
  heavyTailed: (random, index) => ({
    key: uniform(random, index).key,
    handlerMs: Math.min(3_000, Math.round(20 / (1 - random.next()) ** (1 / 1.5))),
  }),
} as const satisfies Record<string, Jobs>;
