import { compareText } from "../partition-assignor.ts";
import type { AssignablePartition, PartitionTable } from "./partition-table.ts";
import { RackAwareness } from "./rack-awareness.ts";
import type { StickyGroup, StickyMember } from "./sticky-member.ts";

export type PartitionsByMember = Map<string, Set<AssignablePartition>>;

/** An assignment, and the partitions that change owner. */
export interface StickyAssignment {
  readonly byMember: PartitionsByMember;
  /** Partitions that another member owned, mapped to their new owner. */
  readonly moving: ReadonlyMap<AssignablePartition, string>;
}

/**
 * Assigns partitions to members with identical subscriptions. Each member gets `least` partitions,
 * and `#extraSlots` members get one more. Members keep as many owned partitions as this allows.
 */
export function assignEqualSubscriptions(
  group: StickyGroup,
  table: PartitionTable,
): StickyAssignment {
  return new EqualAssignmentBuilder(group, table).build();
}

class EqualAssignmentBuilder {
  readonly #group: StickyGroup;
  readonly #partitions: readonly AssignablePartition[];
  readonly #racks: RackAwareness;
  readonly #assignment: PartitionsByMember;
  readonly #moving = new Map<AssignablePartition, string>();
  /** Partitions taken from their owners, mapped to the previous owner. */
  readonly #revokedFrom = new Map<AssignablePartition, string>();
  readonly #minQuota: number;
  readonly #extraSlots: number;
  #usedExtraSlots = 0;
  /** Members below the minimum quota, and members at the minimum that may get one more. */
  #belowMinQuota: StickyMember[] = [];
  #atMinQuota: StickyMember[] = [];

  constructor(group: StickyGroup, table: PartitionTable) {
    const { members } = group;
    this.#group = group;
    this.#partitions = table.all;
    this.#racks = new RackAwareness(members, this.#partitions);
    this.#assignment = new Map(members.map(({ memberId }) => [memberId, new Set()]));
    this.#minQuota = Math.floor(this.#partitions.length / members.length);
    this.#extraSlots = this.#partitions.length % members.length;
  }

  get #hasExtraSlot(): boolean {
    return this.#usedExtraSlots < this.#extraSlots;
  }

  build(): StickyAssignment {
    const kept = new Set(this.#group.members.flatMap((member) => this.#keepOwned(member)));
    const unassigned = this.#racks.sort(this.#partitions.filter((each) => !kept.has(each)));
    const byId = (a: StickyMember, b: StickyMember): number => compareText(a.memberId, b.memberId);
    this.#belowMinQuota.sort(byId);
    this.#atMinQuota.sort(byId);
    this.#fill(this.#racks.isUsed ? this.#fillByRack(unassigned) : unassigned);
    return { byMember: this.#assignment, moving: this.#moving };
  }

  /** Returns the owned partitions that a member keeps. */
  #keepOwned(member: StickyMember): AssignablePartition[] {
    const { disputed } = this.#group;
    const owned: AssignablePartition[] = [];
    for (const partition of member.owned) {
      if (this.#racks.isRackMismatch(member, partition))
        this.#revokedFrom.set(partition, member.memberId);
      else if (!disputed.has(partition)) owned.push(partition);
    }
    owned.sort((a, b) => a.partition - b.partition || compareText(a.topic, b.topic));
    const kept = owned.slice(0, this.#quotaFor(member, owned.length));
    for (const partition of owned.slice(kept.length))
      this.#revokedFrom.set(partition, member.memberId);
    for (const partition of kept) this.#assignment.get(member.memberId)!.add(partition);
    return kept;
  }

  #quotaFor(member: StickyMember, ownCount: number): number {
    if (ownCount < this.#minQuota) {
      this.#belowMinQuota.push(member);
      return ownCount;
    }
    if (ownCount > this.#minQuota && this.#hasExtraSlot) {
      this.#countExtraQuota();
      return this.#minQuota + 1;
    }
    if (this.#hasExtraSlot) this.#atMinQuota.push(member);
    return this.#minQuota;
  }

  /**
   * Counts a member above the minimum quota. Once all extras are used, no other member may grow.
   */
  #countExtraQuota(): void {
    this.#usedExtraSlots += 1;
    if (!this.#hasExtraSlot) this.#atMinQuota = [];
  }

  /** Assigns partitions round-robin to same-rack members. Returns the partitions that are left. */
  #fillByRack(unassigned: readonly AssignablePartition[]): AssignablePartition[] {
    let cursor = 0;
    return unassigned.filter((partition) => {
      const index = this.#nextInRack(this.#belowMinQuota, partition, cursor);
      const member = this.#belowMinQuota[index];
      if (member !== undefined) {
        const count = this.#assign(partition, member);
        if (count >= this.#minQuota) {
          this.#belowMinQuota.splice(index, 1);
          if (count === this.#minQuota && this.#hasExtraSlot) this.#atMinQuota.push(member);
        }
        const next = count >= this.#minQuota ? index : index + 1;
        cursor = this.#belowMinQuota.length === 0 ? 0 : next % this.#belowMinQuota.length;
        return false;
      }

      const indexAtMin = this.#nextInRack(this.#atMinQuota, partition, 0);
      const memberAtMin = this.#atMinQuota[indexAtMin];
      if (memberAtMin === undefined) return true;

      this.#atMinQuota.splice(indexAtMin, 1);
      this.#countExtraQuota();
      this.#assign(partition, memberAtMin);
      return false;
    });
  }

  /** Returns the index of the next member in a rack of the partition, or -1 if there is none. */
  #nextInRack(
    members: readonly StickyMember[],
    partition: AssignablePartition,
    from: number,
  ): number {
    for (let step = 0; step < members.length; step += 1) {
      const index = (from + step) % members.length;
      if (this.#racks.isRackMatch(members[index]!, partition)) return index;
    }
    return -1;
  }

  /** Assigns the rest round-robin to members below the minimum, then one each to the others. */
  #fill(unassigned: readonly AssignablePartition[]): void {
    let cursor = 0;
    for (const partition of unassigned) {
      if (cursor >= this.#belowMinQuota.length) cursor = 0;
      const member = this.#belowMinQuota[cursor] ?? this.#atMinQuota.shift()!;
      const count = this.#assign(partition, member);
      if (count === this.#minQuota) {
        this.#belowMinQuota.splice(cursor, 1);
        this.#atMinQuota.push(member);
      } else cursor += 1;
    }
  }

  /** Assigns a partition, and returns the member's new partition count. */
  #assign(partition: AssignablePartition, { memberId }: StickyMember): number {
    const assigned = this.#assignment.get(memberId)!;
    assigned.add(partition);
    const previousOwner = this.#revokedFrom.get(partition);
    const isMoving = previousOwner !== undefined && previousOwner !== memberId;
    if (isMoving || this.#group.disputed.has(partition)) this.#moving.set(partition, memberId);
    return assigned.size;
  }
}
