import type { GroupState } from "../state/group-state.ts";
import { MINUTE_MS } from "../time-units.ts";

const STARTS_MIN = 3;
/** Without commits, only their number distinguishes crashes from deployments. */
const UNCOMMITTED_STARTS_MIN = 5;
const SPAN_MS_MIN = 5 * MINUTE_MS;

/** Returns how often a group has started after `sinceMs` if that is a crash loop, or else 0. */
export function crashLoopStarts(group: GroupState, sinceMs: number, nowMs: number): number {
  const startsMs = group.recentStartsMs(nowMs).filter((timeMs) => timeMs > sinceMs);
  const startsMin = group.hasCommitted ? STARTS_MIN : UNCOMMITTED_STARTS_MIN;
  const isLoop = startsMs.length >= startsMin && startsMs.at(-1)! - startsMs[0]! >= SPAN_MS_MIN;
  return isLoop ? startsMs.length : 0;
}
