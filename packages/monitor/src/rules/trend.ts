import type { LagFigures } from "../findings.ts";
import type { GroupState } from "../state/group-state.ts";
import { OFFSET, TIME, TREND_STEPS, type Position } from "../state/position.ts";
import { trendStepMs, type EvaluationContext } from "./evaluation-context.ts";

/**
 * After the lag falls for this many consecutive steps, earlier steps are excluded from the trend.
 */
const TURNING_STEPS = 3;

/**
 * Returns the produce and commit rates in records per second, or null before the second poll.
 *
 * Both rates are measured over the same span, from one commit to another. The sawtooth of the lag
 * between commits therefore does not affect the trend, whatever the commit interval.
 */
export function ratesOf(
  position: Position,
  context: EvaluationContext,
): LagFigures["recordsPerSecond"] {
  const { moves, log, usualGapMs } = position;
  const { nowMs, intervalMs } = context;
  const stepMs = trendStepMs(context);
  const windowMs = (TREND_STEPS + 0.5) * Math.max(stepMs, usualGapMs);
  if (position.offset === null) {
    const isFirstPoll = position.found.unread === null;
    return isFirstPoll ? null : { in: log.ends.perSecond(nowMs - windowMs, nowMs), out: 0 };
  }

  const isFirstPoll = position.found.committedOffset === null;
  if (isFirstPoll || nowMs - moves.at(0, TIME) < intervalMs / 2) return null;

  const lastMs = moves.at(-1, TIME);
  if (moves.length === 1 || nowMs - lastMs > Math.max(stepMs, 3 * usualGapMs)) {
    return { in: log.ends.perSecond(Math.max(lastMs, nowMs - windowMs), nowMs), out: 0 };
  }
  const oldest = Math.min(moves.firstAbove(TIME, lastMs - windowMs), moves.length - 2);
  const first = turningPoint(position, oldest) ?? oldest;
  const firstMs = moves.at(first, TIME);
  return {
    in: log.ends.perSecond(firstMs, lastMs),
    out: ((moves.at(-1, OFFSET) - moves.at(first, OFFSET)) * 1_000) / (lastMs - firstMs),
  };
}

/** Whether a position has rates, and they were measured entirely under the current assignment. */
export function hasCurrentRates({ found, moves }: Position, group: GroupState): boolean {
  if (found.recordsPerSecond === null) return false;
  return moves.length === 0 || moves.at(0, TIME) >= (group.rebalancesMs.at(-1) ?? 0);
}

/** Returns the row since which the lag has only fallen, if it has fallen for enough steps. */
function turningPoint({ moves, log }: Position, oldest: number): number | undefined {
  const lagAt = (row: number): number => log.ends.at(moves.at(row, TIME)) - moves.at(row, OFFSET);
  // Ignore the last step, which may cover only a few seconds.
  const last = moves.length - 2;
  let row = last;
  while (row > oldest && lagAt(row - 1) > lagAt(row)) row -= 1;
  // The lag peaked somewhere within the first of these steps, so skip that step.
  return last - row >= TURNING_STEPS && row > oldest ? row + 1 : undefined;
}
