import type { ErrorName } from "@naru/protocol";
import type { GroupContext } from "../group-step.ts";
import { deleteAllOffsets } from "../offsets/delete-offsets.ts";
import { removeEmptyGroup } from "../remove-empty-group.ts";

/** Handles DeleteGroups for one group, including its offsets. Rejects a non-empty group. */
export function deleteGroup(context: GroupContext, groupId: string): ErrorName {
  const { state, step } = context;
  const group = state.groups.get(groupId);
  if (group === undefined) return "GROUP_ID_NOT_FOUND";
  if (group.state !== "Empty") return "NON_EMPTY_GROUP";
  deleteAllOffsets(context, groupId);
  removeEmptyGroup(step, group);
  return "NONE";
}
