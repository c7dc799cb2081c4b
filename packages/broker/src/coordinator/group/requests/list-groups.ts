import type { ListGroupsResponseListedGroupDraft as ListedGroup } from "@naru/protocol/messages/list-groups";
import type { GroupShardState } from "../group-shard-state.ts";

export interface GroupFilter {
  /** State names in lower case. An empty set matches all states. */
  readonly states: ReadonlySet<string>;
  readonly types: ReadonlySet<string>;
}

/** Handles ListGroups for one shard, and returns the groups that match the filter. */
export function listGroups(
  { groups }: GroupShardState,
  { states, types }: GroupFilter,
): ListedGroup[] {
  const listed: ListedGroup[] = [];
  for (const { groupId, protocolType, state, type } of groups.values()) {
    if (types.size > 0 && !types.has(type)) continue;
    if (states.size > 0 && !states.has(state.toLowerCase())) continue;
    listed.push({
      groupId,
      protocolType: protocolType ?? "",
      groupState: state,
      groupType: type,
    });
  }
  return listed;
}
