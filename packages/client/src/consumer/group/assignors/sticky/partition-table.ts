import type { TopicPartition } from "../../../topic-partition.ts";
import { compareText, type GroupToAssign } from "../partition-assignor.ts";

/** A partition to assign. Each has exactly one object, so sets can compare by identity. */
export interface AssignablePartition extends TopicPartition {
  /** The racks of the partition's replicas. */
  readonly racks: ReadonlySet<string>;
}

/** All partitions to assign, by topic. */
export class PartitionTable {
  readonly #topics: ReadonlyMap<string, readonly AssignablePartition[]>;

  constructor(topics: GroupToAssign["topics"]) {
    this.#topics = new Map(
      Array.from(topics, ([topic, all]) => [
        topic,
        all.map((racks, partition) => ({ topic, partition, racks })),
      ]),
    );
  }

  /** All partitions, sorted by topic and partition number. */
  get all(): AssignablePartition[] {
    return [...this.#topics]
      .toSorted(([a], [b]) => compareText(a, b))
      .flatMap(([, partitions]) => partitions);
  }

  of(topic: string): readonly AssignablePartition[] {
    return this.#topics.get(topic) ?? [];
  }

  /** Looks up partitions, omitting any that no longer exist. */
  findAll(partitions: readonly TopicPartition[]): AssignablePartition[] {
    return partitions.flatMap(({ topic, partition }) => this.of(topic)[partition] ?? []);
  }
}
