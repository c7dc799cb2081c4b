import {
  classicMembersOf,
  consumerGroupDescribeCall,
  consumerMemberOf,
  describeGroupsCall,
  type GroupMember,
} from "@naru/client/tools";
import { isDecodeError } from "@naru/protocol";
import type { WatchedGroup } from "../watched/watched-group.ts";
import { byCoordinator } from "./group-listing.ts";
import type { Look } from "./look.ts";

interface Described {
  readonly groupId: string;
  readonly errorCode: number;
  readonly groupState: string;
}

/** Learns the members of these groups, of both protocols, and which partitions each holds. */
export async function readMembers(look: Look, groups: readonly WatchedGroup[]): Promise<void> {
  const take = (
    { groupId, errorCode, groupState }: Described,
    members: readonly GroupMember[],
  ): void => {
    const group = look.watched.groups.get(groupId);
    if (group === undefined || !look.isGranted(errorCode, "DESCRIBE on group", groupId)) return;
    group.state = groupState;
    assign(look, group, members);
  };
  for (const group of groups) if (!group.hasMembers) assign(look, group, []);
  const joined = groups.filter(({ hasMembers }) => hasMembers);
  await look.byBroker(
    joined.filter(({ type }) => type === "consumer"),
    byCoordinator,
    async (nodeId, own) => {
      const response = await look.ask(nodeId, consumerGroupDescribeCall, {
        includeAuthorizedOperations: false,
        groupIds: own.map(({ groupId }) => groupId),
      });
      for (const group of response?.groups ?? []) take(group, group.members.map(consumerMemberOf));
    },
  );
  await look.byBroker(
    joined.filter(({ type }) => type === "classic" || type === ""),
    byCoordinator,
    async (nodeId, own) => {
      const response = await look.ask(nodeId, describeGroupsCall, {
        groups: own.map(({ groupId }) => groupId),
      });
      for (const group of response?.groups ?? []) take(group, readableMembersOf(group));
    },
  );
}

/** An assignment is bytes that a client wrote: where they are no assignment, none is known. */
function readableMembersOf(group: Parameters<typeof classicMembersOf>[0]): GroupMember[] {
  try {
    return classicMembersOf(group);
  } catch (error) {
    if (!isDecodeError(error)) throw error;
    return classicMembersOf({ ...group, protocolType: "" });
  }
}

function assign(look: Look, group: WatchedGroup, described: readonly GroupMember[]): void {
  const before = new Map(group.members.map((member) => [member.memberId, member]));
  const isSame =
    described.length === before.size && described.every(({ memberId }) => before.has(memberId));
  // `__consumer_offsets` tells of every rebalance; without it, other members show that there was
  // one.
  if (!isSame && group.followedSinceMs === undefined && group.summary !== undefined)
    group.rebalanced(look.moment.nowMs);
  for (const position of group.positions.values()) position.member = null;
  group.hasChanged = false;
  group.isAssigned =
    group.state === "Stable" && described.some(({ assignment }) => assignment.length > 0);
  group.members = described.map(({ memberId, clientId, host, assignment }) => {
    const member = before.get(memberId) ?? { memberId, clientId, host };
    for (const { topic, partitions } of assignment) {
      for (const partition of partitions) {
        const log = look.watched.log(topic, partition);
        if (log !== undefined) group.positionIn(log).member = member;
      }
    }
    return member;
  });
}
