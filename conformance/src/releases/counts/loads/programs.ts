import type { Allowances } from "../compare.ts";
import type { FigureName } from "./figures.ts";
import type { Load, LoadOptions, TopicLoad } from "./load.ts";

/** A load that CI runs. */
export interface LoadProgram extends Load {
  readonly name: string;
  readonly allowances?: Allowances<FigureName>;
}

/** A small buffer causes the memory pressure of a large backlog, at a fraction of the CPU time. */
const SMALL_BUFFER = { maxBufferedBytes: 2 ** 20 };

const RECORDS: LoadOptions = { ordering: "partition", concurrency: 6 };
const KEY_RECORDS: LoadOptions = { ordering: "key", concurrency: 16 };
const BATCHES: LoadOptions = { ordering: "partition", concurrency: 4, batch: true };
const KEY_BATCHES: LoadOptions = { ordering: "key", concurrency: 4, batch: true };
const FULL_BATCHES: LoadOptions = { ...KEY_BATCHES, batch: { maxRecords: 200, maxWaitMs: 500 } };
const ISOLATING: LoadOptions = { ...KEY_RECORDS, ...SMALL_BUFFER, isolateHotKeys: true };

const TAKEOVER = {
  topics: [topic(48, 400)],
  inputMs: 45_000,
  takeover: { atMs: 2_000, pausedMs: 10_000 },
};
const BUSY_TOPIC = { topics: [{ ...topic(12, 300), backlog: 6_000 }, topic(36, 200)] };
const MANY_PARTITIONS = { topics: [topic(200, 300)], inputMs: 15_000, sendIntervalMs: 1_000 };
const OUTAGE = {
  topics: [topic(8, 200)],
  inputMs: 65_000,
  sendIntervalMs: 100,
  outage: { atMs: 2_000, durationMs: 15_000 },
};
const BAD_RECORDS = { topics: [topic(6, 200)], badFraction: 0.005 };
const SLOW_CALL = {
  topics: [{ ...topic(1, 50), keyCount: 50, backlog: 100 }],
  inputMs: 40_000,
  slowCall: { atMs: 0, durationMs: 3_000 },
};
/** The backoff outlasts the slow call, so its late write must not overwrite a newer value. */
const TIMEOUT = { handlerTimeoutMs: 2_000, retry: { backoff: { delay: 5_000 } } };
const DEAD_LETTERS = { retry: { attempts: 3, backoff: { delay: 5_000 } }, deadLetterTopic: true };
const HOT_KEY = { topics: [topic(6, 80)], sendIntervalMs: 500, valueBytes: 1_000 };

/** Listeners with live input. */
export const loadPrograms: readonly LoadProgram[] = [
  program("takeover-key-records", 20, { ...KEY_RECORDS, ...SMALL_BUFFER }, TAKEOVER),
  program("takeover-batches", 100, { ...BATCHES, ...SMALL_BUFFER }, TAKEOVER),
  program("takeover-key-batches", 100, { ...KEY_BATCHES, ...SMALL_BUFFER }, TAKEOVER),

  program("busy-topic-key-records", 15, { ...KEY_RECORDS, ...SMALL_BUFFER }, BUSY_TOPIC),
  program("busy-topic-batches", 100, { ...BATCHES, ...SMALL_BUFFER }, BUSY_TOPIC),
  program("busy-topic-key-batches", 100, { ...KEY_BATCHES, ...SMALL_BUFFER }, BUSY_TOPIC),

  program("many-partitions-records", 10, RECORDS, MANY_PARTITIONS),
  program("many-partitions-key-batches", 50, KEY_BATCHES, MANY_PARTITIONS),

  program("outage-key-records", 30, KEY_RECORDS, OUTAGE),
  program("outage-batches", 75, BATCHES, OUTAGE),
  program("outage-key-batches", 75, KEY_BATCHES, OUTAGE),

  program("bad-records-retry-topics", 10, { ...RECORDS, retryableTopic: {} }, BAD_RECORDS),
  {
    ...program("bad-records-batches", 30, { ...BATCHES, retry: { attempts: 3 } }, BAD_RECORDS),
    allowances: {
      failedCalls: {
        max: 200,
        reason: "A failed batch is halved, so that its good records are still written in batches.",
      },
    },
  },
  program("bad-records-key-batches", 30, { ...KEY_BATCHES, retry: { attempts: 3 } }, BAD_RECORDS),

  program("timeout-key-records", 5, { ...KEY_RECORDS, ...TIMEOUT }, SLOW_CALL),
  program("timeout-batches", 5, { ...BATCHES, ...TIMEOUT }, SLOW_CALL),
  program("timeout-key-batches", 5, { ...KEY_BATCHES, ...TIMEOUT }, SLOW_CALL),
  program("timeout-transactional", 5, { ...BATCHES, ...TIMEOUT, transactional: true }, SLOW_CALL),

  program(
    "hot-key-records",
    10,
    { ...KEY_RECORDS, ...SMALL_BUFFER },
    {
      ...HOT_KEY,
      hotKey: { backlog: 1_500 },
      allowances: {
        fetchedPerByte: {
          max: 2,
          reason: "The hot key is isolated, so that other keys do not wait.",
        },
      },
    },
  ),

  // The releases before 0.9.0 lack the options of these programs.
  program("isolated-hot-key", 50, ISOLATING, { ...HOT_KEY, hotKey: { backlog: 1_500 } }),
  program("isolated-failing-key", 50, ISOLATING, {
    ...HOT_KEY,
    hotKey: { backlog: 1_500, isFailing: true },
  }),
  program("takeover-full-batches", 100, { ...FULL_BATCHES, ...SMALL_BUFFER }, TAKEOVER),
  program("outage-full-batches", 75, FULL_BATCHES, OUTAGE),
  program("outage-dead-letters", 75, { ...KEY_BATCHES, ...DEAD_LETTERS }, OUTAGE),
];

function program(
  name: string,
  callMs: number,
  options: LoadOptions,
  scenario: Pick<Load, "topics"> & Partial<LoadProgram>,
): LoadProgram {
  const defaults = { valueBytes: 200, inputMs: 30_000, sendIntervalMs: 200 };
  const handler = { callMs, recordMs: 0 };
  return { name: `live-${name}`, ...defaults, handler, options, ...scenario };
}

function topic(partitionCount: number, recordsPerSecond: number): TopicLoad {
  return { partitionCount, keyCount: 5_000, recordsPerSecond };
}
