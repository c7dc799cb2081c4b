import type { GroupShardState } from "./group-shard-state.ts";

/**
 * Returns whether a member names a generation or epoch that its group has not reached here. It may
 * have received it from a newer coordinator.
 */
export function isMemberAhead(
  { groups }: GroupShardState,
  groupId: string,
  generationIdOrMemberEpoch: number,
): boolean {
  const group = groups.get(groupId);
  const reached = group?.type === "classic" ? group.generationId : (group?.groupEpoch ?? 0);
  return generationIdOrMemberEpoch > reached;
}
