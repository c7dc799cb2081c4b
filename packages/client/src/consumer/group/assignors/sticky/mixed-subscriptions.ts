import { compareText } from "../partition-assignor.ts";
import type { PartitionsByMember } from "./equal-subscriptions.ts";
import { Movements } from "./movements.ts";
import type { AssignablePartition, PartitionTable } from "./partition-table.ts";
import { RackAwareness } from "./rack-awareness.ts";
import type { StickyGroup, StickyMember } from "./sticky-member.ts";

/**
 * Assigns partitions to members with different subscriptions, as evenly as possible. Members keep
 * their owned partitions, and unowned ones go to the least loaded subscriber. Partitions then move
 * from more loaded to less loaded members until no move improves the balance.
 */
export function assignMixedSubscriptions(
  group: StickyGroup,
  table: PartitionTable,
): PartitionsByMember {
  return new MixedAssignmentBuilder(group, table).build();
}

class MixedAssignmentBuilder {
  readonly #table: PartitionTable;
  readonly #racks: RackAwareness;
  readonly #members: readonly StickyMember[];
  readonly #subscribers = new Map<string, StickyMember[]>();
  /** All partitions, starting with the topics that have the fewest subscribers. */
  readonly #partitions: readonly AssignablePartition[];
  readonly #movements = new Movements();
  readonly #previousOwners: ReadonlyMap<AssignablePartition, StickyMember>;
  #owners = new Map<AssignablePartition, StickyMember>();
  #counts: Map<StickyMember, number>;

  constructor({ members }: StickyGroup, table: PartitionTable) {
    this.#table = table;
    this.#members = members;
    this.#counts = new Map(members.map((member) => [member, 0]));
    for (const { topic } of table.all) {
      if (this.#subscribers.has(topic)) continue;
      this.#subscribers.set(
        topic,
        members.filter(({ topics }) => topics.has(topic)),
      );
    }
    const topics = [...this.#subscribers].toSorted(
      ([a, membersOfA], [b, membersOfB]) =>
        membersOfA.length - membersOfB.length || compareText(a, b),
    );
    this.#partitions = topics.flatMap(([topic]) => table.of(topic));
    this.#racks = new RackAwareness(members, this.#partitions);
    this.#previousOwners = previousOwnersOf(members, table);
  }

  build(): PartitionsByMember {
    const hasRevoked = this.#keepOwnedPartitions();
    const isNew = this.#owners.size === 0;
    const unassigned = this.#partitions.filter((partition) => !this.#owners.has(partition));
    if (this.#racks.isUsed)
      this.#assignUnowned(unassigned, (...pair) => !this.#racks.isRackMismatch(...pair));
    this.#assignUnowned(unassigned, () => true);
    this.#rebalance(isNew, hasRevoked ? [] : unassigned);
    const assignment: PartitionsByMember = new Map(
      this.#members.map(({ memberId }) => [memberId, new Set()]),
    );
    for (const [partition, { memberId }] of this.#owners) assignment.get(memberId)!.add(partition);
    return assignment;
  }

  /** Lets members keep their owned partitions. Returns whether any had to be revoked. */
  #keepOwnedPartitions(): boolean {
    let hasRevoked = false;
    for (const member of this.#members) {
      for (const partition of member.owned) {
        const mayKeep =
          member.topics.has(partition.topic) && !this.#racks.isRackMismatch(member, partition);
        if (mayKeep) this.#assign(partition, member);
        else hasRevoked = true;
      }
    }
    return hasRevoked;
  }

  #assign(partition: AssignablePartition, member: StickyMember): void {
    const before = this.#owners.get(partition);
    if (before !== undefined) this.#counts.set(before, this.#countOf(before) - 1);
    this.#owners.set(partition, member);
    this.#counts.set(member, this.#countOf(member) + 1);
  }

