/** A timer that has not fired yet. */
export interface Timer {
  /** Does nothing once the timer has fired. */
  cancel(): void;
}

/** Time: wall time for timestamps, monotonic time for timeouts and delays. */
export interface Clock {
  /** Milliseconds since 1970, whole: record timestamps and retention. May jump. */
  nowMs(): number;
  /** Milliseconds since some start, with a fraction: time-outs and latencies. Never goes back. */
  monotonicMs(): number;
  /**
   * Calls `callback` once, not before `delayMs` have passed. Delays of any length are kept (Node's
   * own timers end at 2^31-1 ms). A pending timer does not keep the process alive.
   */
  schedule(delayMs: number, callback: () => void): Timer;
  /**
   * Resolves after `delayMs`; rejects with the signal's reason when it aborts first. It keeps the
   * process alive, because somebody waits for it.
   */
  after(delayMs: number, signal?: AbortSignal): Promise<void>;
  /**
   * Keeps the process alive until the result is cancelled: for somebody who waits for what timers
   * will bring, which do not.
   */
  keepAlive(): Timer;
  /**
   * Calls `callback` once all that is ready in this turn of the event loop has been handled: so the
   * requests of many connections in one turn are handled together. Callbacks run in order; one that
   * is added by a running callback runs after those that wait already, at the end of this same turn
   * (so appends are written, then acknowledged, then sent), unless this goes on without end.
   */
  atEndOfTurn(callback: () => void): void;
  /**
   * The same for the next turn, which begins at once: timers, sockets and files that are ready come
   * in between. For long work in pieces, where `schedule` would wait a millisecond each time.
   * Optional: callers fall back to `schedule(0, callback)`.
   */
  atEndOfNextTurn?(callback: () => void): void;
}
