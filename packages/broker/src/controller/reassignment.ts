/**
 * The lifecycle of a partition reassignment (KIP-455).
 *
 *   started       replicas = the target replicas, then the ones to remove. `adding` and `removing`
 *                 list the differences
 *   in progress   all of them are replicas, and the new ones catch up with the leader
 *   complete      once all of `adding` are in the ISR, `removing` leaves the replicas and the ISR
 *
 * A reassignment does not complete if the ISR would fall below min.insync.replicas. If it lowers
 * the replication factor, it also waits until all remaining replicas are in the ISR, because until
 * then the replicas being removed may be the ones that are in sync.
 */
import type { PartitionImage } from "../metadata/partition-image.ts";

/** A partition's replicas and their directories, and the replicas being added and removed. */
export type Placement = Pick<PartitionImage, "replicas" | "directories" | "adding" | "removing">;

/**
 * Returns the assignment at the start of a reassignment to `target`. It replaces any reassignment
 * in progress. The adding replicas of that one are kept if they are in the new target. Otherwise
 * they are dropped immediately, unless they are already in the ISR or ELR.
 */
export function startReassignment(
  current: Pick<PartitionImage, "replicas" | "adding" | "isr" | "elr">,
  target: readonly number[],
): Omit<Placement, "directories"> {
  const original = originalReplicas(current);
  const needed = new Set([...original, ...current.isr, ...current.elr]);
  const removing = [...needed].filter((id) => !target.includes(id)).toSorted((a, b) => a - b);
  const adding = target.filter((id) => !original.includes(id)).toSorted((a, b) => a - b);
  return { replicas: [...target, ...removing], adding, removing };
}

/** Returns the replicas from before the reassignment in progress. */
export function originalReplicas({
  replicas,
  adding,
}: Pick<Placement, "replicas" | "adding">): readonly number[] {
  return replicas.filter((id) => !adding.includes(id));
}

export function isReassigning({ adding, removing }: Placement): boolean {
  return adding.length + removing.length > 0;
}

/** Returns the placement and ISR with the reassignment completed, or unchanged if it cannot be. */
export function maybeCompleteReassignment(
  placement: Placement,
  isr: readonly number[],
  minIsr = 1,
): { readonly placement: Placement; readonly isr: readonly number[] } {
  const { replicas, directories, adding, removing } = placement;
  const isRetained = (id: number): boolean => !removing.includes(id);
  const remainingIsr = isr.filter(isRetained);
  const remainingReplicas = replicas.filter(isRetained);

  const requiredInIsr = adding.length < removing.length ? remainingReplicas : adding;
  const isComplete =
    isReassigning(placement) &&
    remainingIsr.length >= Math.min(minIsr, remainingReplicas.length) &&
    requiredInIsr.every((id) => remainingIsr.includes(id));
  if (!isComplete) return { placement, isr };

  return {
    isr: remainingIsr,
    placement: {
      replicas: remainingReplicas,
      directories: directories.filter((_, index) => isRetained(replicas[index]!)),
      adding: [],
      removing: [],
    },
  };
}
