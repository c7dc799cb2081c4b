import { waitUntil } from "../cluster/wait-until.ts";
import { checkedSample, WARM_UP_SHARE, type Turn } from "./turn.ts";

/** How long after the end of a turn its last records are waited for. */
const DRAIN_LIMIT_MS = 10_000;
const TAIL_SHARE = 0.01;

/** Times from when a record should have been sent until its receipt. */
export interface LatencyTurn {
  readonly p50Ms: number;
  readonly p99Ms: number;
  readonly maxMs: number;
  /** The part of it that passed before a record was handed to its producer, at the p99. */
  readonly lateP99Ms: number;
  /** More than 1 % of the records never came, so the true p99 is higher. */
  readonly isOverloaded: boolean;
}

/** Sends at a fixed rate, and waits for every record that was due after the warm-up. */
export async function measureLatency(turn: Turn, recordsPerSecond: number): Promise<LatencyTurn> {
  const { load, clock, signal, turnMs, recordCountMax } = turn;
  // The load goes on after the counted records. If it ended with them, the last ones would wait
  // for linger.ms and fetch.max.wait.ms in full, and make the p99.
  const count = Math.min((recordsPerSecond * turnMs) / 1_000, recordCountMax * 0.8);
  // A producer's first record falls into the warm-up, so each needs the time for two.
  const untilMs = Math.ceil((Math.max(count, 2 * load.producerCount) * 1_000) / recordsPerSecond);
  const counted = await load.beginCounting(
    { recordsPerSecond, recordCountMax },
    { fromMs: Math.floor(untilMs * WARM_UP_SHARE), untilMs },
  );
  await clock.after(untilMs, signal);
  const missingCount = async (): Promise<number> => counted - (await checkedSample(turn)).received;
  await waitUntil(async () => (await missingCount()) <= 0, {
    clock,
    signal,
    limitMs: DRAIN_LIMIT_MS,
    everyMs: 20,
  });
  const { endToEnd, delay } = await load.takeLatencies();
  const missing = counted - endToEnd.count;
  if (missing > 0) endToEnd.record(DRAIN_LIMIT_MS, missing);
  return {
    p50Ms: endToEnd.quantile(0.5),
    p99Ms: endToEnd.quantile(1 - TAIL_SHARE),
    maxMs: endToEnd.maxMs,
    lateP99Ms: delay.quantile(1 - TAIL_SHARE),
    isOverloaded: missing > counted * TAIL_SHARE,
  };
}
