import { setTimeout as sleep } from "node:timers/promises";
import { percentile } from "../../measure/spread.ts";
import type { ConsumerProcess } from "./consumer-process.ts";
import type { Ledger } from "./ledger.ts";
import { type Jobs, jobs, RATE_LIMIT } from "./parallel-load.ts";

/** The period in which a backlog's rate is measured, from the first handler call. */
export const RATE_PERIOD = { fromMs: 2_000, toMs: 10_000 };
/** A consumer has stalled if its rate stays below this for this long. */
export const STALL = { rate: RATE_LIMIT / 10, durationMs: 3_000 };
export const LIVE_RATE = 500;
const LIVE_WARM_UP_COUNT = 3 * LIVE_RATE;
const LIVE_BURST_COUNT = 5;
/** The kills are spread over the longest default commit interval. */
const KILL_PERIOD = { fromMs: 5_000, durationMs: 5_000 };

/** One consumer group on a scenario's topic. */
export interface Trial {
  readonly jobCount: number;
  /** From 0 to 1, evenly spread over the rounds. */
  readonly phase: number;
  startConsumer(earlier?: Ledger): ConsumerProcess;
  send(index: number): Promise<unknown>;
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
  kill: { jobs: jobs.uniform, jobCount: 24_000, partitionCount: 3, measure: measureRepeats },
} as const satisfies Record<string, Scenario>;

async function measureRate(trial: Trial): Promise<Record<string, number>> {
  await using consumer = trial.startConsumer();
  const startMs = await consumer.firstCallMs();
  const [fromMs, toMs] = [startMs + RATE_PERIOD.fromMs, startMs + RATE_PERIOD.toMs];

  await consumer.until((nowMs) => nowMs >= toMs);
  return { "records/s": consumer.ledger.rateBetween(fromMs, toMs) };
}

async function measureUntilStall(trial: Trial): Promise<Record<string, number>> {
  await using consumer = trial.startConsumer();
  const { ledger } = consumer;
  const startMs = await consumer.firstCallMs();

  await consumer.until((nowMs) => {
    const fromMs = nowMs - STALL.durationMs;
    return fromMs > startMs && ledger.rateBetween(fromMs, nowMs) < STALL.rate;
  });
  if (ledger.startedAtMs.has(trial.jobCount - 1))
    throw new Error("The backlog ended before the consumer stalled.");

  return {
    "records until a stall": ledger.finishedAtMs.size,
    "seconds until a stall": (performance.now() - STALL.durationMs - startMs) / 1_000,
    "peak MB": consumer.peakMb,
  };
}

async function measureWaits(trial: Trial): Promise<Record<string, number>> {
  await using consumer = trial.startConsumer();
  const { startedAtMs } = consumer.ledger;
  await trial.send(0);
  await consumer.firstCallMs();

  const sentAtMs = [performance.now()];
  const sends = [];
  for (let index = 1; index < trial.jobCount; index += 1) {
    const delayMs = sentAtMs[0]! + (1_000 * index) / LIVE_RATE - performance.now();
    if (index % LIVE_BURST_COUNT === 0) await sleep(Math.max(0, delayMs));
    sentAtMs.push(performance.now());
    sends.push(trial.send(index));
  }
  await Promise.all(sends);
  await consumer.until(() => startedAtMs.size === trial.jobCount);

  const waits = sentAtMs.map((atMs, index) => startedAtMs.get(index)! - atMs);
  return { "p99 wait, ms": percentile(waits.slice(LIVE_WARM_UP_COUNT), 0.99) };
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
