import type { GroupState } from "../state/group-state.ts";
import { MINUTE_MS } from "../time-units.ts";

/** More than a deployment and its rollback. */
const STARTS_MIN = 3;
const SPAN_MS_MIN = 5 * MINUTE_MS;

/** Returns how often a group has started after `sinceMs` if that is a crash loop, or else 0. */
export function crashLoopStarts(group: GroupState, sinceMs: number, nowMs: number): number {
  const startsMs = group.recentStartsMs(nowMs).filter((timeMs) => timeMs > sinceMs);
  const isLoop = startsMs.length >= STARTS_MIN && startsMs.at(-1)! - startsMs[0]! >= SPAN_MS_MIN;
  return isLoop ? startsMs.length : 0;
}
