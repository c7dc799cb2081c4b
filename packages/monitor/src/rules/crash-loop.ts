import type { GroupState } from "../state/group-state.ts";
import { MINUTE_MS } from "../time-units.ts";

/** Without commits, only their number distinguishes crashes from deployments. */
const STARTS_MIN = 5;
const SPAN_MS_MIN = 5 * MINUTE_MS;

/** Returns how often a group without commits has started if it is in a crash loop, or else 0. */
export function crashLoopStarts(group: GroupState, nowMs: number): number {
  const startsMs = group.recentStartsMs(nowMs);
  const isLoop = startsMs.length >= STARTS_MIN && startsMs.at(-1)! - startsMs[0]! >= SPAN_MS_MIN;
  return isLoop ? startsMs.length : 0;
}
