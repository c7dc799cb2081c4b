/**
 * The rate at which one broker sends, or fetches, the replicas that topics list as throttled
 * (KIP-73). A token bucket:
 *
 *   - The balance grows by the rate, up to the bytes of one sample. A replica that catches up gets
 *     bytes while the balance is positive. A batch is never split, so the balance can go negative.
 *   - A replica in sync is never held back. Its bytes count, as in Kafka, and are forgotten after
 *     all samples of the window.
 */
import type { Clock } from "@naru/runtime";

export interface ThrottleOptions {
  readonly clock: Clock;
  readonly nodeId: number;
  /** `leader.` or `follower.replication.throttled.rate`, in bytes a second. */
  readonly rate: () => number;
  /** A topic's `leader.` or `follower.replication.throttled.replicas`. */
  readonly replicasOf: (topic: string) => readonly string[];
  readonly sampleSeconds: number;
  readonly sampleCount: number;
}

export class ReplicationThrottle {
  readonly #options: ThrottleOptions;
  /** A list has an entry for each replica that moves, and is searched at each fetch. */
  readonly #sets = new WeakMap<readonly string[], ReadonlySet<string>>();
  #balanceBytes = 0;
  #filledMs: number;

  constructor(options: ThrottleOptions) {
    this.#options = options;
    this.#filledMs = options.clock.monotonicMs();
  }

  /** Whether a rate is set and the topic lists this broker's replica of the partition. */
  covers({ topic, index }: { readonly topic: string; readonly index: number }): boolean {
    const { rate, replicasOf, nodeId } = this.#options;
    if (rate() >= Number.MAX_SAFE_INTEGER) return false;
    const list = replicasOf(topic);
    const listed = this.#sets.get(list) ?? new Set(list);
    this.#sets.set(list, listed);
    return listed.has("*") || listed.has(`${index}:${nodeId}`);
  }

  /** The bytes that replicas which catch up may get now; 0 when they must wait. */
  allowedBytes(): number {
    this.#fill();
    return Math.max(0, Math.floor(this.#balanceBytes));
  }

  /** Counts bytes of covered replicas that were sent or fetched. */
  count(bytes: number, { isInSync }: { readonly isInSync: boolean }): void {
    if (bytes === 0) return;
    this.#fill();
    const { rate, sampleSeconds, sampleCount } = this.#options;
    const windowBytes = rate() * sampleSeconds * sampleCount;
    const lowest = isInSync ? Math.min(this.#balanceBytes, -windowBytes) : -Infinity;
    this.#balanceBytes = Math.max(lowest, this.#balanceBytes - bytes);
  }

  #fill(): void {
    const { clock, rate, sampleSeconds } = this.#options;
    const nowMs = clock.monotonicMs();
    const earnedBytes = (rate() * (nowMs - this.#filledMs)) / 1_000;
    this.#balanceBytes = Math.min(this.#balanceBytes + earnedBytes, rate() * sampleSeconds);
    this.#filledMs = nowMs;
  }
}
