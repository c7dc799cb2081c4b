/** How often, and how soon, a failed call or handler is tried again. */
export interface RetryOptions {
  /** Attempts after the first one. Default: 5; without end for an idempotent producer. */
  retries?: number;
  /** Milliseconds before the first retry. Default: 300. */
  initialRetryTime?: number;
  /** Each wait is so many times the one before. Default: 2. */
  multiplier?: number;
  /** The longest wait, in milliseconds. Default: 30,000. */
  maxRetryTime?: number;
  /** The share by which a wait varies at random. Default: 0.2. */
  factor?: number;
  /** Asked when a consumer has used up its retries. With false it does not start anew. */
  restartOnFailure?: (error: Error) => Promise<boolean>;
}
