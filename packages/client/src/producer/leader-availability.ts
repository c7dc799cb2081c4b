/**
 * Tracks leaders that accept no batches although batches are ready, because they are unreachable or
 * unresponsive (KIP-794). Times are from the monotonic clock.
 */
export class LeaderAvailability {
  readonly #timeoutMs: number;
  readonly #leaders = new Map<number, { readyMs: number; acceptedMs: number }>();

  /** `timeoutMs` is `partitioner.availability.timeout.ms`. 0 disables the check. */
  constructor(timeoutMs: number) {
    this.#timeoutMs = timeoutMs;
  }

  /** Records that batches are ready for a leader, and whether it can accept a request now. */
  recordReady(leaderId: number, nowMs: number, isAccepting: boolean): void {
    if (this.#timeoutMs === 0) return;
    const leader = this.#leaders.get(leaderId) ?? { readyMs: nowMs, acceptedMs: nowMs };
    this.#leaders.set(leaderId, leader);
    leader.readyMs = nowMs;
    if (isAccepting) leader.acceptedMs = nowMs;
  }

  isStalled(leaderId: number): boolean {
    const leader = this.#leaders.get(leaderId);
    return leader !== undefined && leader.readyMs - leader.acceptedMs > this.#timeoutMs;
  }
}
