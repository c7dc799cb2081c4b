/**
 * The machine's clock and timers, taken once, when this module is loaded. The fake timers of Jest,
 * vitest and node:test replace the global functions and those of `node:timers`, and a broker in the
 * same process would stand still if it looked them up at each call.
 */
import { performance } from "node:perf_hooks";
import * as timers from "node:timers";
import { fallbackImmediate, fallbackTimeout, isFake, type Timeout } from "./fallback-timers.ts";

export const setTimeout: typeof fallbackTimeout = isFake(timers.setTimeout)
  ? fallbackTimeout
  : timers.setTimeout;
export const setImmediate: typeof fallbackImmediate = isFake(timers.setImmediate)
  ? fallbackImmediate
  : timers.setImmediate;
export const clearTimeout: (timeout: Timeout | undefined) => void = isFake(timers.clearTimeout)
  ? (timeout) => timeout?.close()
  : (timers.clearTimeout as never);

/** For parsing and formatting only: it is a fake if a test installed one before the import. */
export const RealDate: DateConstructor = Date;

/** Milliseconds since 1970. If `Date` is already fake, a new context provides the real one. */
export const realNowMs: () => number = /^function now\(\) \{\s+\[native code\]/.test(
  String(Date.now),
)
  ? Date.now
  : process.getBuiltinModule("node:vm").runInNewContext("Date.now");

/** Milliseconds since 1970 by the global `Date`, which a test may have set. */
export function globalNowMs(): number {
  return Date.now();
}

/** Milliseconds that never go back. */
export const realMonotonicMs: () => number = performance.now.bind(performance);

/** A wall time as a `Date`, to print it or for a library. It does not read the clock. */
export function dateAt(ms: number): Date {
  return new RealDate(ms);
}
