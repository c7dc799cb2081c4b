import type { TaskContext } from "./node-context.ts";

/** Clocks of different machines commonly differ by less. */
const CLOCK_SKEW_MS = 1_000;

/** Returns why a record is dropped after its window has closed. */
export function windowClosedReason(task: TaskContext, streamTime: number): string {
  return futureTimeReason(task, streamTime) ?? "its window is closed (graceMs)";
}

/** Returns why a record is late, if stream time is ahead of the clock. */
export function futureTimeReason(task: TaskContext, streamTime: number): string | undefined {
  const aheadMs = streamTime - task.nowMs();
  if (aheadMs <= CLOCK_SKEW_MS || task.hasMockClock) return undefined;

  return (
    `its window is closed, and stream time is ${Math.round(aheadMs / 1_000)} s ahead of the ` +
    "clock. A record with a future timestamp closes earlier windows, even after a restart. A " +
    "timestampExtractor can correct such timestamps, and resetting the application clears " +
    "stream time."
  );
}
