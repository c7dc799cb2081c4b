import type { PlacedBroker, PlacedPartition } from "./cluster-layout.ts";

type Broker = Pick<PlacedBroker, "nodeId" | "rack" | "isFenced" | "isCordoned">;
type Partition = Pick<PlacedPartition, "topic" | "target" | "isr" | "leader">;

interface Goal {
  readonly count: number;
  /** The broker that is being drained. */
  readonly without?: number;
  readonly unregistered: readonly number[];
}

/**
 * Places replicas, one partition at a time, and keeps existing ones where possible. A new replica
 * goes to the rack with the fewest replicas of its partition, and there to the broker with the
 * fewest replicas of its topic, and then overall.
 */
export class ReplicaChooser {
  readonly #brokers: ReadonlyMap<number, Broker>;
  readonly #replicaCounts = new Counts();
  readonly #leaderCounts = new Counts();

  constructor(layout: {
    readonly brokers: readonly Broker[];
    readonly partitions: readonly Partition[];
  }) {
    this.#brokers = new Map(layout.brokers.map((broker) => [broker.nodeId, broker]));
    for (const { topic, target } of layout.partitions) this.#adjustCounts(topic, target, 1);
  }

  /** Returns `count` replicas, preferred leader first, or undefined with too few brokers. */
  choose(partition: Partition, { count, without, unregistered }: Goal): number[] | undefined {
    const { topic, target, isr, leader } = partition;
    let chosen = target.filter((id) => id !== without && !unregistered.includes(id));
    const countInRack = (id: number): number =>
      chosen.filter((each) => this.#rackOf(each) === this.#rackOf(id)).length;
    const loads = (id: number): number[] => this.#replicaCounts.of(topic, id);

    while (chosen.length > count) {
      const dropped = lowestRanked(chosen, (id) => [
        isr.includes(id),
        this.#isEligible(id),
        -countInRack(id),
        id === leader,
        ...loads(id).map((load) => -load),
      ]);
      chosen = chosen.filter((id) => id !== dropped);
    }
    while (chosen.length < count) {
      const candidates = [...this.#brokers.keys()].filter(
        (id) => this.#isEligible(id) && id !== without && !chosen.includes(id),
      );
      if (candidates.length === 0) return undefined;
      chosen.push(lowestRanked(candidates, (id) => [countInRack(id), ...loads(id)]));
    }

    this.#adjustCounts(topic, target, -1);
    // Draining a broker moves leadership immediately, so the first replica must be in sync.
    const cannotLead = (id: number): boolean => without !== undefined && !isr.includes(id);
    const first = lowestRanked(chosen, (id) => [
      cannotLead(id),
      ...this.#leaderCounts.of(topic, id),
    ]);
    chosen = [first, ...chosen.filter((id) => id !== first)];
    this.#adjustCounts(topic, chosen, 1);
    return chosen;
  }

  #isEligible(id: number): boolean {
    const broker = this.#brokers.get(id);
    return broker !== undefined && !broker.isFenced && !broker.isCordoned;
  }

  #rackOf(id: number): string {
    return this.#brokers.get(id)?.rack ?? "";
  }

  #adjustCounts(topic: string, replicas: readonly number[], change: 1 | -1): void {
    for (const id of replicas) {
      this.#replicaCounts.add(topic, id, change);
      if (id === replicas[0]) this.#leaderCounts.add(topic, id, change);
    }
  }
}

class Counts {
  readonly #counts = new Map<string, number>();

  /** Returns a broker's count in one topic, and in all topics. */
  of(topic: string, id: number): number[] {
    return [`${id} ${topic}`, `${id}`].map((key) => this.#counts.get(key) ?? 0);
  }

  add(topic: string, id: number, change: number): void {
    for (const key of [`${id} ${topic}`, `${id}`]) {
      this.#counts.set(key, (this.#counts.get(key) ?? 0) + change);
    }
  }
}

/** The first id with the lowest ranks. Later ranks break ties, and false is lower than true. */
function lowestRanked(
  ids: readonly number[],
  ranksOf: (id: number) => readonly (number | boolean)[],
): number {
  return ids.reduce((best, id) => {
    const ranks = ranksOf(best);
    const differences = ranksOf(id).map((rank, index) => Number(rank) - Number(ranks[index]));
    return (differences.find((each) => each !== 0) ?? 0) < 0 ? id : best;
  });
}
