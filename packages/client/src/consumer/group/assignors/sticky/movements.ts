import { hashMapOrder, javaStringHash } from "@naru/protocol";
import type { AssignablePartition } from "./partition-table.ts";

interface Movement {
  readonly from: string;
  readonly to: string;
}

/**
 * Tracks the partitions moved during balancing. If a partition of the same topic moved in the
 * opposite direction, that move is undone instead, so that members do not swap partitions
 * needlessly.
 */
export class Movements {
  readonly #moved = new Map<AssignablePartition, Movement>();

  add(partition: AssignablePartition, { from, to }: Movement): void {
    const origin = this.#moved.get(partition)?.from ?? from;
    this.#moved.delete(partition);
    if (origin !== to) this.#moved.set(partition, { from: origin, to });
  }

  /** Returns the partition to move instead of `partition`, or `partition` itself. */
  partitionToMove(partition: AssignablePartition, { from, to }: Movement): AssignablePartition {
    const origin = this.#moved.get(partition)?.from ?? from;
    const opposite = [...this.#moved]
      .filter(
        ([each, movement]) =>
          each.topic === partition.topic && movement.from === to && movement.to === origin,
      )
      .map(([each]) => each);
    return hashMapOrder(opposite, hashOf)[0] ?? partition;
  }
}

/** Java's `TopicPartition.hashCode`, so that ties are broken in Java's HashMap order. */
function hashOf({ topic, partition }: AssignablePartition): number {
  return (Math.imul(31, 31 + partition) + javaStringHash(topic)) | 0;
}
