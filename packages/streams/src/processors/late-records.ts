import type { StreamRecord } from "../stream-record.ts";
import type { TaskContext } from "./node-context.ts";

/** Clocks of different machines commonly differ by less. */
const CLOCK_SKEW_MS = 1_000;

/** Returns why a record is dropped after its window has closed. */
export function windowClosedReason(
  task: TaskContext,
  record: StreamRecord,
  streamTime: number,
): string {
  return futureTimeReason(task, record, streamTime) ?? "its window is closed (graceMs)";
}

/** Returns why a record is late, if stream time is further from the clock than the record is. */
export function futureTimeReason(
  task: TaskContext,
  record: StreamRecord,
  streamTime: number,
): string | undefined {
  const nowMs = task.nowMs();
  const aheadMs = streamTime - nowMs;
  if (task.hasMockClock || aheadMs <= Math.max(CLOCK_SKEW_MS, nowMs - record.timestamp))
    return undefined;

  return (
    `its window is closed, and stream time is ${Math.round(aheadMs / 1_000)} s ahead of the ` +
    "clock. A record with a future timestamp closes earlier windows, even after a restart. A " +
    "timestampExtractor can correct such timestamps, and resetting the application clears " +
    "stream time."
  );
}
