import {
  classicMembersOf,
  consumerGroupDescribeCall,
  consumerMemberOf,
  describeGroupsCall,
  shareGroupDescribeCall,
  shareMemberOf,
  type GroupMember,
} from "@naru/client/tools";
import { isDecodeError } from "@naru/protocol";
import type { GroupState } from "../state/group-state.ts";
import { byCoordinator } from "./group-listing.ts";
import type { Poll } from "./poll.ts";
import { subscribedTopicsIn } from "./subscriptions.ts";

type AssignedMember = Pick<GroupMember, "memberId" | "clientId" | "host" | "assignment">;

interface DescribedGroup {
  readonly groupId: string;
  readonly errorCode: number;
  readonly groupState: string;
}

/** Fetches the members of these groups and their assignments, for every group protocol. */
export async function readMembers(poll: Poll, groups: readonly GroupState[]): Promise<void> {
  const applyDescription = (
    { groupId, errorCode, groupState }: DescribedGroup,
    members: readonly AssignedMember[],
    subscribed: readonly string[] = [],
  ): void => {
    const group = poll.clusterState.groups.get(groupId);
    if (group === undefined || !poll.checkSuccess(errorCode, "DESCRIBE on group", groupId)) return;
    group.state = groupState;
    applyMembers(poll, group, members);

    // A pattern subscription shows only in the assignment.
    const assigned = members.flatMap(({ assignment }) => assignment.map(({ topic }) => topic));
    if (groupState === "Stable")
      group.subscribedTopics = [...new Set([...subscribed, ...assigned])];
  };
  for (const group of groups) if (!group.hasMembers) applyMembers(poll, group, []);
  const groupsWithMembers = groups.filter(({ hasMembers }) => hasMembers);
  await poll.forEachBroker(
    groupsWithMembers.filter(({ type }) => type === "consumer"),
    byCoordinator,
    async (nodeId, brokerGroups) => {
      const response = await poll.send(nodeId, consumerGroupDescribeCall, {
        includeAuthorizedOperations: false,
        groupIds: brokerGroups.map(({ groupId }) => groupId),
      });
      for (const group of response?.groups ?? []) {
        const subscribed = group.members.flatMap((member) => member.subscribedTopicNames);
        applyDescription(group, group.members.map(consumerMemberOf), subscribed);
      }
    },
  );
  await poll.forEachBroker(
    groupsWithMembers.filter(({ isShareGroup }) => isShareGroup),
    byCoordinator,
    async (nodeId, brokerGroups) => {
      const response = await poll.send(nodeId, shareGroupDescribeCall, {
        includeAuthorizedOperations: false,
        groupIds: brokerGroups.map(({ groupId }) => groupId),
      });
      for (const group of response?.groups ?? [])
        applyDescription(group, group.members.map(shareMemberOf));
    },
  );
  await poll.forEachBroker(
    groupsWithMembers.filter(({ type }) => type === "classic" || type === ""),
    byCoordinator,
    async (nodeId, brokerGroups) => {
      const response = await poll.send(nodeId, describeGroupsCall, {
        groups: brokerGroups.map(({ groupId }) => groupId),
      });
      for (const group of response?.groups ?? []) {
        const subscribed = group.members.flatMap((each) => subscribedTopicsIn(each.memberMetadata));
        applyDescription(group, readableMembersOf(group), subscribed);
      }
    },
  );
}

/**
 * Decodes the members' assignments. Clients write these bytes, so invalid ones count as unknown.
 */
function readableMembersOf(group: Parameters<typeof classicMembersOf>[0]): GroupMember[] {
  try {
    return classicMembersOf(group);
  } catch (error) {
    if (!isDecodeError(error)) throw error;
    return classicMembersOf({ ...group, protocolType: "" });
  }
}

function applyMembers(poll: Poll, group: GroupState, described: readonly AssignedMember[]): void {
  const previousMembers = new Map(group.members.map((member) => [member.memberId, member]));
  const isSame =
    described.length === previousMembers.size &&
    described.every(({ memberId }) => previousMembers.has(memberId));
  // Without access to `__consumer_offsets`, infer a rebalance from a change of members.
  if (!isSame && group.followedSinceMs === undefined && group.summary !== undefined)
    group.rebalanced(poll.context.nowMs, described.length);

  for (const position of group.positions.values()) position.member = null;
  group.hasChanged = false;
  group.isAssigned =
    group.state === "Stable" && described.some(({ assignment }) => assignment.length > 0);

  group.members = described.map(({ memberId, clientId, host, assignment }) => {
    const member = previousMembers.get(memberId) ?? { memberId, clientId, host };
    for (const { topic, partitions } of assignment) {
      for (const partition of partitions) {
        const log = poll.clusterState.log(topic, partition);
        if (log !== undefined) group.positionIn(log).member = member;
      }
    }
    return member;
  });
  detectStart(poll, group, previousMembers.size > 0);
}

/** Detects that all members were replaced, or that members joined and left between two polls. */
function detectStart(poll: Poll, group: GroupState, hadMembers: boolean): void {
  const { members, startMembers } = group;
  const current = new Set(members);
  const hasStarted =
    members.length === 0
      ? !hadMembers && group.newRebalances >= 2
      : !startMembers.some((member) => current.has(member));
  if (!hasStarted) return;

  group.startMembers = members;
  if (!poll.isFirst) group.started(poll.context.nowMs);
}
