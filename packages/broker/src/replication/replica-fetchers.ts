import type { BrokerAddress, SecurityOptions } from "@naru/connection";
import type { Logger, Runtime } from "@naru/runtime";
import type { Partition } from "../partition/partition.ts";
import type { FollowerTruncation } from "./follower-truncation.ts";
import { ReplicaFetcher, type FetcherConfig } from "./replica-fetcher.ts";
import type { ThrottledFetches } from "./throttled-fetches.ts";

export interface FetchersOptions {
  readonly runtime: Runtime;
  /** Returns the TLS and SASL settings for a new connection. */
  readonly security?: (() => SecurityOptions) | undefined;
  readonly logger: Logger;
  readonly throttled: ThrottledFetches;
  readonly nodeId: number;
  readonly config: () => FetcherConfig & { readonly numReplicaFetchers: number };
  readonly brokerEpoch: () => number;
  /** Returns another broker's inter-broker address. Throws if it has none. */
  readonly addressOf: (nodeId: number) => BrokerAddress;
  readonly truncation: FollowerTruncation;
}

/** Assigns this broker's follower replicas to fetchers, with `num.replica.fetchers` per leader. */
export class ReplicaFetchers {
  readonly #options: FetchersOptions;
  readonly #fetchers = new Map<string, ReplicaFetcher>();
  readonly #fetcherByPartition = new Map<Partition, ReplicaFetcher>();
  #fetchersPerLeader: number;

  constructor(options: FetchersOptions) {
    this.#options = options;
    this.#fetchersPerLeader = options.config().numReplicaFetchers;
  }

  /** Replicates a partition from its leader until `release` is called. */
  follow(partition: Partition): void {
    if (this.#fetcherByPartition.has(partition)) return;
    const fetcher = this.#fetcherOf(partition);
    this.#fetcherByPartition.set(partition, fetcher);
    fetcher.follow(partition);
  }

  /**
   * Stops replicating a partition. Resolves when its log is idle, so that it can become the leader.
   */
  async release(partition: Partition): Promise<void> {
    const fetcher = this.#fetcherByPartition.get(partition);
    if (fetcher === undefined) return;
    this.#fetcherByPartition.delete(partition);
    await fetcher.unfollow(partition);
  }

  /** Redistributes the partitions if `num.replica.fetchers` has changed. */
  async resize(): Promise<void> {
    const count = this.#options.config().numReplicaFetchers;
    if (count === this.#fetchersPerLeader) return;
    this.#fetchersPerLeader = count;
    const partitions = [...this.#fetcherByPartition.keys()];
    for (const partition of partitions) await this.release(partition);
    for (const partition of partitions) this.follow(partition);
  }

  /** Returns the largest lag in records, and the number of partitions that fail to replicate. */
  progress(): { maxLag: number; failedCount: number } {
    const total = { maxLag: 0, failedCount: 0 };
    for (const fetcher of this.#fetchers.values()) {
      for (const { lag, problem } of fetcher.progress) {
        total.maxLag = Math.max(total.maxLag, lag);
        if (problem !== undefined) total.failedCount += 1;
      }
    }
    return total;
  }

  async close(): Promise<void> {
    await Promise.all(Array.from(this.#fetchers.values(), (each) => each.close()));
  }

  /** Returns the fetcher with the fewest partitions among those for the partition's leader. */
  #fetcherOf({ leaderId }: Partition): ReplicaFetcher {
    const fetchers = Array.from({ length: this.#fetchersPerLeader }, (_, index) =>
      this.#fetcherAt(leaderId, index),
    );
    return fetchers.reduce((best, other) =>
      other.partitionCount < best.partitionCount ? other : best,
    );
  }

  #fetcherAt(leaderId: number, index: number): ReplicaFetcher {
    const { addressOf } = this.#options;
    const key = `${leaderId} ${index}`;
    let fetcher = this.#fetchers.get(key);
    if (fetcher === undefined) {
      const address = (): BrokerAddress => addressOf(leaderId);
      fetcher = new ReplicaFetcher({ ...this.#options, leaderId, address });
      this.#fetchers.set(key, fetcher);
    }
    return fetcher;
  }
}
