import type { ApiError } from "@naru/protocol";
import type { GroupShardState } from "../group-shard-state.ts";
import type { ShareGroup } from "./share-group.ts";

/** Returns the share group with this id, or Kafka's error. */
export function findShareGroup(
  { groups }: GroupShardState,
  groupId: string,
): ShareGroup | ApiError {
  const group = groups.get(groupId);
  if (group?.type === "share") return group;
  const problem = group === undefined ? "not found" : "is not a share group";
  return { error: "GROUP_ID_NOT_FOUND", message: `Group ${groupId} ${problem}.` };
}
