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
  excludesFromFetch(partition: Partition): boolean {
    return this.#isThrottled(partition) && this.#throttle.allowedBytes() === 0;
  }

  /**
   * Divides the allowance among the replicas. Returns a function for each one's maximum fetch
   * bytes.
   */
  divideAllowance(
    partitions: readonly Partition[],
    maxBytes: number,
  ): (partition: Partition) => number {
    const count = partitions.filter((each) => this.#isThrottled(each)).length;
    if (count === 0) return () => maxBytes;
    const share = Math.min(maxBytes, Math.ceil(this.#throttle.allowedBytes() / count));
    return (partition) => (this.#isThrottled(partition) ? share : maxBytes);
  }

  /** Counts the bytes of a response once they are appended. */
  recordFetch(
    partition: Partition,
    { bytes, highWatermark }: { readonly bytes: number; readonly highWatermark: number },
  ): void {
    if (!this.#throttle.isThrottled(partition)) return;
    this.#throttle.recordBytes(bytes, { isInSync: !this.#isThrottled(partition) });
    if (partition.log.logEndOffset >= highWatermark) this.#caughtUp.add(partition);
    else this.#caughtUp.delete(partition);
  }

  #isThrottled(partition: Partition): boolean {
    if (partition.isFollowerInSync || this.#caughtUp.has(partition)) return false;
    return this.#throttle.isThrottled(partition);
  }
}
