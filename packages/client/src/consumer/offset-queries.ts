import { abortable, type CallOptions } from "../abortable.ts";
import type { Cluster } from "../cluster/cluster.ts";
import type { TopicView } from "../cluster/cluster-view.ts";
import type { ConsumerSettings } from "./consumer-settings.ts";
import type { TopicPartition } from "./topic-partition.ts";
import {
  EARLIEST,
  LATEST,
  offsetsFor,
  type OffsetAndTimestamp,
  type OffsetQuery,
} from "./list-offsets.ts";

/** An offset of a partition. */
export interface PartitionOffset extends TopicPartition {
  readonly offset: number;
}

/** Offset and metadata queries for any topic, assigned or not. */
export class OffsetQueries {
  readonly #cluster: Cluster;
  readonly #settings: ConsumerSettings;

  constructor(cluster: Cluster, settings: ConsumerSettings) {
    this.#cluster = cluster;
    this.#settings = settings;
  }

  beginningOffsets(
    partitions: readonly TopicPartition[],
    options: CallOptions = {},
  ): Promise<PartitionOffset[]> {
    return this.#offsetsAt(EARLIEST, partitions, options);
  }

  endOffsets(
    partitions: readonly TopicPartition[],
    options: CallOptions = {},
  ): Promise<PartitionOffset[]> {
    return this.#offsetsAt(LATEST, partitions, options);
  }

  async offsetsForTimes(
    timestamps: readonly (TopicPartition & { readonly timestamp: number })[],
    options: CallOptions = {},
  ): Promise<OffsetAndTimestamp[]> {
    const found = await this.#lookUp(timestamps, options);
    return found.filter(({ offset }) => offset >= 0);
  }

  async partitionsFor(topic: string): Promise<TopicView["partitions"]> {
    return (await this.#cluster.topic(topic)).partitions;
  }

  async listTopics(): Promise<TopicView[]> {
    return [...(await this.#cluster.refresh(null)).topics.values()];
  }

  async #offsetsAt(
    timestamp: number,
    partitions: readonly TopicPartition[],
    options: CallOptions,
  ): Promise<PartitionOffset[]> {
    const queries = partitions.map(({ topic, partition }) => ({ topic, partition, timestamp }));
    const found = await this.#lookUp(queries, options);
    return found.map(({ topic, partition, offset }) => ({ topic, partition, offset }));
  }

  #lookUp(queries: readonly OffsetQuery[], { signal }: CallOptions): Promise<OffsetAndTimestamp[]> {
    const options = {
      isCommittedOnly: this.#settings.isolationLevel === "read_committed",
      timeoutMs: this.#settings.defaultApiTimeoutMs,
      signal,
    };
    return abortable(options, () => offsetsFor(this.#cluster, queries, options));
  }
}
