import type { Admin, TopicPartition } from "@naru/client";
import { indexes, sum } from "../statistics.ts";
import { busiestPartition, type BusiestPartition } from "./busiest-partition.ts";

const HOUR_MS = 3_600_000;
const STEPS_PER_HOUR = 6;
/** Lower bound of the time span, so that a topic that was just filled gets no extreme rate. */
const SPAN_MS_MIN = 1_000;

export interface BusiestHour {
  readonly recordsPerSecond: number;
  readonly fromMs: number;
  /** One hour, or the age of the topic's oldest record if that is less. */
  readonly spanMs: number;
  readonly busiestPartition: BusiestPartition;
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
  const positions = [ends];
  for (const step of indexes(24 * STEPS_PER_HOUR)) {
    const found = await offsetsForTime(timeOf(step + 1));
    positions.push(found.map(({ offset }, index) => (offset < 0 ? ends[index]! : offset)));
  }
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
  return {
    recordsPerSecond: (count * 1_000) / spanMs,
    fromMs: timeOf(step) - spanMs,
    spanMs,
    busiestPartition: busiestPartition(traffic),
  };
}
