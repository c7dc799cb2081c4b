/**
 * Places the replicas of new partitions, striped across racks and brokers as Kafka does.
 *
 *   three racks, two brokers each        partition 0   a1 b1 c1
 *     a: a1 a2                           partition 1   b2 c2 a2
 *     b: b1 b2                           partition 2   c1 a1 b1   ...
 *     c: c1 c2
 *
 * The replicas of a partition are in different racks as far as possible. Leaders are chosen
 * round-robin from a random start, so that single-partition topics do not all land on one broker.
 * Fenced brokers also receive replicas, but never the first (preferred) replica.
 */
import type { Random } from "@naru/runtime";

export interface Placement {
  readonly partitions: number;
  readonly replicationFactor: number;
}

/** Returns the replica list of each partition, or Kafka's error message if placement fails. */
export function placeReplicas(
  { partitions, replicationFactor }: Placement,
  usable: readonly Candidate[],
  random: Random,
): readonly (readonly number[])[] | string {
  if (replicationFactor <= 0) {
    return `Invalid replication factor ${replicationFactor}: the replication factor must be positive.`;
  }
  if (usable.every((broker) => broker.fenced)) {
    return "All brokers are currently fenced, or have all their log directories cordoned.";
  }
  if (replicationFactor > usable.length) {
    return (
      `The target replication factor of ${replicationFactor} cannot be reached because only ` +
      `${usable.length} broker(s) are registered or some brokers have all their log directories ` +
      "cordoned."
    );
  }

  const unfenced = rackOrder(usable.filter((broker) => !broker.fenced));
  const fenced = rackOrder(usable.filter((broker) => broker.fenced));
  const start = random.integer(unfenced.length);

  return Array.from({ length: partitions }, (_, partition) => {
    const from = (start + partition) % unfenced.length;
    // Rotate the followers in each round. Otherwise, all leaderships of a failed broker would move
    // to the same broker.
    const round = Math.floor(partition / unfenced.length);
    const others = [...unfenced.slice(from + 1), ...unfenced.slice(0, from)];
    const shift = others.length === 0 ? 0 : round % others.length;
    const candidates = [...others.slice(shift), ...others.slice(0, shift), ...fenced];
    return pickAcrossRacks([unfenced[from]!], candidates, replicationFactor);
  });
}

/** Extends a replica list to `count` brokers. Different rotations spread the new replicas. */
export function addReplicas(
  current: readonly Candidate[],
  usable: readonly Candidate[],
  { count, rotation }: { readonly count: number; readonly rotation: number },
): number[] {
  const others = rackOrder(usable.filter(({ id }) => current.every((each) => each.id !== id)));
  const shift = rotation % Math.max(1, others.length);
  return pickAcrossRacks(current, [...others.slice(shift), ...others.slice(0, shift)], count);
}

/** A broker that can receive new replicas. */
export interface Candidate {
  readonly fenced: boolean;
  readonly id: number;
  readonly rack: string | null;
}

/** Orders brokers by taking one from each rack in turn. */
function rackOrder(brokers: readonly Candidate[]): Candidate[] {
  const racks = new Map<string, Candidate[]>();
  for (const broker of brokers) {
    const rack = broker.rack ?? "";
    racks.set(rack, [...(racks.get(rack) ?? []), broker]);
  }
  const order: Candidate[] = [];
  for (let index = 0; order.length < brokers.length; index += 1) {
    for (const members of racks.values()) {
      const broker = members[index];
      if (broker !== undefined) order.push(broker);
    }
  }
  return order;
}

/** Picks `count` replicas, starting with `first` and preferring racks that have no replica yet. */
function pickAcrossRacks(
  first: readonly Candidate[],
  candidates: readonly Candidate[],
  count: number,
): number[] {
  const chosen = [...first];
  const racks = new Set(first.map(({ rack }) => rack));
  const skipped: Candidate[] = [];
  for (const candidate of candidates) {
    if (chosen.length === count) break;
    if (racks.has(candidate.rack)) skipped.push(candidate);
    else {
      racks.add(candidate.rack);
      chosen.push(candidate);
    }
  }
  return [...chosen, ...skipped.slice(0, count - chosen.length)].map(({ id }) => id);
}
