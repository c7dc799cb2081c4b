import type { GroupState } from "../state/group-state.ts";
import type { Position } from "../state/position.ts";
import { STALLED_AFTER_MS } from "./health.ts";

/**
 * The longest series of commits without a member that counts as offset resets. A reset looks like
 * the commit of a consumer that assigns its own partitions, but such a consumer keeps committing.
 */
const RESETS_MAX = 5;

/** Determines whether the latest commit is an offset reset, and not a consumer's progress. */
export function trackResets(group: GroupState, positions: readonly Position[]): void {
  const { resets } = group;
  const commitMs = positions.reduce((ms, each) => Math.max(ms, commitMsOf(each)), resets.lastMs);
  resets.count = seriesLength(group, commitMs);
  resets.lastMs = commitMs;

  // In a group that never had members, such commits are the usual ones.
  group.isReset = !group.isSimple && resets.count > 0 && resets.count <= RESETS_MAX;
  // An application that commits without joining has no client ID that the monitor could see.
  if (resets.count > RESETS_MAX && group.isConsoleOnly) group.lastClientId = "";
  // The jump of the offset would count as a commit rate.
  if (group.isReset) for (const { moves } of positions) while (moves.length > 1) moves.remove(0);
}

/** Returns the number of successive commits without a member, up to the one at `commitMs`. */
function seriesLength(group: GroupState, commitMs: number): number {
  const { count, lastMs } = group.resets;
  if (group.hasMembers || commitMs <= (group.rebalancesMs.at(-1) ?? 0)) return 0;
  if (commitMs === lastMs) return count;

  return commitMs - lastMs <= Math.max(STALLED_AFTER_MS, 3 * group.usualGapMs) ? count + 1 : 1;
}

/** A poll can return a new offset before its commit is read from `__consumer_offsets`. */
function commitMsOf({ committedMs, movedMs, offset, found }: Position): number {
  const hasMoved = found.committedOffset !== null && offset !== found.committedOffset;
  return Math.max(committedMs, hasMoved ? movedMs : 0);
}
