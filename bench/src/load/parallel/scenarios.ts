import { setTimeout as sleep } from "node:timers/promises";
import { percentile } from "../../measure/spread.ts";
import type { ConsumerProcess } from "./consumer-process.ts";
import type { Ledger } from "./ledger.ts";
import { IMPORT, type Jobs, jobs, RATE_LIMIT, VALUE_BYTES } from "./parallel-load.ts";

/** The period in which a backlog's rate is measured, from the first handler call. */
export const RATE_PERIOD = { fromMs: 2_000, toMs: 10_000 };
/** A consumer has stalled if its rate stays below this for this long. */
export const STALL = { rate: RATE_LIMIT / 10, durationMs: 3_000 };
export const LIVE_RATE = 500;
const LIVE_WARM_UP_COUNT = 3 * LIVE_RATE;
const LIVE_BURST_COUNT = 5;
/** The time that the last live records of the import load get to start. */
const IMPORT_GRACE_MS = 1_000;
/** The kills are spread over the longest default commit interval. */
const KILL_PERIOD = { fromMs: 5_000, durationMs: 5_000 };

/** One consumer group on a scenario's topic. */
export interface Trial {
  readonly jobCount: number;
  /** From 0 to 1, evenly spread over the rounds. */
  readonly phase: number;
  startConsumer(earlier?: Ledger): ConsumerProcess;
  send(index: number): Promise<unknown>;
  /** Sends the jobs from this index on, with a producer of their own. */
  sendRest(index: number): Promise<unknown>;
  /** Returns the bytes that the broker has written since the trial began. */
  brokerBytes(): number;
  /** Removes the group's members, as their session timeout would. */
  removeMembers(): Promise<void>;
}

export interface Scenario {
  readonly jobs: Jobs;
  readonly jobCount: number;
  readonly partitionCount: number;
  /** Whether the trial sends the records itself. Otherwise all trials read the same backlog. */
  readonly isLive?: true;
  /** Returns the figures by their names. */
  measure(trial: Trial): Promise<Record<string, number>>;
}

const backlog = { jobCount: 60_000, partitionCount: 3, measure: measureRate };
/** With several partitions, the others would keep the slots busy. */
const stalling = { jobCount: 200_000, partitionCount: 1, measure: measureUntilStall };

export const scenarios = {
  uniform: { ...backlog, jobs: jobs.uniform },
  zipf: { ...backlog, jobs: jobs.zipf },
  runs: { ...backlog, jobs: jobs.runs },
  hot: { ...stalling, jobs: jobs.hot },
  failing: { ...stalling, jobs: jobs.failing },
  live: {
    jobs: jobs.heavyTailed,
    jobCount: 13 * LIVE_RATE,
    partitionCount: 3,
    isLive: true,
    measure: measureWaits,
  },
  import: {
    jobs: jobs.import,
    jobCount: IMPORT.from + IMPORT.count,
    partitionCount: 1,
    isLive: true,
    measure: measureImport,
  },
  kill: { jobs: jobs.uniform, jobCount: 24_000, partitionCount: 3, measure: measureRepeats },
} as const satisfies Record<string, Scenario>;

async function measureRate(trial: Trial): Promise<Record<string, number>> {
  await using consumer = trial.startConsumer();
  const startMs = await consumer.firstCallMs();
  const [fromMs, toMs] = [startMs + RATE_PERIOD.fromMs, startMs + RATE_PERIOD.toMs];

  await consumer.until((nowMs) => nowMs >= toMs);
  return {
    "records/s": consumer.ledger.rateBetween(fromMs, toMs),
    ...fetchedRatio(trial, consumer),
  };
}

