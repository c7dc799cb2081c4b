import type { Random } from "@naru/runtime";
import { keyHash } from "../key-hash.ts";
import type { OutgoingRecord } from "../producer-batch.ts";
import { randomPartition, type Partitioner, type PartitionerTopic } from "./partitioner.ts";

/**
 * The default partitioner of Kafka 2.4 to 3.2 (KIP-480). Records without a key stick to one
 * partition until a record would start a new batch, and then move to another. With `ignoresKeys`,
 * it is Java's UniformStickyPartitioner.
 */
export class StickyPartitioner implements Partitioner {
  readonly #random: Random;
  readonly #ignoresKeys: boolean;
  #sticky: number | undefined;

  constructor(random: Random, { ignoresKeys }: { readonly ignoresKeys: boolean }) {
    this.#random = random;
    this.#ignoresKeys = ignoresKeys;
  }

  partition(record: OutgoingRecord, topic: PartitionerTopic): number {
    if (record.key !== null && !this.#ignoresKeys) {
      const partition = keyHash(record.key) % topic.numPartitions;
      if (partition === this.#sticky && topic.beginsBatch(partition, record))
        this.#switchPartition(topic);
      return partition;
    }
    const isUnavailable = this.#sticky === undefined || !topic.isAvailable(this.#sticky);
    if (isUnavailable || topic.beginsBatch(this.#sticky!, record)) this.#switchPartition(topic);
    return this.#sticky!;
  }

  /** Switches to a different random partition, if there is one. */
  #switchPartition({ available }: PartitionerTopic): void {
    const others = available.filter((partition) => partition !== this.#sticky);
    this.#sticky = randomPartition(this.#random, others.length > 0 ? others : available);
  }
}
