import type { Partition } from "../partition/partition.ts";
import type { ReplicationThrottle } from "../partition/replication-throttle.ts";

/** Applies `follower.replication.throttled.rate` to the fetches of one broker. */
export class ThrottledFetches {
  readonly #throttle: ReplicationThrottle;
  /**
   * Replicas that have reached the leader's high watermark. The leader may already wait for them.
   */
  readonly #caughtUp = new WeakSet<Partition>();

  constructor(throttle: ReplicationThrottle) {
    this.#throttle = throttle;
  }

  /** Returns whether the throttle excludes a replica from the next fetch. */
  holdsBack(partition: Partition): boolean {
    return this.#limits(partition) && this.#throttle.allowedBytes() === 0;
  }

  /**
   * Divides the allowance among the replicas. Returns a function for each one's maximum fetch
   * bytes.
   */
  shares(partitions: readonly Partition[], maxBytes: number): (partition: Partition) => number {
    const count = partitions.filter((each) => this.#limits(each)).length;
    if (count === 0) return () => maxBytes;
    const share = Math.min(maxBytes, Math.ceil(this.#throttle.allowedBytes() / count));
    return (partition) => (this.#limits(partition) ? share : maxBytes);
  }

  /** Counts the bytes of a response once they are appended. */
  fetched(
    partition: Partition,
    { bytes, highWatermark }: { readonly bytes: number; readonly highWatermark: number },
  ): void {
    if (!this.#throttle.covers(partition)) return;
    this.#throttle.count(bytes, { isInSync: !this.#limits(partition) });
    if (partition.log.logEndOffset >= highWatermark) this.#caughtUp.add(partition);
    else this.#caughtUp.delete(partition);
  }

  #limits(partition: Partition): boolean {
    if (partition.isFollowerInSync || this.#caughtUp.has(partition)) return false;
    return this.#throttle.covers(partition);
  }
}
