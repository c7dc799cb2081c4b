import type { ConsumerSettings } from "@naru/client/parts";
import type { Clock } from "@naru/runtime";

type Limits = Pick<
  ConsumerSettings,
  "sessionTimeoutMs" | "heartbeatIntervalMs" | "maxPollIntervalMs"
>;

/** The fraction of `rebalanceTimeout` for handlers. The rest is for the commit and the rejoin. */
const HANDLER_SHARE = 0.9;
/** Grace period before a heartbeat counts as overdue. */
const HEARTBEAT_SLACK_MS = 1_000;
const POLL_MS = 5;

/**
 * Tracks how long a member is guaranteed to own its partitions. The session and rebalance timeouts
 * count from the send time of a successful heartbeat, so they expire before the coordinator's.
 */
export class Lease {
  readonly #clock: Clock;
  readonly #limits: Limits;
  #knownMs: number;
  #stableMs: number;
  #expectsHeartbeat = false;

  constructor(clock: Clock, limits: Limits) {
    this.#clock = clock;
    this.#limits = limits;
    this.#knownMs = clock.monotonicMs();
    this.#stableMs = this.#knownMs;
  }

  /** Records that the coordinator knew the member at this time. `isStable` means no rebalance. */
  renew(atMs: number, { isStable }: { isStable: boolean }): void {
    this.#expectsHeartbeat = true;
    this.#knownMs = Math.max(this.#knownMs, atMs);
    if (isStable) this.#stableMs = Math.max(this.#stableMs, atMs);
  }

  /** Records that the member is joining, during which it sends no heartbeats. */
  joining(): void {
    this.#expectsHeartbeat = false;
  }

  /**
   * Waits once for an overdue heartbeat. A heartbeat takes several event-loop iterations, and
   * handlers that block the loop could otherwise stretch it beyond the session timeout.
   */
  async awaitOverdueHeartbeat(): Promise<void> {
    const limitMs = this.#limits.heartbeatIntervalMs + HEARTBEAT_SLACK_MS;
    const beganMs = this.#clock.monotonicMs();
    while (this.#expectsHeartbeat && this.#knownMs < beganMs - limitMs) {
      await this.#clock.after(POLL_MS);
      if (this.#clock.monotonicMs() > beganMs + limitMs) this.#expectsHeartbeat = false;
    }
  }

  /** Returns whether the session may have expired, so that others may own the partitions. */
  hasLapsed(nowMs: number = this.#clock.monotonicMs()): boolean {
    return nowMs >= this.#knownMs + this.#limits.sessionTimeoutMs;
  }

  /** How much longer the current rebalance can wait for a handler. */
  get rebalanceLeftMs(): number {
    return (
      this.#stableMs + this.#limits.maxPollIntervalMs * HANDLER_SHARE - this.#clock.monotonicMs()
    );
  }
}
