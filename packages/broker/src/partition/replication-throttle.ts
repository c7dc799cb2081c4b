/**
 * Limits the rate at which a broker sends or fetches throttled replicas (KIP-73), using a token
 * bucket.
 *
 * - The balance grows at the configured rate, up to one sample's worth of bytes. A replica that is
 *   catching up may transfer data while the balance is positive. Batches are never split, so the
 *   balance can become negative.
 * - An in-sync replica is never throttled. As in Kafka, its bytes still count, but for no longer
 *   than the quota window.
 */
import type { Clock } from "@naru/runtime";

export interface ThrottleOptions {
  readonly clock: Clock;
  readonly nodeId: number;
  /** `leader.` or `follower.replication.throttled.rate`, in bytes per second. */
  readonly rate: () => number;
  /** A topic's `leader.` or `follower.replication.throttled.replicas`. */
  readonly replicasOf: (topic: string) => readonly string[];
  readonly sampleSeconds: number;
  readonly sampleCount: number;
}

export class ReplicationThrottle {
  readonly #options: ThrottleOptions;
  /**
   * Caches each list of throttled replicas as a set. The lists can be long, and every fetch
   * searches them.
   */
  readonly #replicaSetCache = new WeakMap<readonly string[], ReadonlySet<string>>();
  #balanceBytes = 0;
  #filledMs: number;

  constructor(options: ThrottleOptions) {
    this.#options = options;
    this.#filledMs = options.clock.monotonicMs();
  }

  /** Whether a rate is set and the topic lists this broker's replica of the partition. */
  isThrottled({ topic, index }: { readonly topic: string; readonly index: number }): boolean {
    const { rate, replicasOf, nodeId } = this.#options;
    if (rate() >= Number.MAX_SAFE_INTEGER) return false;
    const list = replicasOf(topic);
    const listed = this.#replicaSetCache.get(list) ?? new Set(list);
    this.#replicaSetCache.set(list, listed);
    return listed.has("*") || listed.has(`${index}:${nodeId}`);
  }

  /** Returns the bytes that replicas outside the ISR may transfer now, or 0 if they must wait. */
  allowedBytes(): number {
    this.#refill();
    return Math.max(0, Math.floor(this.#balanceBytes));
  }

  /** Records bytes that were sent or fetched for throttled replicas. */
  recordBytes(bytes: number, { isInSync }: { readonly isInSync: boolean }): void {
    if (bytes === 0) return;
    this.#refill();
    const { rate, sampleSeconds, sampleCount } = this.#options;
    const windowBytes = rate() * sampleSeconds * sampleCount;
    const lowest = isInSync ? Math.min(this.#balanceBytes, -windowBytes) : -Infinity;
    this.#balanceBytes = Math.max(lowest, this.#balanceBytes - bytes);
  }

  #refill(): void {
    const { clock, rate, sampleSeconds } = this.#options;
    const nowMs = clock.monotonicMs();
    const earnedBytes = (rate() * (nowMs - this.#filledMs)) / 1_000;
    this.#balanceBytes = Math.min(this.#balanceBytes + earnedBytes, rate() * sampleSeconds);
    this.#filledMs = nowMs;
  }
}
