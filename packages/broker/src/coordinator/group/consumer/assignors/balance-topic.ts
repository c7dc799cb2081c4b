import { MemberLoads } from "./member-loads.ts";

/** The assignment of one topic in progress. Members are identified by their index in the group. */
export interface TopicAssignment {
  readonly id: string;
  /** The members that subscribe to the topic, in group order. */
  readonly subscribers: readonly number[];
  /** The owner of each partition, or UNASSIGNED. */
  readonly owners: Int32Array;
}

/**
 * Balances one topic by moving its partitions from the most loaded members to the least loaded.
 * Returns the number of partitions moved.
 */
export function balanceTopic({ subscribers, owners }: TopicAssignment, loads: Int32Array): number {
  const memberLoads = new MemberLoads(subscribers, loads);
  if (memberLoads.spread <= 1) return 0;
  const movable = partitionsByOwner(owners);
  let movedCount = 0;
  while (!memberLoads.isBalanced) {
    const from = nextDonor(memberLoads, movable);
    if (from === undefined) break;
    const partition = movable.get(from)!.pop()!;
    const to = memberLoads.nextLeastLoaded();
    // `nextLeastLoaded` may have discovered that the loads are already balanced.
    if (memberLoads.isBalanced) break;
    owners[partition] = to;
    loads[from]! -= 1;
    loads[to]! += 1;
    movedCount += 1;
  }
  return movedCount;
}

/** Returns the most loaded member that still has a movable partition of this topic. */
function nextDonor(
  memberLoads: MemberLoads,
  movable: ReadonlyMap<number, readonly number[]>,
): number | undefined {
  for (;;) {
    const member = memberLoads.nextMostLoaded();
    if (member === undefined || (movable.get(member)?.length ?? 0) > 0) return member;
    memberLoads.excludeMostLoaded();
  }
}

/** Groups the partitions by their owner before balancing, so that each moves at most once. */
function partitionsByOwner(owners: Int32Array): Map<number, number[]> {
  const partitions = new Map<number, number[]>();
  for (const [partition, owner] of owners.entries()) {
    const owned = partitions.get(owner);
    if (owned === undefined) partitions.set(owner, [partition]);
    else owned.push(partition);
  }
  return partitions;
}
