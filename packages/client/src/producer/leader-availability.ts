/**
 * Tracks leaders that accept no batches although batches are ready, because they are unreachable or
 * unresponsive (KIP-794). Times are from the monotonic clock.
 */
export class LeaderAvailability {
  readonly #timeoutMs: number;
  readonly #leaders = new Map<number, { readyMs: number; tookMs: number }>();

  /** `timeoutMs` is `partitioner.availability.timeout.ms`. 0 disables the check. */
  constructor(timeoutMs: number) {
    this.#timeoutMs = timeoutMs;
  }

  /** Records that batches are ready for a leader, and whether it can accept a request now. */
  seen(leaderId: number, nowMs: number, isTaking: boolean): void {
    if (this.#timeoutMs === 0) return;
    const leader = this.#leaders.get(leaderId) ?? { readyMs: nowMs, tookMs: nowMs };
    this.#leaders.set(leaderId, leader);
    leader.readyMs = nowMs;
    if (isTaking) leader.tookMs = nowMs;
  }

  isStalled(leaderId: number): boolean {
    const leader = this.#leaders.get(leaderId);
    return leader !== undefined && leader.readyMs - leader.tookMs > this.#timeoutMs;
  }
}
