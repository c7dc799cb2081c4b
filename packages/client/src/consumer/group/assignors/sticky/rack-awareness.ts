import { needsRacks } from "../racks.ts";
import type { DividedPartition } from "./partition-table.ts";
import type { StickyMember } from "./sticky-member.ts";

/** Which members stand where a replica of a partition is (KIP-881). */
export class RackFit {
  /** Whether members are to get partitions nearby first. */
  readonly isUsed: boolean;
  readonly #memberCounts = new Map<string, number>();

  constructor(members: readonly StickyMember[], partitions: readonly DividedPartition[]) {
    for (const { rackId } of members) {
      if (rackId === null) continue;
      this.#memberCounts.set(rackId, (this.#memberCounts.get(rackId) ?? 0) + 1);
    }
    this.isUsed = needsRacks(
      members,
      partitions.map(({ racks }) => racks),
    );
  }

  /** The member stands in a rack, and the partition has no replica there. */
  isFar({ rackId }: StickyMember, { racks }: DividedPartition): boolean {
    return this.isUsed && rackId !== null && !racks.has(rackId);
  }

  isNear({ rackId }: StickyMember, { racks }: DividedPartition): boolean {
    return this.isUsed && rackId !== null && racks.has(rackId);
  }

  /** Partitions with the fewest members nearby come first. */
  sort(partitions: readonly DividedPartition[]): readonly DividedPartition[] {
    if (this.#memberCounts.size === 0) return partitions;
    const countOf = ({ racks }: DividedPartition): number =>
      [...racks].reduce((sum, rack) => sum + (this.#memberCounts.get(rack) ?? 0), 0);
    return partitions.toSorted((a, b) => countOf(a) - countOf(b));
  }
}
