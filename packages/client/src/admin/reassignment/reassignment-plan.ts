import type { Admin } from "../admin.ts";
import { nameOfPartition } from "../calls/by-topic.ts";
import {
  openBrokers,
  unregisteredReplicas,
  type ClusterLayout,
  type PlacedPartition,
} from "./cluster-layout.ts";
import { leaderRules, spreadEvenly } from "./even-spread.ts";
import { ReplicaChooser } from "./replica-chooser.ts";

/** Kafka's controller rejects a request that produces more than 10,000 metadata records. */
export const PARTITIONS_PER_REQUEST = 1_000;

/** A partition and its target replicas. The reassignment may already be in progress. */
export interface Move extends PlacedPartition {
  readonly targetReplicas: readonly number[];
}

/**
 * Plans the reassignment of partitions to a replication factor, or off one broker. Partitions
 * without a leader cannot be copied and are omitted. `unplaced` lists those with too few brokers.
 * Replicas on unregistered brokers are always replaced.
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
    const unregistered = unregisteredReplicas(layout, partition);
    const isMet = "count" in goal ? target.length === goal.count : !target.includes(goal.without);
    const targetReplicas =
      isMet && unregistered.length === 0
        ? target
        : chooser.choose(partition, { count: target.length, unregistered, ...goal });
    if (targetReplicas === undefined) unplaced.push(partition);
    else moves.push({ ...partition, targetReplicas });
  }

  return { moves: "count" in goal ? withEvenLeaders(layout, moves) : moves, unplaced };
}

/** Reorders the new targets, so that leaders are balanced even if the command is interrupted. */
function withEvenLeaders(layout: ClusterLayout, moves: readonly Move[]): Move[] {
  const changed = new Map(
    moves
      .filter(({ target, targetReplicas }) => target !== targetReplicas)
      .map((move) => [nameOfPartition(move), move.targetReplicas]),
  );
  const placements = new Map(
    layout.partitions.map(({ topic, partition, target }) => {
      const name = nameOfPartition({ topic, partition });
      return [name, { topic, replicas: changed.get(name) ?? target, isFixed: !changed.has(name) }];
    }),
  );
  spreadEvenly([...placements.values()], openBrokers(layout), leaderRules);
  return moves.map((move) => {
    return { ...move, targetReplicas: placements.get(nameOfPartition(move))!.replicas };
  });
}

/** Submits the moves that are not in progress yet. */
export async function startReassignment(admin: Admin, moves: readonly Move[]): Promise<void> {
  const changed = moves.filter(
    ({ target, targetReplicas }) => target.join() !== targetReplicas.join(),
  );
  for (let at = 0; at < changed.length; at += PARTITIONS_PER_REQUEST) {
    const chunk = changed.slice(at, at + PARTITIONS_PER_REQUEST);
    await admin.alterPartitionReassignments(
      chunk.filter(needsCancellation).map((move) => ({ ...move, targetReplicas: null })),
    );
    await admin.alterPartitionReassignments(chunk);
  }
}

/**
 * Kafka's controller would keep waiting for a new replica that the target no longer has. A
 * cancellation deletes all new replicas, so it is safe only while an original replica is in sync.
 */
function needsCancellation({ adding, isr, targetReplicas }: Move): boolean {
  const dropsNewReplica = adding.some((id) => !targetReplicas.includes(id));
  return dropsNewReplica && isr.some((id) => !adding.includes(id));
}
