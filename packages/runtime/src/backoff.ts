/** Returns the delay before a retry, without jitter. The first retry has index 0. */
export function exponentialBackoffMs(
  retryIndex: number,
  { initialMs, maxMs, multiplier = 2 }: { initialMs: number; maxMs: number; multiplier?: number },
): number {
  // After 1,024 retries the factor is Infinity, and 0 * Infinity is NaN.
  return initialMs === 0 ? 0 : Math.min(maxMs, initialMs * multiplier ** retryIndex);
}