async function measureUntilStall(trial: Trial): Promise<Record<string, number>> {
  await using consumer = trial.startConsumer();
  const { ledger } = consumer;
  const startMs = await consumer.firstCallMs();

  await consumer.until((nowMs) => {
    const fromMs = nowMs - STALL.durationMs;
    return fromMs > startMs && ledger.rateBetween(fromMs, nowMs) < STALL.rate;
  });

  return {
    "records until a stall": ledger.finishedAtMs.size,
    "seconds until a stall": (performance.now() - STALL.durationMs - startMs) / 1_000,
    "peak MB": consumer.peakMb,
    ...fetchedRatio(trial, consumer),
  };
}

/** The broker writes little else than fetch responses while a consumer reads a backlog. */
function fetchedRatio(trial: Trial, { ledger }: ConsumerProcess): Record<string, number> {
  const processedBytes = ledger.finishedAtMs.size * VALUE_BYTES;
  return { "bytes fetched per byte processed": trial.brokerBytes() / processedBytes };
}

async function measureWaits(trial: Trial): Promise<Record<string, number>> {
  await using consumer = trial.startConsumer();
  const sentAtMs = await sendLive(trial, consumer, trial.jobCount);

  await consumer.until(() => consumer.ledger.startedAtMs.size === trial.jobCount);
  return { "p99 wait, ms": p99WaitMs(sentAtMs, consumer.ledger) };
}

/** The import begins after the warm-up, and no consumer finishes it. */
async function measureImport(trial: Trial): Promise<Record<string, number>> {
  await using consumer = trial.startConsumer();
  const sentAtMs = await sendLive(trial, consumer, IMPORT.from, () => trial.sendRest(IMPORT.from));

  const endMs = performance.now() + IMPORT_GRACE_MS;
  await consumer.until((nowMs) => nowMs >= endMs);
  return { "p99 wait, ms": p99WaitMs(sentAtMs, consumer.ledger), "peak MB": consumer.peakMb };
}

/** Sends the first jobs at the live rate, and returns their times. */
async function sendLive(
  trial: Trial,
  consumer: ConsumerProcess,
  count: number,
  onWarm?: () => Promise<unknown>,
): Promise<number[]> {
  await trial.send(0);
  await consumer.firstCallMs();

  const sentAtMs = [performance.now()];
  const sends = [];
  for (let index = 1; index < count; index += 1) {
    const delayMs = sentAtMs[0]! + (1_000 * index) / LIVE_RATE - performance.now();
    if (index % LIVE_BURST_COUNT === 0) await sleep(Math.max(0, delayMs));
    sentAtMs.push(performance.now());
    sends.push(trial.send(index));
    if (index === LIVE_WARM_UP_COUNT && onWarm !== undefined) sends.push(onWarm());
  }
  await Promise.all(sends);
  return sentAtMs;
}

/** A record that has not started counts with its wait so far. */
function p99WaitMs(sentAtMs: readonly number[], { startedAtMs }: Ledger): number {
  const nowMs = performance.now();
  const waits = sentAtMs.map((atMs, index) => (startedAtMs.get(index) ?? nowMs) - atMs);
  return percentile(waits.slice(LIVE_WARM_UP_COUNT), 0.99);
}

/** A lost record fails the trial at the process's time limit. */
async function measureRepeats(trial: Trial): Promise<Record<string, number>> {
  const killed = await runUntilKilled(trial);
  await trial.removeMembers();

  await using consumer = trial.startConsumer(killed);
  const indexes = Array.from({ length: trial.jobCount }, (_, index) => index);
  await consumer.until(() => indexes.every((index) => consumer.ledger.isFinished(index)));
  return { "repeated records": consumer.ledger.repeatCount };
}

async function runUntilKilled(trial: Trial): Promise<Ledger> {
  await using consumer = trial.startConsumer();
  const lifetimeMs = KILL_PERIOD.fromMs + trial.phase * KILL_PERIOD.durationMs;
  const killAtMs = (await consumer.firstCallMs()) + lifetimeMs;

  await consumer.until((nowMs) => nowMs >= killAtMs);
  return consumer.ledger;
}
