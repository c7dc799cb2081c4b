/**
 * A stream of random numbers. Each component forks its own, so that its draws do not affect others.
 */
export interface Random {
  /** Returns a number in the range 0 <= x < 1. */
  next(): number;
  /** Returns an integer in the range 0 <= x < `limit`. `limit` must be at most 2^32. */
  integer(limit: number): number;
  /** Fills and returns `target`. Cryptographically secure in the Node runtime. */
  bytes(target: Uint8Array): Uint8Array;
  /** Returns a stream that depends only on this stream's seed and on `name`. */
  fork(name: string): Random;
}
