import { describeThrown, framesOf } from "./is-error.ts";
import { shortenMessages } from "./shorten.ts";

/** The log line before the trace has more of each message. */
const MESSAGE_LENGTH_MAX = 200;
/** Later traces are not logged. */
const TRACE_COUNT_MAX = 1_000;
/** The frames further out depend on how the handler was scheduled. */
const APPLICATION_FRAME_COUNT = 3;
/** Omits the frames of Node.js, and those without a file, such as "Promise.all (index 7)". */
const FILE_FRAME = /^ {4}at (?!(.*\()?(async )?node:).*:\d+\)?$/;

/** Remembers the stack traces of an application's errors, so that each is logged once. */
export class StackTraces {
  readonly #origins = new Set<string>();
  /** The frames of the last error. The next one usually has the same, and needs no parsing. */
  #lastFrames = "";

  /** Returns the lines to append to a log message, or "" if this trace was returned before. */
  once(thrown: unknown): string {
    const frames = framesOf(thrown).join("\nCaused by: ");
    if (frames === "" || frames === this.#lastFrames) return "";
    this.#lastFrames = frames;

    const origin = frames.split("\nCaused by: ").map(originOf).join();
    if (this.#origins.has(origin) || this.#origins.size >= TRACE_COUNT_MAX) return "";
    this.#origins.add(origin);

    const { stack } = describeThrown(thrown);
    return `\nStack trace (logged once): ${shortenMessages(stack, MESSAGE_LENGTH_MAX)}`;
  }
}

/** Returns the frames that identify an error. A library throws all its errors from a few places. */
function originOf(stack: string): string {
  const frames = stack.split("\n").filter((line) => FILE_FRAME.test(line));
  const application = frames.filter((frame) => !frame.includes("node_modules"));
  return [frames[0], ...application.slice(0, APPLICATION_FRAME_COUNT)].join();
}
