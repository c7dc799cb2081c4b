import { compareText } from "../partition-assignor.ts";
import type { DividedPartition, PartitionTable } from "./partition-table.ts";
import { RackAwareness } from "./rack-awareness.ts";
import type { StickyGroup, StickyMember } from "./sticky-member.ts";

export type Shares = Map<string, Set<DividedPartition>>;

/** An assignment, and the partitions that change owner. */
export interface StickyDivision {
  readonly shares: Shares;
  /** Partitions that another member owned, mapped to their new owner. */
  readonly moving: ReadonlyMap<DividedPartition, string>;
}

/**
 * Assigns partitions to members with identical subscriptions. Each member gets `least` partitions,
 * and `largerCount` members get one more. Members keep as many owned partitions as this allows.
 */
export function divideEqually(group: StickyGroup, table: PartitionTable): StickyDivision {
  return new EqualDivision(group, table).divide();
}

class EqualDivision {
  readonly #group: StickyGroup;
  readonly #partitions: readonly DividedPartition[];
  readonly #racks: RackAwareness;
  readonly #shares: Shares;
  readonly #moving = new Map<DividedPartition, string>();
  /** Partitions taken from their owners, mapped to the previous owner. */
  readonly #revokedFrom = new Map<DividedPartition, string>();
  readonly #minQuota: number;
  readonly #largerCount: number;
  #largerSoFar = 0;
  /** Members below the minimum quota, and members at the minimum that may get one more. */
  #belowMinQuota: StickyMember[] = [];
  #atMinQuota: StickyMember[] = [];

  constructor(group: StickyGroup, table: PartitionTable) {
    const { members } = group;
    this.#group = group;
    this.#partitions = table.all;
    this.#racks = new RackAwareness(members, this.#partitions);
    this.#shares = new Map(members.map(({ memberId }) => [memberId, new Set()]));
    this.#minQuota = Math.floor(this.#partitions.length / members.length);
    this.#largerCount = this.#partitions.length % members.length;
  }

  get #mayGrow(): boolean {
    return this.#largerSoFar < this.#largerCount;
  }

  divide(): StickyDivision {
    const kept = new Set(this.#group.members.flatMap((member) => this.#keep(member)));
    const open = this.#racks.sort(this.#partitions.filter((each) => !kept.has(each)));
    const byId = (a: StickyMember, b: StickyMember): number => compareText(a.memberId, b.memberId);
    this.#belowMinQuota.sort(byId);
    this.#atMinQuota.sort(byId);
    this.#fill(this.#racks.isUsed ? this.#fillNearby(open) : open);
    return { shares: this.#shares, moving: this.#moving };
  }

  /** Returns the owned partitions that a member keeps. */
  #keep(member: StickyMember): DividedPartition[] {
    const { disputed } = this.#group;
    const owned: DividedPartition[] = [];
    for (const partition of member.owned) {
      if (this.#racks.isFar(member, partition)) this.#revokedFrom.set(partition, member.memberId);
      else if (!disputed.has(partition)) owned.push(partition);
    }
    owned.sort((a, b) => a.partition - b.partition || compareText(a.topic, b.topic));
    const kept = owned.slice(0, this.#quotaFor(member, owned.length));
    for (const partition of owned.slice(kept.length))
      this.#revokedFrom.set(partition, member.memberId);
    for (const partition of kept) this.#shares.get(member.memberId)!.add(partition);
    return kept;
  }

  #quotaFor(member: StickyMember, ownCount: number): number {
    if (ownCount < this.#minQuota) {
      this.#belowMinQuota.push(member);
      return ownCount;
    }
    if (ownCount > this.#minQuota && this.#mayGrow) {
      this.#countExtraQuota();
      return this.#minQuota + 1;
    }
    if (this.#mayGrow) this.#atMinQuota.push(member);
    return this.#minQuota;
  }

  /**
   * Counts a member above the minimum quota. Once all extras are used, no other member may grow.
   */
  #countExtraQuota(): void {
    this.#largerSoFar += 1;
    if (!this.#mayGrow) this.#atMinQuota = [];
  }

  /** Assigns partitions round-robin to same-rack members. Returns the partitions that are left. */
  #fillNearby(open: readonly DividedPartition[]): DividedPartition[] {
    let turn = 0;
    return open.filter((partition) => {
      const index = this.#nearest(this.#belowMinQuota, partition, turn);
      const member = this.#belowMinQuota[index];
      if (member !== undefined) {
        const count = this.#assign(partition, member);
        if (count >= this.#minQuota) {
          this.#belowMinQuota.splice(index, 1);
          if (count === this.#minQuota && this.#mayGrow) this.#atMinQuota.push(member);
        }
        const next = count >= this.#minQuota ? index : index + 1;
        turn = this.#belowMinQuota.length === 0 ? 0 : next % this.#belowMinQuota.length;
        return false;
      }

      const indexAtMin = this.#nearest(this.#atMinQuota, partition, 0);
      const memberAtMin = this.#atMinQuota[indexAtMin];
      if (memberAtMin === undefined) return true;

      this.#atMinQuota.splice(indexAtMin, 1);
      this.#countExtraQuota();
      this.#assign(partition, memberAtMin);
      return false;
    });
  }

  /** Returns the index of the next member in a rack of the partition, or -1 if there is none. */
  #nearest(members: readonly StickyMember[], partition: DividedPartition, from: number): number {
    for (let step = 0; step < members.length; step += 1) {
      const index = (from + step) % members.length;
      if (this.#racks.isNear(members[index]!, partition)) return index;
    }
    return -1;
  }

  /** Assigns the rest round-robin to members below the minimum, then one each to the others. */
  #fill(open: readonly DividedPartition[]): void {
    let turn = 0;
    for (const partition of open) {
      if (turn >= this.#belowMinQuota.length) turn = 0;
      const member = this.#belowMinQuota[turn] ?? this.#atMinQuota.shift()!;
      const count = this.#assign(partition, member);
      if (count === this.#minQuota) {
        this.#belowMinQuota.splice(turn, 1);
        this.#atMinQuota.push(member);
      } else turn += 1;
    }
  }

  /** Assigns a partition, and returns the member's new partition count. */
  #assign(partition: DividedPartition, { memberId }: StickyMember): number {
    const share = this.#shares.get(memberId)!;
    share.add(partition);
    const before = this.#revokedFrom.get(partition);
    const isMoving = before !== undefined && before !== memberId;
    if (isMoving || this.#group.disputed.has(partition)) this.#moving.set(partition, memberId);
    return share.size;
  }
}
