// A record that predates the monitor is dated by its timestamp, which can be an old event time.
import type { Position } from "../state/position.ts";
import type { EvaluationContext } from "./evaluation-context.ts";
import { oldestUnreadOffset } from "./time-lag.ts";

/** Fewer different offsets may be an offset reset. */
const OFFSETS_MIN = 3;

/**
 * Replaces the waiting times of measured positions if only timestamps make them late, and the
 * recent commits of all of them contradict that.
 */
export function correctEventTimes(
  positions: readonly Position[],
  context: EvaluationContext,
): void {
  const late = positions.filter(({ found }) => (found.waitingMs ?? 0) > context.lateAfterMs);
  if (!late.every((each) => waitingByCommitsMs(each, context) <= context.lateAfterMs)) return;

  for (const position of late) {
    position.found.waitingMs = waitingByCommitsMs(position, context);
    position.committedAgeMs = 0;
  }
}

/** Returns the lag divided by the commit rate (Little's law), or Infinity if it does not apply. */
function waitingByCommitsMs(position: Position, { nowMs }: EvaluationContext): number {
  const { log, found, advancedMs, window } = position;
  const isObserved = log.ends.arrivalMs(oldestUnreadOffset(position)) !== undefined;
  if (isObserved || new Set(window.map(({ offset }) => offset)).size < OFFSETS_MIN) return Infinity;

  const [first, last] = [window[0]!, window.at(-1)!];
  const perMs = Math.max(0, last.offset - first.offset) / Math.max(1, nowMs - first.timestamp);
  return Math.round(Math.max(found.unread! / perMs, nowMs - advancedMs, nowMs - log.ends.sinceMs!));
}