  #countOf(member: StickyMember): number {
    return this.#counts.get(member)!;
  }

  /** Assigns each unassigned partition to the subscriber with the fewest partitions. */
  #assignUnowned(
    partitions: readonly AssignablePartition[],
    isAllowed: (member: StickyMember, partition: AssignablePartition) => boolean,
  ): void {
    for (const partition of partitions) {
      if (this.#owners.has(partition)) continue;
      const member = this.#leastLoaded(
        this.#subscribersOf(partition).filter((subscriber) => isAllowed(subscriber, partition)),
      );
      if (member !== undefined) this.#assign(partition, member);
    }
  }

  #subscribersOf({ topic }: AssignablePartition): readonly StickyMember[] {
    return this.#subscribers.get(topic)!;
  }

  #leastLoaded(members: readonly StickyMember[]): StickyMember | undefined {
    let leastLoaded: StickyMember | undefined;
    for (const member of members) {
      const countDiff =
        leastLoaded === undefined ? -1 : this.#countOf(member) - this.#countOf(leastLoaded);
      if (countDiff < 0 || (countDiff === 0 && member.memberId < leastLoaded!.memberId))
        leastLoaded = member;
    }
    return leastLoaded;
  }

  /**
   * Rebalances, moving previously unowned partitions first. Reverts if the balance is no better.
   */
  #rebalance(isNew: boolean, unassigned: readonly AssignablePartition[]): void {
    const isShared = (partition: AssignablePartition): boolean =>
      this.#subscribersOf(partition).length > 1;
    const movable = this.#members.filter((member) => this.#mayChange(member));
    const before = { owners: new Map(this.#owners), counts: new Map(this.#counts) };
    this.#move(unassigned.filter(isShared), movable);
    const hasMoved = this.#move(this.#partitions.filter(isShared), movable);
    const isBetter = imbalanceScore(movable, this.#counts) < imbalanceScore(movable, before.counts);
    if (isNew || !hasMoved || isBetter) return;
    this.#owners = before.owners;
    this.#counts = before.counts;
  }

  #mayChange(member: StickyMember): boolean {
    if (this.#countOf(member) < this.#countMaxOf(member)) return true;
    return [...member.topics].some((topic) => this.#subscribers.get(topic)!.length > 1);
  }

  /** Returns the total partition count of the member's topics. */
  #countMaxOf({ topics }: StickyMember): number {
    return [...topics].reduce((sum, topic) => sum + this.#table.of(topic).length, 0);
  }

  /** Moves partitions until a full pass changes nothing. Returns whether any partition moved. */
  #move(partitions: readonly AssignablePartition[], movable: readonly StickyMember[]): boolean {
    let hasMoved = false;
    for (let isMoving = true; isMoving;) {
      isMoving = false;
      for (const partition of partitions) {
        if (this.#isBalanced(movable)) break;
        const target = this.#betterOwner(partition);
        if (target === undefined) continue;
        this.#moveTo(partition, target);
        isMoving = true;
        hasMoved = true;
      }
    }
    return hasMoved;
  }

  /** Returns the previous owner or the least loaded subscriber, if a move improves the balance. */
  #betterOwner(partition: AssignablePartition): StickyMember | undefined {
    const count = this.#countOf(this.#owners.get(partition)!);
    const hasCapacity = (member: StickyMember): boolean => count > this.#countOf(member) + 1;
    const before = this.#previousOwners.get(partition);
    if (before !== undefined && hasCapacity(before)) return before;
    const subscribers = this.#subscribersOf(partition);
    return subscribers.some(hasCapacity) ? this.#leastLoaded(subscribers) : undefined;
  }

  #moveTo(partition: AssignablePartition, target: StickyMember): void {
    const movement = { from: this.#owners.get(partition)!.memberId, to: target.memberId };
    const best = this.#movements.partitionToMove(partition, movement);
    this.#movements.add(best, { ...movement, from: this.#owners.get(best)!.memberId });
    this.#assign(best, target);
  }

  /** Returns whether no member can take a partition from one with at least two more partitions. */
  #isBalanced(movable: readonly StickyMember[]): boolean {
    const counts = movable.map((member) => this.#countOf(member));
    if (Math.min(...counts) >= Math.max(...counts) - 1) return true;
    return movable.every((member) => {
      const count = this.#countOf(member);
      if (count === this.#countMaxOf(member)) return true;
      return [...member.topics].every((topic) =>
        this.#table.of(topic).every((partition) => {
          const owner = this.#owners.get(partition)!;
          return owner === member || count + 1 >= this.#countOf(owner);
        }),
      );
    });
  }
}

/** Returns the owners from older generations, which are members that missed a rebalance. */
function previousOwnersOf(
  members: readonly StickyMember[],
  table: PartitionTable,
): Map<AssignablePartition, StickyMember> {
  const newest = Math.max(...members.map(({ claim }) => claim.generationId));
  const owners = new Map<AssignablePartition, StickyMember>();
  for (const member of members) {
    const { generationId, partitions } = member.claim;
    if (generationId >= newest) continue;
    for (const partition of table.findAll(partitions)) {
      if (!member.topics.has(partition.topic)) continue;
      const other = owners.get(partition);
      if (other === undefined || generationId > other.claim.generationId) {
        owners.set(partition, member);
      }
    }
  }
  return owners;
}

/** Returns the sum of the partition count differences over all pairs of members. */
function imbalanceScore(
  members: readonly StickyMember[],
  counts: ReadonlyMap<StickyMember, number>,
): number {
  let sum = 0;
  for (const [index, member] of members.entries()) {
    for (const other of members.slice(index + 1)) {
      sum += Math.abs(counts.get(member)! - counts.get(other)!);
    }
  }
  return sum;
}
