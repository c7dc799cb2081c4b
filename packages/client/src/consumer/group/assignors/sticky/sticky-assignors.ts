import { Reader, Writer } from "@naru/protocol";
import type { GroupToAssign, PartitionAssignor, SubscribedMember } from "../partition-assignor.ts";
import { divideEqually, type Shares } from "./equal-subscriptions.ts";
import { divideMixed } from "./mixed-subscriptions.ts";
import { PartitionTable, type DividedPartition } from "./partition-table.ts";
import { decodeStickyUserData, encodeStickyUserData } from "./sticky-user-data.ts";
import { stickyGroupOf, type Claim, type StickyGroup } from "./sticky-member.ts";

/** Java's `StickyAssignor`: even, and members get again what they had, as far as possible. */
export const stickyAssignor: PartitionAssignor = {
  name: "sticky",
  userData: encodeStickyUserData,
  assign: (group) => divide(group, ({ userData }) => decodeStickyUserData(userData)).assignment,
};

/**
 * Java's `CooperativeStickyAssignor`: the same, for members that read on while the group
 * rebalances. What moves is left out at first: its owner gives it back and joins again, and then it
 * is assigned.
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
    const { assignment, moving } = divide(group, cooperativeClaim);
    return new Map(
      Array.from(assignment, ([memberId, partitions]) => [
        memberId,
        partitions.filter((partition) => !moving.has(partition)),
      ]),
    );
  },
};

/** Members older than Kafka 3.2 tell their generation in the user data. */
function cooperativeClaim({ ownedPartitions, generationId, userData }: SubscribedMember): Claim {
  const isTold = generationId >= 0 || userData === null || userData.length < 4;
  return {
    partitions: ownedPartitions,
    generationId: isTold ? generationId : new Reader(userData).int32("generation"),
  };
}

/** Partitions that their owners have to give back first. */
type Moving = Pick<ReadonlySet<DividedPartition>, "has">;

interface Division {
  readonly assignment: Map<string, DividedPartition[]>;
  readonly moving: Moving;
}

function divide(
  { members, topics }: GroupToAssign,
  claimOf: (member: SubscribedMember) => Claim,
): Division {
  const table = new PartitionTable(topics);
  const group = stickyGroupOf(members, table, claimOf);
  if (readTheSame(members)) {
    const { shares, moving } = divideEqually(group, table);
    return { assignment: listsOf(shares), moving };
  }
  const shares = divideMixed(group, table);
  return { assignment: listsOf(shares), moving: movingIn(group, table, shares) };
}

function listsOf(shares: Shares): Map<string, DividedPartition[]> {
  return new Map(Array.from(shares, ([memberId, share]) => [memberId, [...share]]));
}

function readTheSame(members: readonly SubscribedMember[]): boolean {
  const first = new Set(members[0]?.topics);
  return members.every(({ topics }) => {
    const own = new Set(topics);
    return own.size === first.size && [...first].every((topic) => own.has(topic));
  });
}

/** What other members claim than the one that is to have it. */
function movingIn({ members }: StickyGroup, table: PartitionTable, shares: Shares): Moving {
  const moving = new Set<DividedPartition>();
  for (const { claim } of members) {
    for (const partition of table.findAll(claim.partitions)) moving.add(partition);
  }
  for (const { memberId, claim } of members) {
    const share = shares.get(memberId)!;
    for (const partition of table.findAll(claim.partitions)) {
      if (share.has(partition)) moving.delete(partition);
    }
  }
  return moving;
}
