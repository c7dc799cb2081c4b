/**
 * The machine's clock and timers, taken once, when this module is loaded. The fake timers of Jest,
 * vitest and node:test replace the global functions and those of `node:timers`, and a broker in the
 * same process would stand still if it looked them up at each call.
 */
import { performance } from "node:perf_hooks";
import * as timers from "node:timers";

export const { clearTimeout, setImmediate, setTimeout } = timers;

/** A `Date` of the real time. */
export const RealDate: DateConstructor = Date;

/** Milliseconds since 1970. */
export const realNowMs: () => number = Date.now;

/** Milliseconds that never go back. */
export const realMonotonicMs: () => number = performance.now.bind(performance);

/** A wall time as a `Date`, to print it or for a library. It does not read the clock. */
export function dateAt(ms: number): Date {
  return new RealDate(ms);
}
