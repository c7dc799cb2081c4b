import { isError } from "./is-error.ts";

/**
 * Throws when an invariant is broken, which is a bug in Naru. Never use it for input from a peer.
 */
export function assert(condition: boolean, message: string): asserts condition {
  if (!condition) throw new AssertionError(message);
}

/** A broken invariant. It indicates a bug in Naru, never invalid input from a peer or user. */
export class AssertionError extends Error {
  override readonly name = "AssertionError";
  readonly code = "ASSERTION_FAILED";
}

/** Returns whether an error is an `AssertionError`, from any copy of this package. */
export function isAssertionError(error: unknown): error is AssertionError {
  return isError(error) && "code" in error && error.code === "ASSERTION_FAILED";
}
