import type { Admin } from "../admin.ts";
import type { ClusterLayout, PlacedPartition } from "./cluster-layout.ts";
import { ReplicaChooser } from "./replica-chooser.ts";

/** Kafka's controller rejects a request that produces more than 10,000 metadata records. */
const PARTITIONS_PER_REQUEST = 1_000;

/** A partition and its target replicas. The reassignment may already be in progress. */
export interface Move extends PlacedPartition {
  readonly targetReplicas: readonly number[];
}

/**
 * Plans the reassignment of partitions to a replication factor, or off one broker. Partitions
 * without a leader cannot be copied and are omitted. `unplaced` lists those with too few brokers.
 */
export function planReassignment(
  layout: ClusterLayout,
  partitions: readonly PlacedPartition[],
  goal: { readonly count: number } | { readonly without: number },
): { moves: Move[]; unplaced: PlacedPartition[] } {
  const chooser = new ReplicaChooser(layout);
  const moves: Move[] = [];
  const unplaced: PlacedPartition[] = [];
  for (const partition of partitions.filter(({ leader }) => leader !== undefined)) {
    const { target } = partition;
    const isMet = "count" in goal ? target.length === goal.count : !target.includes(goal.without);
    const targetReplicas = isMet
      ? target
      : chooser.choose(partition, { count: target.length, ...goal });
    if (targetReplicas === undefined) unplaced.push(partition);
    else moves.push({ ...partition, targetReplicas });
  }
  return { moves, unplaced };
}

/** Submits the moves that are not in progress yet. */
export async function startReassignment(admin: Admin, moves: readonly Move[]): Promise<void> {
  const changed = moves.filter(
    ({ target, targetReplicas }) => target.join() !== targetReplicas.join(),
  );
  for (let at = 0; at < changed.length; at += PARTITIONS_PER_REQUEST) {
    const some = changed.slice(at, at + PARTITIONS_PER_REQUEST);
    // Kafka's controller would keep waiting for a new replica that the target no longer has.
    const replaced = some.filter(({ adding, targetReplicas }) =>
      adding.some((id) => !targetReplicas.includes(id)),
    );
    await admin.alterPartitionReassignments(
      replaced.map((move) => ({ ...move, targetReplicas: null })),
    );
    await admin.alterPartitionReassignments(some);
  }
}
