import type { Admin, TopicPartition } from "@naru/client";
import { indexes, sum } from "../statistics.ts";
import { busiestPartition, type BusiestPartition } from "./busiest-partition.ts";
import { findPeak, MINUTE_MS, type Minutes, type Peak } from "./peak.ts";

const HOUR_MS = 3_600_000;
const STEPS_PER_HOUR = 6;
const MINUTES_PER_STEP = 60 / STEPS_PER_HOUR;
/** The number of busiest steps that are searched for a peak. Each takes 31 requests. */
const PEAK_STEP_COUNT = 3;
/** Lower bound of the time span, so that a topic that was just filled gets no extreme rate. */
const SPAN_MS_MIN = 1_000;

export interface BusiestHour {
  readonly recordsPerSecond: number;
  readonly fromMs: number;
  /** One hour, or the age of the topic's oldest record if that is less. */
  readonly spanMs: number;
  readonly busiestPartition: BusiestPartition;
  /** A shorter period of the last day whose rate is clearly higher. */
  readonly peak: Peak | undefined;
}

/** Finds the last day's busiest hour by record timestamps. Undefined if there are no records. */
export async function busiestHour(
  admin: Admin,
  partitions: readonly TopicPartition[],
  { nowMs, signal }: { readonly nowMs: number; readonly signal: AbortSignal },
): Promise<BusiestHour | undefined> {
  const offsetsForTime = (timestamp: number) =>
    admin.listOffsets(
      partitions.map((each) => ({ ...each, spec: { timestamp } })),
      { signal },
    );
  const ends = (await admin.listOffsets(partitions, { signal })).map(({ offset }) => offset);
  const timeOf = (step: number): number => nowMs - (step * HOUR_MS) / STEPS_PER_HOUR;
  const positionsAt = async (timestamp: number): Promise<number[]> =>
    (await offsetsForTime(timestamp)).map(({ offset }, index) =>
      offset < 0 ? ends[index]! : offset,
    );

  const positions = [ends];
  for (const step of indexes(24 * STEPS_PER_HOUR))
    positions.push(await positionsAt(timeOf(step + 1)));
  const counts = positions
    .slice(STEPS_PER_HOUR)
    .map((start, step) => sum(positions[step]!) - sum(start));
  const count = Math.max(...counts);
  if (count <= 0) return undefined;
  const oldestMs = Math.min(
    ...(await offsetsForTime(0)).map(({ timestamp }) => (timestamp < 0 ? nowMs : timestamp)),
  );
  const spanMs = Math.min(HOUR_MS, Math.max(SPAN_MS_MIN, nowMs - oldestMs));

  const step = counts.indexOf(count);
  const traffic = partitions.map(({ partition }, index) => ({
    partition,
    count: positions[step]![index]! - positions[step + STEPS_PER_HOUR]![index]!,
  }));

  // A peak can straddle steps, so the search includes the step on each side.
  const periods: Minutes[] = [];
  for (const busy of busiestSteps(positions))
    periods.push(await countMinutes(positionsAt, timeOf(busy + 2), 3 * MINUTES_PER_STEP));

  const recordsPerSecond = (count * 1_000) / spanMs;
  return {
    recordsPerSecond,
    fromMs: timeOf(step) - spanMs,
    spanMs,
    busiestPartition: busiestPartition(traffic),
    peak: findPeak(periods, recordsPerSecond),
  };
}

/** Returns the steps that received the most records. Step 0 is the latest. */
function busiestSteps(positions: readonly (readonly number[])[]): number[] {
  const counts = positions.slice(1).map((start, step) => sum(positions[step]!) - sum(start));
  return indexes(counts.length)
    .sort((a, b) => counts[b]! - counts[a]!)
    .slice(0, PEAK_STEP_COUNT);
}

async function countMinutes(
  positionsAt: (timestamp: number) => Promise<number[]>,
  fromMs: number,
  minuteCount: number,
): Promise<Minutes> {
  const totals: number[] = [];
  for (const minute of indexes(minuteCount + 1))
    totals.push(sum(await positionsAt(fromMs + minute * MINUTE_MS)));
  return { fromMs, counts: totals.slice(1).map((total, minute) => total - totals[minute]!) };
}
