import { nextTick } from "node:process";
import { setImmediate } from "./real-time.ts";

/** Resolves when every promise reaction that can run now has run, and those that these bring. */
export function microtasksDone(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}

/** The same without a turn of the event loop, when it is called from a promise reaction. */
export function microtasksDrained(): Promise<void> {
  return new Promise((resolve) => nextTick(resolve));
}
