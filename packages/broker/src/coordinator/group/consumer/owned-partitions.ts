import type { PartitionsByTopic } from "./assignor.ts";

/**
 * The partitions that a member owns or must revoke, by topic id. Each maps to its assignment epoch,
 * which is the member epoch at which it was assigned. A commit with an older epoch predates this
 * ownership (KIP-1251).
 */
export type OwnedPartitions = ReadonlyMap<string, ReadonlyMap<number, number>>;

export const noPartitions: OwnedPartitions = new Map();

/** Returns whether both contain the same partitions with the same epochs. */
export function samePartitions(a: OwnedPartitions, b: OwnedPartitions): boolean {
  if (a === b) return true;
  if (a.size !== b.size) return false;
  for (const [topicId, partitions] of a) {
    const others = b.get(topicId);
    if (others === undefined || others.size !== partitions.size) return false;
    for (const [partition, epoch] of partitions) {
      if (others.get(partition) !== epoch) return false;
    }
  }
  return true;
}

/** Returns the assignment epoch of a partition, or undefined if it is not owned. */
export function assignmentEpoch(
  owned: OwnedPartitions,
  topicId: string,
  partition: number,
): number | undefined {
  return owned.get(topicId)?.get(partition);
}

/** Returns the same partitions with every assignment epoch set to `epoch`. */
export function withEpoch(owned: OwnedPartitions, epoch: number): OwnedPartitions {
  return new Map(
    Array.from(owned, ([topicId, partitions]) => [
      topicId,
      new Map(Array.from(partitions.keys(), (partition) => [partition, epoch])),
    ]),
  );
}

/** Returns the partitions without their assignment epochs. */
export function withoutEpochs(owned: OwnedPartitions): PartitionsByTopic {
  return new Map(
    Array.from(owned, ([topicId, partitions]) => [topicId, new Set(partitions.keys())] as const),
  );
}

/** Converts partitions to owned partitions that all have the given assignment epoch. */
export function toOwnedPartitions(partitions: PartitionsByTopic, epoch: number): OwnedPartitions {
  return new Map(
    Array.from(partitions, ([topicId, indexes]) => [
      topicId,
      new Map(Array.from(indexes, (index) => [index, epoch] as const)),
    ]),
  );
}

interface StoredPartitions {
  readonly topicId: string;
  readonly partitions: readonly number[];
  readonly assignmentEpochs?: readonly number[] | null | undefined;
}

/**
 * Decodes partitions from a record. Records written before Kafka 4.3 have no assignment epochs, so
 * the member epoch is used instead.
 */
export function partitionsFromRecord(
  stored: readonly StoredPartitions[],
  memberEpoch: number,
): OwnedPartitions {
  const fallbackEpoch = Math.max(memberEpoch, 0);
  return new Map(
    stored.map(({ topicId, partitions, assignmentEpochs }) => {
      const epochs = assignmentEpochs?.length === partitions.length ? assignmentEpochs : undefined;
      const entries = partitions.map((partition, index): [number, number] => [
        partition,
        epochs?.[index] ?? fallbackEpoch,
      ]);
      return [topicId, new Map(entries)];
    }),
  );
}

/** Encodes partitions for a record, sorted. */
export function partitionsToRecord(
  owned: OwnedPartitions,
): { topicId: string; partitions: number[]; assignmentEpochs: number[] }[] {
  return Array.from(owned, ([topicId, partitions]) => {
    const entries = [...partitions].toSorted(([a], [b]) => a - b);
    return {
      topicId,
      partitions: entries.map(([partition]) => partition),
      assignmentEpochs: entries.map(([, epoch]) => epoch),
    };
  });
}

/** Encodes partitions for a response, which has no epochs. */
export function partitionsToResponse(
  owned: OwnedPartitions,
): { topicId: string; partitions: number[] }[] {
  return Array.from(owned, ([topicId, partitions]) => ({
    topicId,
    partitions: [...partitions.keys()].toSorted((a, b) => a - b),
  }));
}
