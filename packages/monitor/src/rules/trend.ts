import type { LagFigures } from "../findings.ts";
import { OFFSET, TIME, TREND_STEPS, type Position } from "../state/position.ts";
import { trendStepMs, type EvaluationContext } from "./evaluation-context.ts";

/** Lag that has fallen in so many steps in a row has turned: the time before no longer counts. */
const TURNING_STEPS = 3;

/**
 * Records a second that arrive and that are committed; null until there were two looks.
 *
 * Both are measured over the same span, which goes from one commit to another. So the saw-tooth
 * that lag has between commits is no trend, however seldom or often the group commits.
 */
export function ratesOf(
  position: Position,
  moment: EvaluationContext,
): LagFigures["recordsPerSecond"] {
  const { moves, log, usualGapMs } = position;
  const { nowMs, intervalMs } = moment;
  const isFirstLook = position.found.committedOffset === null;
  if (isFirstLook || nowMs - moves.at(0, TIME) < intervalMs / 2) return null;
  const stepMs = trendStepMs(moment);
  const windowMs = (TREND_STEPS + 0.5) * Math.max(stepMs, usualGapMs);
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

/** The move since which the lag has only fallen, if that is long enough ago to trust. */
function turningPoint({ moves, log }: Position, oldest: number): number | undefined {
  const lagAt = (row: number): number => log.ends.at(moves.at(row, TIME)) - moves.at(row, OFFSET);
  // The newest step may be seconds short, and tells nothing by itself.
  const last = moves.length - 2;
  let row = last;
  while (row > oldest && lagAt(row - 1) > lagAt(row)) row -= 1;
  // The turn itself lies somewhere within the first of these steps.
  return last - row >= TURNING_STEPS && row > oldest ? row + 1 : undefined;
}
