import { nextTick } from "node:process";
import { setImmediate } from "./real-time.ts";

/** Resolves in the next event-loop iteration, after the microtask queue has drained. */
export function nextEventLoopIteration(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}

/** Resolves after the microtask queue drains, without yielding to I/O. Call it from a microtask. */
export function microtasksDrained(): Promise<void> {
  return new Promise((resolve) => nextTick(resolve));
}
