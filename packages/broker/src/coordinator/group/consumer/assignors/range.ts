import type { Assignor, GroupToAssign, MemberToAssign, PartitionsByTopic } from "../assignor.ts";

/**
 * Assigns each member one contiguous range of each topic. If the partitions do not divide evenly,
 * the first members get one extra. Topics with the same partition count and the same subscribers
 * are co-partitioned, so records with the same key go to the same member. The previous target
 * assignment is ignored.
 */
export const rangeAssignor: Assignor = { name: "range", assign };

/** The progress of assigning one topic's ranges. */
interface RangeCursor {
  readonly partitionCount: number;
  readonly rangeSize: number;
  /** The number of members that still get one partition more than `rangeSize`. */
  longerRanges: number;
  next: number;
}

function assign({ members, topics }: GroupToAssign): Map<string, PartitionsByTopic> {
  const sortedMembers = [...members].toSorted(compareMembers);
  const subscribers = new Map<string, number>();
  for (const [, { topicIds }] of sortedMembers) {
    for (const id of topicIds) subscribers.set(id, (subscribers.get(id) ?? 0) + 1);
  }

  const cursors = new Map<string, RangeCursor>();
  for (const [id, subscriberCount] of subscribers) {
    const { partitionCount } = topics.get(id)!;
    cursors.set(id, {
      partitionCount,
      rangeSize: Math.floor(partitionCount / subscriberCount),
      longerRanges: partitionCount % subscriberCount,
      next: 0,
    });
  }

  return new Map(
    sortedMembers.map(([memberId, { topicIds }]) => {
      const ranges = new Map<string, ReadonlySet<number>>();
      for (const id of topicIds) {
        const range = nextRange(cursors.get(id)!);
        if (range.size > 0) ranges.set(id, range);
      }
      return [memberId, ranges];
    }),
  );
}

function nextRange(cursor: RangeCursor): ReadonlySet<number> {
  const size = cursor.rangeSize + (cursor.longerRanges > 0 ? 1 : 0);
  cursor.longerRanges -= 1;
  const range = Array.from({ length: size }, (_, index) => cursor.next + index);
  cursor.next += size;
  return new Set(range);
}

type Entry = readonly [memberId: string, member: MemberToAssign];

/** Orders static members first, by instance id, because their member ids change. */
function compareMembers([idA, a]: Entry, [idB, b]: Entry): number {
  if (a.instanceId === null || b.instanceId === null) {
    if (a.instanceId !== null) return -1;
    if (b.instanceId !== null) return 1;
    return compareText(idA, idB);
  }
  return compareText(a.instanceId, b.instanceId);
}

/** Compares strings by UTF-16 code units, as Java does. */
function compareText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
