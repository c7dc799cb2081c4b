import { EMPTY_BYTES, codeOf, type ErrorName } from "@naru/protocol";
import type { DescribeGroupsResponseDescribedGroupDraft as DescribedGroup } from "@naru/protocol/messages/describe-groups";
import type { ClassicGroup } from "../classic/classic-group.ts";
import { metadataOf } from "../classic/classic-member.ts";
import type { GroupShardState } from "../group-shard-state.ts";

/** The first version with GROUP_ID_NOT_FOUND. Earlier ones describe an unknown group as Dead. */
const NOT_FOUND_SINCE_VERSION = 6;

/** DescribeGroups: describes one classic group. */
export function describeGroup(
  state: GroupShardState,
  groupId: string,
  apiVersion: number,
): DescribedGroup {
  const group = state.groups.get(groupId);
  if (group?.type !== "classic") {
    if (apiVersion < NOT_FOUND_SINCE_VERSION) return errorDescription(groupId, "NONE", "Dead");
    const problem = group === undefined ? "not found" : "is not a classic group";
    const errorMessage = `Group ${groupId} ${problem}.`;
    return { ...errorDescription(groupId, "GROUP_ID_NOT_FOUND", "Dead"), errorMessage };
  }

  const isStable = group.state === "Stable";
  return {
    ...errorDescription(groupId, "NONE", group.state),
    protocolType: group.protocolType ?? "",
    protocolData: (isStable ? group.protocolName : null) ?? "",
    members: membersOf(group, isStable),
  };
}

export function errorDescription(
  groupId: string,
  error: ErrorName,
  groupState = "",
): DescribedGroup {
  return {
    errorCode: codeOf(error),
    groupId,
    groupState,
    protocolType: "",
    protocolData: "",
    members: [],
  };
}

function membersOf(group: ClassicGroup, isStable: boolean): DescribedGroup["members"] {
  return Array.from(group.members.values(), (member) => ({
    memberId: member.memberId,
    groupInstanceId: member.groupInstanceId,
    clientId: member.clientId,
    clientHost: member.clientHost,
    // Member metadata is omitted during a rebalance, because no protocol has been settled.
    memberMetadata: isStable ? metadataOf(member, group.protocolName) : EMPTY_BYTES,
    memberAssignment: member.assignment,
  }));
}
