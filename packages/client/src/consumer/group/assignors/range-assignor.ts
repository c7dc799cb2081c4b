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
 * Java's `RangeAssignor`: of each topic every member gets a run of neighbouring partitions, the
 * first members one more where it does not come out even. Topics with the same number of partitions
 * and the same members are divided alike, so that joins find their partners.
 *
 * With racks (KIP-881) members first get partitions that have a replica nearby, in the same sizes.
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

/** Topics that are joined with each other get the same member for each partition number. */
function assignNearby(divisions: readonly TopicDivision[]): void {
  const alike = groupBy(divisions, ({ likeness }) => likeness);
  for (const together of alike.values()) {
    const [first] = together;
    if (first === undefined) continue;
    if (together.length > 1) assignTogether(together, first);
    else if (first.needsRacks) first.fill((member, partition) => first.isNear(member, partition));
  }
}

function assignTogether(together: readonly TopicDivision[], first: TopicDivision): void {
  for (let partition = 0; partition < first.partitionCount; partition += 1) {
    const member = first.readers.find((reader) =>
      together.every((each) => each.isNear(reader, partition) && each.room(reader) > 0),
    );
    if (member === undefined) continue;
    for (const division of together) division.give(member, [partition]);
  }
}

/** The partitions of one topic, while they are divided among its readers. */
class TopicDivision {
  readonly topic: string;
  readonly readers: readonly SubscribedMember[];
  readonly needsRacks: boolean;
  readonly #racks: readonly ReadonlySet<string>[];
  readonly #free: Set<number>;
  readonly #given = new Map<string, number[]>();
  readonly #least: number;
  /** Members that may still get one more than the least. */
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
    this.#least = readers.length === 0 ? 0 : Math.floor(racks.length / readers.length);
    this.#larger = readers.length === 0 ? 0 : racks.length % readers.length;
    this.needsRacks = needsRacks(readers, racks);
  }

  get partitionCount(): number {
    return this.#racks.length;
  }

  /** The same for topics that are divided alike: readers, their racks and the partition count. */
  get likeness(): string {
    const readers = this.readers.map(({ memberId, rackId }) => [memberId, rackId]);
    return JSON.stringify([this.partitionCount, readers]);
  }

  isNear({ rackId }: SubscribedMember, partition: number): boolean {
    return rackId === null || rackId === "" || this.#racks[partition]!.has(rackId);
  }

  /** How many more partitions the member may get. */
  room({ memberId }: SubscribedMember): number {
    const count = this.#given.get(memberId)?.length ?? 0;
    return Math.max(0, this.#least + (this.#larger > 0 ? 1 : 0) - count);
  }

  give({ memberId }: SubscribedMember, partitions: readonly number[]): void {
    const given = [...(this.#given.get(memberId) ?? []), ...partitions];
    this.#given.set(memberId, given);
    if (given.length > this.#least) this.#larger -= 1;
    for (const partition of partitions) this.#free.delete(partition);
  }

  /** Gives each reader in turn as many free partitions as it has room for. */
  fill(isAllowed: (member: SubscribedMember, partition: number) => boolean): void {
    for (const reader of this.readers) {
      const allowed = [...this.#free].filter((partition) => isAllowed(reader, partition));
      const taken = allowed.slice(0, this.room(reader));
      if (taken.length > 0) this.give(reader, taken);
    }
  }

  partitionsOf(memberId: string): TopicPartition[] {
    const given = this.#given.get(memberId) ?? [];
    return given.toSorted((a, b) => a - b).map((partition) => ({ topic: this.topic, partition }));
  }
}
