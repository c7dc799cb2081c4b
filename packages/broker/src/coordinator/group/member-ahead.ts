import type { GroupShardState } from "./group-shard-state.ts";

/**
 * Returns whether a request's generation or epoch is ahead of the group's state on this
 * coordinator. The member may have received it from a newer coordinator.
 */
export function isMemberAhead(
  { groups }: GroupShardState,
  groupId: string,
  generationIdOrMemberEpoch: number,
): boolean {
  const group = groups.get(groupId);
  const currentEpoch = group?.type === "classic" ? group.generationId : (group?.groupEpoch ?? 0);
  return generationIdOrMemberEpoch > currentEpoch;
}
