import { describeThrown, hasStack } from "./is-error.ts";
import { shortenMessages } from "./shorten.ts";

/** The log line before the trace has more of each message. */
const MESSAGE_LENGTH_MAX = 200;
/** Later traces are not logged. */
const TRACE_COUNT_MAX = 1_000;
/** The frames further out depend on how the handler was scheduled. */
const APPLICATION_FRAME_COUNT = 3;

/** Remembers the stack traces of an application's errors, so that each is logged once. */
export class StackTraces {
  readonly #origins = new Set<string>();

  /** Returns the lines to append to a log message, or "" if this trace was returned before. */
  once(thrown: unknown): string {
    if (!hasStack(thrown) || this.#origins.size >= TRACE_COUNT_MAX) return "";

    const { name, stack } = describeThrown(thrown);
    const origin = [name, ...stack.split("\nCaused by: ").map(originOf)].join();
    if (this.#origins.has(origin)) return "";

    this.#origins.add(origin);
    return `\nStack trace (logged once): ${shortenMessages(stack, MESSAGE_LENGTH_MAX)}`;
  }
}

/** Returns the frames that identify an error. A library throws all its errors from a few places. */
function originOf(stack: string): string {
  const frames = stack.split("\n").filter((line) => /^ {4}at (?!(.*\()?(async )?node:)/.test(line));
  const application = frames.filter((frame) => !frame.includes("node_modules"));
  return [frames[0], ...application.slice(0, APPLICATION_FRAME_COUNT)].join();
}
