/**
 * A partition that moves to other brokers (KIP-455).
 *
 *   asked for    replicas = the target, then those that leave; `adding` and `removing` name both
 *   on the way   all of them serve; the new ones fetch
 *   complete     once all of `adding` are in the ISR: those that leave are gone from both lists
 *
 * It does not complete when that would leave fewer in sync than min.insync.replicas, nor, where
 * there will be fewer replicas, before all that stay are in the ISR: until then those that leave
 * may be the ones in sync.
 */
import type { PartitionImage } from "../metadata/partition-image.ts";

/** Where a partition's replicas are, and which of them come and go. */
export type Placement = Pick<PartitionImage, "replicas" | "directories" | "adding" | "removing">;

/**
 * The replicas that a partition has and is to have, with those that come and go. A move under way
 * is replaced: its new replicas are still awaited if the target has them, and else dropped at once
 * unless they may lead already.
 */
export function movedTo(
  current: Pick<PartitionImage, "replicas" | "adding" | "isr" | "elr">,
  target: readonly number[],
): Omit<Placement, "directories"> {
  const original = movedBack(current);
  const needed = new Set([...original, ...current.isr, ...current.elr]);
  const removing = [...needed].filter((id) => !target.includes(id)).toSorted((a, b) => a - b);
  const adding = target.filter((id) => !original.includes(id)).toSorted((a, b) => a - b);
  return { replicas: [...target, ...removing], adding, removing };
}

/** The replicas as they were before a move that is given up. */
export function movedBack({
  replicas,
  adding,
}: Pick<Placement, "replicas" | "adding">): readonly number[] {
  return replicas.filter((id) => !adding.includes(id));
}

export function isMoving({ adding, removing }: Placement): boolean {
  return adding.length + removing.length > 0;
}

/** A placement and an ISR after the move has completed, or as they are when it cannot yet. */
export function whenComplete(
  placement: Placement,
  isr: readonly number[],
  minIsr = 1,
): { readonly placement: Placement; readonly isr: readonly number[] } {
  const { replicas, directories, adding, removing } = placement;
  const stays = (id: number): boolean => !removing.includes(id);
  const isrLeft = isr.filter(stays);
  const replicasLeft = replicas.filter(stays);
  const awaited = adding.length < removing.length ? replicasLeft : adding;
  const isComplete =
    isMoving(placement) &&
    isrLeft.length >= Math.min(minIsr, replicasLeft.length) &&
    awaited.every((id) => isrLeft.includes(id));
  if (!isComplete) return { placement, isr };
  return {
    isr: isrLeft,
    placement: {
      replicas: replicasLeft,
      directories: directories.filter((_, index) => stays(replicas[index]!)),
      adding: [],
      removing: [],
    },
  };
}
