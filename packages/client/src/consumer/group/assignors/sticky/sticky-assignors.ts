import { Reader, Writer } from "@naru/protocol";
import type { GroupToAssign, PartitionAssignor, SubscribedMember } from "../partition-assignor.ts";
import { assignEqualSubscriptions, type PartitionsByMember } from "./equal-subscriptions.ts";
import { assignMixedSubscriptions } from "./mixed-subscriptions.ts";
import { PartitionTable, type AssignablePartition } from "./partition-table.ts";
import { decodeStickyUserData, encodeStickyUserData } from "./sticky-user-data.ts";
import { stickyGroupOf, type Claim, type StickyGroup } from "./sticky-member.ts";

/** Java's `StickyAssignor`: a balanced assignment that preserves ownership where possible. */
export const stickyAssignor: PartitionAssignor = {
  name: "sticky",
  userData: encodeStickyUserData,
  assign: (group) =>
    assignSticky(group, ({ userData }) => decodeStickyUserData(userData)).assignment,
};

/**
 * Java's `CooperativeStickyAssignor`: the sticky assignment, for members that keep consuming during
 * a rebalance. A partition that changes owner is left unassigned at first. Its owner revokes it and
 * rejoins, and the next rebalance assigns it.
 */
export const cooperativeStickyAssignor: PartitionAssignor = {
  name: "cooperative-sticky",
  isCooperative: true,
  userData: ({ generationId }) => {
    const writer = new Writer();
    writer.int32(generationId);
    return writer.toBytes();
  },
  assign: (group) => {
    const { assignment, moving } = assignSticky(group, cooperativeClaim);
    return new Map(
      Array.from(assignment, ([memberId, partitions]) => [
        memberId,
        partitions.filter((partition) => !moving.has(partition)),
      ]),
    );
  },
};

/** Members older than Kafka 3.2 send their generation in the user data. */
function cooperativeClaim({ ownedPartitions, generationId, userData }: SubscribedMember): Claim {
  const hasGeneration = generationId >= 0 || userData === null || userData.length < 4;
  return {
    partitions: ownedPartitions,
    generationId: hasGeneration ? generationId : new Reader(userData).int32("generation"),
  };
}

/** Partitions that their current owners must revoke first. */
type MovingPartitions = Pick<ReadonlySet<AssignablePartition>, "has">;

interface StickyResult {
  readonly assignment: Map<string, AssignablePartition[]>;
  readonly moving: MovingPartitions;
}

function assignSticky(
  { members, topics }: GroupToAssign,
  claimOf: (member: SubscribedMember) => Claim,
): StickyResult {
  const table = new PartitionTable(topics);
  const group = stickyGroupOf(members, table, claimOf);
  if (haveEqualSubscriptions(members)) {
    const { byMember, moving } = assignEqualSubscriptions(group, table);
    return { assignment: listsOf(byMember), moving };
  }
  const byMember = assignMixedSubscriptions(group, table);
  return { assignment: listsOf(byMember), moving: movingPartitions(group, table, byMember) };
}

function listsOf(byMember: PartitionsByMember): Map<string, AssignablePartition[]> {
  return new Map(Array.from(byMember, ([memberId, assigned]) => [memberId, [...assigned]]));
}

function haveEqualSubscriptions(members: readonly SubscribedMember[]): boolean {
  const first = new Set(members[0]?.topics);
  return members.every(({ topics }) => {
    const topicSet = new Set(topics);
    return topicSet.size === first.size && [...first].every((topic) => topicSet.has(topic));
  });
}

/** Returns the partitions that are claimed, but not by their new owner. */
function movingPartitions(
  { members }: StickyGroup,
  table: PartitionTable,
  byMember: PartitionsByMember,
): MovingPartitions {
  const moving = new Set<AssignablePartition>();
  for (const { claim } of members) {
    for (const partition of table.findAll(claim.partitions)) moving.add(partition);
  }
  for (const { memberId, claim } of members) {
    const assigned = byMember.get(memberId)!;
    for (const partition of table.findAll(claim.partitions)) {
      if (assigned.has(partition)) moving.delete(partition);
    }
  }
  return moving;
}
