/**
 * The real clock and timers, captured when this module loads. The fake timers of Jest, vitest and
 * node:test replace the globals and the exports of `node:timers`. A broker in the same process
 * would freeze if it looked them up on each call.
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

/**
 * Only for parsing and formatting, because it is a fake if a test installed one before the import.
 */
export const RealDate: DateConstructor = Date;

/** Milliseconds since the epoch. If `Date` is already fake, a new context provides the real one. */
export const realNowMs: () => number = /^function now\(\) \{\s+\[native code\]/.test(
  String(Date.now),
)
  ? Date.now
  : process.getBuiltinModule("node:vm").runInNewContext("Date.now");

/** Returns the time from the global `Date`, which a test may have faked. */
export function globalNowMs(): number {
  return Date.now();
}

const performancePrototype = Object.getPrototypeOf(performance) as Partial<
  typeof performance
> | null;

/** Monotonic time in milliseconds. Sinon shadows `now`, so it is taken from the prototype. */
export const realMonotonicMs: () => number =
  performancePrototype?.now?.bind(performance) ?? performance.now.bind(performance);

/** Converts a timestamp to a `Date`, without reading the clock. */
export function dateAt(ms: number): Date {
  return new RealDate(ms);
}
