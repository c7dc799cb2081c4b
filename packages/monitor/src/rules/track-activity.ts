import type { GroupState } from "../state/group-state.ts";
import type { Position } from "../state/position.ts";

/** Updates when the group was last active, and with which client, after a poll. */
export function trackActivity(
  group: GroupState,
  positions: readonly Position[],
  nowMs: number,
): void {
  if (group.hasFetchedOffsets && group.hasMembers) group.wasActive(nowMs);
  if (group.rejoinedMs > 0) group.wasActive(group.rejoinedMs);
  if (group.startsMs.length > 0) group.wasActive(group.startsMs.at(-1)!);
  for (const { committedMs } of positions) if (committedMs > 0) group.wasActive(committedMs);

  for (const { clientId } of group.members) group.addClient(clientId);
}
