/** A timer that has not fired yet. */
export interface Timer {
  /** Cancels the timer. Does nothing if it has already fired. */
  cancel(): void;
}

/** Provides wall-clock time for timestamps, and monotonic time for timeouts and delays. */
export interface Clock {
  /** Returns whole milliseconds since the epoch, for timestamps and retention. May jump. */
  nowMs(): number;
  /** Returns fractional milliseconds for timeouts and latencies. Never decreases. */
  monotonicMs(): number;
  /**
   * Calls `callback` once, after at least `delayMs`. Supports delays beyond Node's limit of 2^31-1
   * ms. A pending timer does not keep the process alive.
   */
  schedule(delayMs: number, callback: () => void): Timer;
  /**
   * Resolves after `delayMs`, or rejects with the signal's reason if it aborts first. Keeps the
   * process alive, because a caller is awaiting it.
   */
  after(delayMs: number, signal?: AbortSignal): Promise<void>;
  /**
   * Keeps the process alive until the returned timer is cancelled. Use it while waiting for work
   * that is driven by `schedule`, whose timers do not.
   */
  keepAlive(): Timer;
  /**
   * Calls `callback` after all ready events of this event-loop iteration have been handled, so that
   * requests from many connections can be batched. Callbacks run in order.
   *
   * A callback that is added by another runs after those already queued, in the same iteration.
   * Appends are therefore written, acknowledged and sent in one iteration. An endless chain of
   * callbacks continues in the next iteration.
   */
  atEndOfTurn(callback: () => void): void;
  /**
   * Like `atEndOfTurn`, but for the next event-loop iteration, so that ready timers and I/O run
   * first. Use it to split up long work, where `schedule` would add a millisecond per step.
   */
  atEndOfNextTurn(callback: () => void): void;
}
