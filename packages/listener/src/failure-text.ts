// How the log describes a value that a handler has thrown.
import { TimeoutError } from "@naru/protocol";
import { isHold, isReject } from "./hold-and-reject.ts";

const handlerTimeouts = new WeakSet<object>();

/** Creates the error of `handlerTimeoutMs`, which the log distinguishes from a handler's own. */
export function handlerTimeoutError(timeoutMs: number): Error {
  const error = new TimeoutError(`the handler timed out after ${timeoutMs} ms (handlerTimeoutMs).`);
  handlerTimeouts.add(error);
  return error;
}

/** Returns whether an error may be a bug in the application, which a stack trace would locate. */
export function isUnexpected(thrown: unknown): boolean {
  return !isHold(thrown) && !isReject(thrown) && !handlerTimeouts.has(thrown as object);
}
