import type { Clock } from "@naru/runtime";
import type { ConsumerSettings } from "../consumer-settings.ts";

type Limits = Pick<
  ConsumerSettings,
  "sessionTimeoutMs" | "heartbeatIntervalMs" | "maxPollIntervalMs"
>;

interface Renewal {
  /** Whether no rebalance was in progress. */
  readonly isStable: boolean;
  /** The earliest time from which the coordinator may count the session, if that is earlier. */
  readonly sessionFromMs?: number;
}

/** The fraction of the rebalance timeout for handlers. The rest is for the commit and rejoin. */
const HANDLER_SHARE = 0.9;
/** Grace period before a heartbeat counts as overdue. */
const HEARTBEAT_SLACK_MS = 1_000;
const POLL_MS = 5;

/**
 * Tracks how long a member is guaranteed to own its partitions. The session and rebalance timeouts
 * count from the send time of a successful heartbeat, so they expire before the coordinator's.
 */
export class Lease {
  /** Whether records wait while the partitions may have other owners. */
  isEnforced = false;
  /** Whether a join is in progress, which keeps the session alive without heartbeats. */
  isJoining = false;
  /** With the consumer protocol, the member replaces these with the broker's values. */
  limits: Limits;
  readonly #clock: Clock;
  readonly #watchers: (() => void)[] = [];
  #renewedAtMs: number;
  #sessionFromMs: number;
  #stableAtMs: number;
  #expectsHeartbeat = false;
  /** Whether records were blocked since the last renewal. */
  #hasBlockedRecords = false;

  constructor(clock: Clock, limits: Limits) {
    this.#clock = clock;
    this.limits = limits;
    this.#renewedAtMs = clock.monotonicMs();
    this.#sessionFromMs = this.#renewedAtMs;
    this.#stableAtMs = this.#renewedAtMs;
  }

  /** Calls `watcher` after a renewal that blocked records are waiting for. */
  watch(watcher: () => void): void {
    this.#watchers.push(watcher);
  }

  /** Records that the coordinator knew the member at this time. */
  renew(atMs: number, { isStable, sessionFromMs = atMs }: Renewal): void {
    this.isJoining = false;
    this.#expectsHeartbeat = true;
    this.#renewedAtMs = Math.max(this.#renewedAtMs, atMs);
    this.#sessionFromMs = Math.max(this.#sessionFromMs, sessionFromMs);
    if (isStable) this.#stableAtMs = Math.max(this.#stableAtMs, atMs);

    if (!this.#hasBlockedRecords) return;
    this.#hasBlockedRecords = false;
    for (const watcher of this.#watchers) watcher();
  }

  /** Records that the member is joining, during which it may send no heartbeats. */
  joining(): void {
    this.isJoining = true;
    this.#expectsHeartbeat = false;
  }

  /**
   * Waits once for an overdue heartbeat. A heartbeat takes several event-loop iterations, and
   * handlers that block the loop could otherwise stretch it beyond the session timeout.
   */
  async awaitOverdueHeartbeat(): Promise<void> {
    const limitMs = this.limits.heartbeatIntervalMs + HEARTBEAT_SLACK_MS;
    const beganMs = this.#clock.monotonicMs();
    while (this.#expectsHeartbeat && this.#renewedAtMs < beganMs - limitMs) {
      await this.#clock.after(POLL_MS);
      if (this.#clock.monotonicMs() > beganMs + limitMs) this.#expectsHeartbeat = false;
    }
  }

  /** Returns whether the session may have expired. */
  hasLapsed(nowMs: number = this.#clock.monotonicMs()): boolean {
    return nowMs >= this.#renewedAtMs + this.limits.sessionTimeoutMs;
  }

  /**
   * Returns whether records must wait for a renewal, because the session may have expired or a
   * rebalance may have completed without this member.
   */
  blocksRecords(nowMs?: number): boolean {
    if (!this.isEnforced) return false;
    if ((nowMs ?? this.#clock.monotonicMs()) < this.endMs) return false;

    this.#hasBlockedRecords = true;
    return true;
  }

  /** The monotonic time from which records are blocked, unless the lease is renewed. */
  get endMs(): number {
    const { sessionTimeoutMs, maxPollIntervalMs, heartbeatIntervalMs } = this.limits;
    // A rebalance timeout near the heartbeat interval would block a healthy member.
    const rebalanceTimeoutMs = Math.max(maxPollIntervalMs, 2 * heartbeatIntervalMs);
    return Math.min(this.#sessionFromMs + sessionTimeoutMs, this.#stableAtMs + rebalanceTimeoutMs);
  }

  /** How much longer the current rebalance can wait for a handler. */
  get rebalanceLeftMs(): number {
    return (
      this.#stableAtMs + this.limits.maxPollIntervalMs * HANDLER_SHARE - this.#clock.monotonicMs()
    );
  }
}
