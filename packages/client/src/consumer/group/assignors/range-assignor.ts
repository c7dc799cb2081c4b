import { groupBy } from "@naru/runtime";
import type { TopicPartition } from "../../topic-partition.ts";
import {
  compareMembers,
  subscriptionsOf,
  type GroupAssignment,
  type GroupToAssign,
  type PartitionAssignor,
  type SubscribedMember,
} from "./partition-assignor.ts";
import { needsRacks } from "./racks.ts";

/**
 * Java's `RangeAssignor`. Each member gets a contiguous range of each topic's partitions, and the
 * first members get one extra if the division is uneven. Topics with the same partition count and
 * subscribers are divided identically, which keeps them co-partitioned for joins.
 *
 * With racks (KIP-881), members first get partitions with a replica in their own rack. The
 * partition counts stay the same.
 */
export const rangeAssignor: PartitionAssignor = {
  name: "range",
  assign({ members, topics }: GroupToAssign): GroupAssignment {
    const subscribed = subscriptionsOf(members);
    const divisions = Array.from(topics, ([topic, racks]) => {
      const readers = members.filter((member) => subscribed.get(member)!.has(topic));
      return new TopicDivision(topic, racks, readers.toSorted(compareMembers));
    });
    if (divisions.some(({ needsRacks: isNeeded }) => isNeeded)) assignNearby(divisions);
    for (const division of divisions) division.fill(() => true);
    return new Map(
      members.map(({ memberId }) => [
        memberId,
        divisions.flatMap((division) => division.partitionsOf(memberId)),
      ]),
    );
  },
};

/** Assigns same-rack partitions. Co-partitioned topics get the same member for each partition. */
function assignNearby(divisions: readonly TopicDivision[]): void {
  const copartitioned = groupBy(divisions, ({ copartitionKey }) => copartitionKey);
  for (const group of copartitioned.values()) {
    const [first] = group;
    if (first === undefined) continue;
    if (group.length > 1) assignTogether(group, first);
    else if (first.needsRacks) first.fill((member, partition) => first.isNear(member, partition));
  }
}

function assignTogether(group: readonly TopicDivision[], first: TopicDivision): void {
  for (let partition = 0; partition < first.partitionCount; partition += 1) {
    const member = first.readers.find((reader) =>
      group.every((each) => each.isNear(reader, partition) && each.remainingQuota(reader) > 0),
    );
    if (member === undefined) continue;
    for (const division of group) division.assign(member, [partition]);
  }
}

/** The assignment in progress of one topic's partitions to its subscribers. */
class TopicDivision {
  readonly topic: string;
  readonly readers: readonly SubscribedMember[];
  readonly needsRacks: boolean;
  readonly #racks: readonly ReadonlySet<string>[];
  readonly #free: Set<number>;
  readonly #assigned = new Map<string, number[]>();
  readonly #minQuota: number;
  /** Number of members that may still get one more partition than the minimum. */
  #larger: number;

  constructor(
    topic: string,
    racks: readonly ReadonlySet<string>[],
    readers: readonly SubscribedMember[],
  ) {
    this.topic = topic;
    this.readers = readers;
    this.#racks = racks;
    this.#free = new Set(racks.keys());
    this.#minQuota = readers.length === 0 ? 0 : Math.floor(racks.length / readers.length);
    this.#larger = readers.length === 0 ? 0 : racks.length % readers.length;
    this.needsRacks = needsRacks(readers, racks);
  }

  get partitionCount(): number {
    return this.#racks.length;
  }

  /** A key that is equal for co-partitioned topics: same subscribers, racks and partition count. */
  get copartitionKey(): string {
    const readers = this.readers.map(({ memberId, rackId }) => [memberId, rackId]);
    return JSON.stringify([this.partitionCount, readers]);
  }

  isNear({ rackId }: SubscribedMember, partition: number): boolean {
    return rackId === null || rackId === "" || this.#racks[partition]!.has(rackId);
  }

  /** How many more partitions the member may get. */
  remainingQuota({ memberId }: SubscribedMember): number {
    const count = this.#assigned.get(memberId)?.length ?? 0;
    return Math.max(0, this.#minQuota + (this.#larger > 0 ? 1 : 0) - count);
  }

  assign({ memberId }: SubscribedMember, partitions: readonly number[]): void {
    const assigned = [...(this.#assigned.get(memberId) ?? []), ...partitions];
    this.#assigned.set(memberId, assigned);
    if (assigned.length > this.#minQuota) this.#larger -= 1;
    for (const partition of partitions) this.#free.delete(partition);
  }

  /** Assigns unassigned partitions to each subscriber in order, up to its quota. */
  fill(isAllowed: (member: SubscribedMember, partition: number) => boolean): void {
    for (const reader of this.readers) {
      const allowed = [...this.#free].filter((partition) => isAllowed(reader, partition));
      const taken = allowed.slice(0, this.remainingQuota(reader));
      if (taken.length > 0) this.assign(reader, taken);
    }
  }

  partitionsOf(memberId: string): TopicPartition[] {
    const assigned = this.#assigned.get(memberId) ?? [];
    return assigned
      .toSorted((a, b) => a - b)
      .map((partition) => ({ topic: this.topic, partition }));
  }
}
