import {
  openBrokers,
  unregisteredReplicas,
  type ClusterLayout,
  type PlacedBroker,
  type PlacedPartition,
} from "./cluster-layout.ts";
import { leaderRules, spreadEvenly, type Placement, type SpreadRules } from "./even-spread.ts";
import type { Move } from "./reassignment-plan.ts";

/** Selects the changes that a rebalance may make. */
export interface RebalanceScope {
  /** Default: all topics. Other topics still count toward the load of a broker. */
  readonly topics?: ReadonlySet<string> | undefined;
  /** Only reorders replicas, which copies no data. */
  readonly isLeadersOnly: boolean;
}

/** The moves of a rebalance, and the partitions that it cannot change now. */
export interface RebalancePlan {
  /** Includes the reassignments that are already in progress. */
  readonly moves: Move[];
  /** Partitions with a replica that is out of sync. */
  readonly skipped: PlacedPartition[];
}

/**
 * Plans an even spread of replicas and preferred leaders over the brokers that are running and not
 * cordoned. The priorities are racks, then each topic, then the totals of the brokers.
 */
export function planRebalance(layout: ClusterLayout, scope: RebalanceScope): RebalancePlan {
  const eligible = openBrokers(layout);
  const isSelected = ({ topic }: PlacedPartition): boolean => scope.topics?.has(topic) ?? true;
  const placements = layout.partitions.map((partition) => ({
    partition,
    topic: partition.topic,
    replicas: partition.target,
    isFixed: !isSelected(partition) || partition.isMoving || !isInSync(partition),
  }));
  if (!scope.isLeadersOnly) {
    const rules = new ReplicaRules(layout.brokers);
    for (const placement of placements)
      if (!placement.isFixed) rules.spreadRacks(placement, eligible);
    spreadEvenly(placements, eligible, rules);
  }
  spreadEvenly(placements, eligible, leaderRules);

  const isProgressing = (partition: PlacedPartition): boolean =>
    partition.isMoving && unregisteredReplicas(layout, partition).length === 0;
  const moves = placements
    .map(({ partition, replicas }) => ({ ...partition, targetReplicas: replicas }))
    .filter((move) => isProgressing(move) || move.target.join() !== move.targetReplicas.join());
  const skipped = layout.partitions.filter((each) => !isProgressing(each) && !isInSync(each));
  return { moves: moves.filter(isSelected), skipped: skipped.filter(isSelected) };
}

function isInSync({ leader, target, isr }: PlacedPartition): boolean {
  return leader !== undefined && target.every((id) => isr.includes(id));
}

/** A replica moves within its rack, or to a rack with fewer replicas of its partition. */
class ReplicaRules implements SpreadRules {
  readonly #racks: ReadonlyMap<number, string>;

  constructor(brokers: readonly PlacedBroker[]) {
    this.#racks = new Map(brokers.map(({ nodeId, rack }) => [nodeId, rack ?? ""]));
  }

  holdersOf({ replicas }: Placement): readonly number[] {
    return replicas;
  }

  canShift(placement: Placement, from: number, to: number): boolean {
    if (placement.replicas.includes(to)) return false;
    if (this.#racks.get(from) === this.#racks.get(to)) return true;
    return this.#countInRack(placement, to) < this.#countInRack(placement, from);
  }

  replicasAfterShift({ replicas }: Placement, from: number, to: number): readonly number[] {
    return replicas.map((id) => (id === from ? to : id));
  }

  /** Moves replicas out of racks that have at least two more than another rack. */
  spreadRacks(placement: Placement, eligible: readonly number[]): void {
    const byRackCount = (a: number, b: number): number =>
      this.#countInRack(placement, a) - this.#countInRack(placement, b);
    for (;;) {
      const { replicas } = placement;
      const from = replicas
        .filter((id) => eligible.includes(id))
        .toSorted(byRackCount)
        .at(-1);
      const [to] = eligible.filter((id) => !replicas.includes(id)).toSorted(byRackCount);
      if (from === undefined || to === undefined || byRackCount(from, to) < 2) return;
      placement.replicas = this.replicasAfterShift(placement, from, to);
    }
  }

  #countInRack({ replicas }: Placement, id: number): number {
    return replicas.filter((each) => this.#racks.get(each) === this.#racks.get(id)).length;
  }
}
