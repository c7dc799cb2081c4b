import { needsRacks } from "../racks.ts";
import type { AssignablePartition } from "./partition-table.ts";
import type { StickyMember } from "./sticky-member.ts";

/** Matches the racks of members to the racks of partition replicas (KIP-881). */
export class RackAwareness {
  /** Whether the assignor prefers partitions with a replica in the member's rack. */
  readonly isUsed: boolean;
  readonly #memberCounts = new Map<string, number>();

  constructor(members: readonly StickyMember[], partitions: readonly AssignablePartition[]) {
    for (const { rackId } of members) {
      if (rackId === null) continue;
      this.#memberCounts.set(rackId, (this.#memberCounts.get(rackId) ?? 0) + 1);
    }
    this.isUsed = needsRacks(
      members,
      partitions.map(({ racks }) => racks),
    );
  }

  /** Returns whether the member has a rack in which the partition has no replica. */
  isRackMismatch({ rackId }: StickyMember, { racks }: AssignablePartition): boolean {
    return this.isUsed && rackId !== null && !racks.has(rackId);
  }

  isRackMatch({ rackId }: StickyMember, { racks }: AssignablePartition): boolean {
    return this.isUsed && rackId !== null && racks.has(rackId);
  }

  /** Sorts partitions by the number of members in their racks, fewest first. */
  sort(partitions: readonly AssignablePartition[]): readonly AssignablePartition[] {
    if (this.#memberCounts.size === 0) return partitions;
    const countOf = ({ racks }: AssignablePartition): number =>
      [...racks].reduce((sum, rack) => sum + (this.#memberCounts.get(rack) ?? 0), 0);
    return partitions.toSorted((a, b) => countOf(a) - countOf(b));
  }
}
