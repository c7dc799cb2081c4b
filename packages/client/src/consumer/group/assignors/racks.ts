import type { SubscribedMember } from "./partition-assignor.ts";

/**
 * Returns whether rack-aware assignment (KIP-881) can help: some member shares a rack with some
 * replica, and not every partition has a replica in every rack.
 */
export function needsRacks(
  members: readonly Pick<SubscribedMember, "rackId">[],
  partitions: readonly ReadonlySet<string>[],
): boolean {
  const all = new Set(partitions.flatMap((racks) => [...racks]));
  const sharesRack = members.some(({ rackId }) => rackId !== null && all.has(rackId));
  return sharesRack && partitions.some((racks) => racks.size !== all.size);
}
