import type { Clock, Runtime } from "@naru/runtime";

const HOUR_MS = 3_600_000;

/** Returns a runtime in which timers of an hour or more fire after `delayMs`. */
export function withShortenedTimers(runtime: Runtime, delayMs: number): Runtime {
  const { clock } = runtime;
  const shortened: Clock = {
    nowMs: () => clock.nowMs(),
    monotonicMs: () => clock.monotonicMs(),
    schedule: (ms, callback) => clock.schedule(ms >= HOUR_MS ? delayMs : ms, callback),
    after: (ms, signal) => clock.after(ms, signal),
    keepAlive: () => clock.keepAlive(),
    atEndOfTurn: (callback) => clock.atEndOfTurn(callback),
    atEndOfNextTurn: (callback) => clock.atEndOfNextTurn(callback),
  };
  return { ...runtime, clock: shortened };
}
