/** The retry count and backoff for failed calls and handlers. */
export interface RetryOptions {
  /** Maximum number of retries. Default: 5, or unlimited for an idempotent producer. */
  retries?: number;
  /** Milliseconds before the first retry. Default: 300. */
  initialRetryTime?: number;
  /** The factor by which the backoff grows after each retry. Default: 2. */
  multiplier?: number;
  /** Maximum backoff, in milliseconds. Default: 30,000. */
  maxRetryTime?: number;
  /** Random jitter, as a fraction of the backoff. Default: 0.2. */
  factor?: number;
  /** Called when a consumer has exhausted its retries. Return false to prevent the restart. */
  restartOnFailure?: (error: Error) => Promise<boolean>;
}
