import { assert } from "@naru/runtime";
import type { GroupToAssign, PartitionsByTopic } from "../assignor.ts";

/** A partition without an owner. */
interface UnassignedPartition {
  readonly topicId: string;
  readonly partition: number;
}

interface PartialAssignment {
  readonly memberId: string;
  /** The part of the current target assignment that the member keeps. */
  readonly kept: PartitionsByTopic;
  /** The number of additional partitions that the member needs. */
  readonly missing: number;
}

/**
 * Computes the uniform assignment for members with the same subscription. Each member in turn keeps
 * its current partitions, up to its quota. The excess and the unassigned partitions go to members
 * that are below their quota.
 */
export function assignHomogeneous(group: GroupToAssign): ReadonlyMap<string, PartitionsByTopic> {
  const { members, topics } = group;
  const [topicIds] = Array.from(members.values(), (member) => member.topicIds);
  if (topicIds === undefined || topicIds.size === 0) return new Map();
  const unassigned = unassignedPartitions(group, topicIds);
  let partitionCount = 0;
  for (const id of topicIds) partitionCount += topics.get(id)!.partitionCount;
  const partials = keepCurrentPartitions(group, { topicIds, partitionCount, unassigned });
  return assignRemaining(partials, unassigned);
}

function unassignedPartitions(
  { members, topics }: GroupToAssign,
  topicIds: ReadonlySet<string>,
): UnassignedPartition[] {
  const ownedByTopic = new Map<string, Set<number>>();
  for (const { target } of members.values()) {
    for (const [topicId, partitions] of target) {
      let owned = ownedByTopic.get(topicId);
      if (owned === undefined) ownedByTopic.set(topicId, (owned = new Set()));
      for (const partition of partitions) owned.add(partition);
    }
  }

  const unassigned: UnassignedPartition[] = [];
  for (const topicId of topicIds) {
    const owned = ownedByTopic.get(topicId);
    for (let partition = 0; partition < topics.get(topicId)!.partitionCount; partition += 1) {
      if (owned?.has(partition) !== true) unassigned.push({ topicId, partition });
    }
  }

  return unassigned;
}

function keepCurrentPartitions(
  { members }: GroupToAssign,
  options: {
    topicIds: ReadonlySet<string>;
    partitionCount: number;
    unassigned: UnassignedPartition[];
  },
): PartialAssignment[] {
  const { topicIds, partitionCount, unassigned } = options;
  const minQuota = Math.floor(partitionCount / members.size);
  let extras = partitionCount % members.size;
  let membersLeft = members.size;

  const partials: PartialAssignment[] = [];
  for (const [memberId, { target }] of members) {
    let mayHaveExtra = extras > 0;
    const quota = minQuota + (mayHaveExtra ? 1 : 0);
    const { kept, count } = keepUpToQuota(target, { topicIds, quota, unassigned });
    let missing = quota - count;

    // While more members than extra partitions remain, leave the extra for a later member that may
    // already own one. This avoids moving a partition.
    if (missing > 0 && mayHaveExtra && membersLeft > extras) {
      missing -= 1;
      mayHaveExtra = false;
    }

    if (mayHaveExtra) extras -= 1;
    membersLeft -= 1;
    partials.push({ memberId, kept, missing });
  }

  return partials;
}

/** Returns up to `quota` partitions of a member's target, and adds the rest to `unassigned`. */
function keepUpToQuota(
  target: PartitionsByTopic,
  options: { topicIds: ReadonlySet<string>; quota: number; unassigned: UnassignedPartition[] },
): { kept: PartitionsByTopic; count: number } {
  const { topicIds, quota, unassigned } = options;
  const kept = new Map<string, ReadonlySet<number>>();
  let count = 0;
  let keepsAll = true;

  for (const [topicId, partitions] of target) {
    if (!topicIds.has(topicId)) {
      keepsAll = false;
      continue;
    }

    const retained = [...partitions].slice(0, quota - count);
    count += retained.length;
    if (retained.length === partitions.size) {
      kept.set(topicId, partitions);
      continue;
    }

    keepsAll = false;
    if (retained.length > 0) kept.set(topicId, new Set(retained));
    for (const partition of [...partitions].slice(retained.length))
      unassigned.push({ topicId, partition });
  }

  return { kept: keepsAll ? target : kept, count };
}

function assignRemaining(
  partials: readonly PartialAssignment[],
  unassigned: readonly UnassignedPartition[],
): ReadonlyMap<string, PartitionsByTopic> {
  const assignment = new Map<string, PartitionsByTopic>();
  let next = 0;
  for (const { memberId, kept, missing } of partials) {
    const added = unassigned.slice(next, next + missing);
    next += added.length;
    assignment.set(memberId, added.length === 0 ? kept : withAddedPartitions(kept, added));
  }
  assert(
    next === unassigned.length,
    `every partition has an owner, ${unassigned.length - next} have none`,
  );
  return assignment;
}

function withAddedPartitions(
  kept: PartitionsByTopic,
  added: readonly UnassignedPartition[],
): PartitionsByTopic {
  const all = new Map<string, Set<number>>();
  for (const [topicId, partitions] of kept) all.set(topicId, new Set(partitions));
  for (const { topicId, partition } of added) {
    const partitions = all.get(topicId);
    if (partitions === undefined) all.set(topicId, new Set([partition]));
    else partitions.add(partition);
  }
  return all;
}
