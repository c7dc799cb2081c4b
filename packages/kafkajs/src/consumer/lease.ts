import type { ConsumerSettings } from "@naru/client/parts";
import type { Clock } from "@naru/runtime";

type Limits = Pick<
  ConsumerSettings,
  "sessionTimeoutMs" | "heartbeatIntervalMs" | "maxPollIntervalMs"
>;

/** The share of `rebalanceTimeout` that handlers get. The rest is for the commit and the join. */
const HANDLER_SHARE = 0.9;
/** How long after its time a heartbeat counts as overdue. */
const HEARTBEAT_SLACK_MS = 1_000;
const LOOK_MS = 5;

/**
 * How long a member can be sure of its partitions. Both limits count from the moment at which an
 * answered heartbeat was sent, so they end before those of the coordinator.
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

  /** The coordinator knew the member at this time. `isStable`: no rebalance had begun. */
  renew(atMs: number, { isStable }: { isStable: boolean }): void {
    this.#expectsHeartbeat = true;
    this.#knownMs = Math.max(this.#knownMs, atMs);
    if (isStable) this.#stableMs = Math.max(this.#stableMs, atMs);
  }

  /** The member joins, and sends no heartbeats meanwhile. */
  joining(): void {
    this.#expectsHeartbeat = false;
  }

  /**
   * Waits for a heartbeat that is overdue, once. One takes several turns of the event loop, and
   * handlers that block the loop would spread those over more than a session.
   */
  async awaitOverdueHeartbeat(): Promise<void> {
    const limitMs = this.#limits.heartbeatIntervalMs + HEARTBEAT_SLACK_MS;
    const beganMs = this.#clock.monotonicMs();
    while (this.#expectsHeartbeat && this.#knownMs < beganMs - limitMs) {
      await this.#clock.after(LOOK_MS);
      if (this.#clock.monotonicMs() > beganMs + limitMs) this.#expectsHeartbeat = false;
    }
  }

  /** Whether the session may be over, and the partitions with other members. */
  hasLapsed(nowMs: number = this.#clock.monotonicMs()): boolean {
    return nowMs >= this.#knownMs + this.#limits.sessionTimeoutMs;
  }

  /** How long the rebalance under way can still wait for a handler. */
  get rebalanceLeftMs(): number {
    return (
      this.#stableMs + this.#limits.maxPollIntervalMs * HANDLER_SHARE - this.#clock.monotonicMs()
    );
  }
}
