import { waitUntil } from "../cluster/wait-until.ts";
import { checkedSample, WARM_UP_SHARE, type Measurement } from "./measurement.ts";

/** Maximum time to wait for outstanding records after a measurement ends. */
const DRAIN_LIMIT_MS = 10_000;
const TAIL_SHARE = 0.01;

/** One latency measurement, from each record's scheduled send time to its receipt. */
export interface LatencyResult {
  readonly p50Ms: number;
  readonly p99Ms: number;
  readonly maxMs: number;
  /** The p99 of the delay between the scheduled send time and the actual `send` call. */
  readonly lateP99Ms: number;
  /** Whether more than 1% of the records never arrived, so that the true p99 is higher. */
  readonly isOverloaded: boolean;
}

/** Sends at a fixed rate, and waits for every record that was scheduled after the warm-up. */
export async function measureLatency(
  measurement: Measurement,
  recordsPerSecond: number,
): Promise<LatencyResult> {
  const { load, clock, signal, turnMs, recordCountMax } = measurement;
  // The load continues after the measured records. Otherwise the last records would wait for all of
  // linger.ms and fetch.max.wait.ms, and would determine the p99.
  const count = Math.min((recordsPerSecond * turnMs) / 1_000, recordCountMax * 0.8);
  // Each producer needs time for two records, because its first one is part of the warm-up.
  const untilMs = Math.ceil((Math.max(count, 2 * load.producerCount) * 1_000) / recordsPerSecond);
  const expectedCount = await load.beginCounting(
    { recordsPerSecond, recordCountMax },
    { fromMs: Math.floor(untilMs * WARM_UP_SHARE), untilMs },
  );
  await clock.after(untilMs, signal);

  const missingCount = async (): Promise<number> =>
    expectedCount - (await checkedSample(measurement)).received;
  await waitUntil(async () => (await missingCount()) <= 0, {
    clock,
    signal,
    limitMs: DRAIN_LIMIT_MS,
    everyMs: 20,
  });

  const { endToEnd, delay } = await load.takeLatencies();
  const missing = expectedCount - endToEnd.count;
  if (missing > 0) endToEnd.record(DRAIN_LIMIT_MS, missing);

  return {
    p50Ms: endToEnd.quantile(0.5),
    p99Ms: endToEnd.quantile(1 - TAIL_SHARE),
    maxMs: endToEnd.maxMs,
    lateP99Ms: delay.quantile(1 - TAIL_SHARE),
    isOverloaded: missing > expectedCount * TAIL_SHARE,
  };
}
