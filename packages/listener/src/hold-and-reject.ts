import { isError } from "@naru/runtime";

// Global symbols identify these errors even if a process loads two copies of this package.
const HOLD = Symbol.for("naru.listener.Hold");
const REJECT = Symbol.for("naru.listener.Reject");
const SERDE_UNAVAILABLE = Symbol.for("naru.listener.SerdeUnavailable");

/**
 * Throw from a handler when a record cannot be processed yet. It counts as a failed attempt but is
 * not logged as an error: `throw new Hold("not paid yet")`.
 */
export class Hold extends Error {
  readonly [HOLD] = true;
  override readonly name = "Hold";
}

/**
 * Throw from a handler when retrying cannot help, as for a poison pill. The record is dead-lettered
 * immediately: `throw new Reject("no such order")`.
 */
export class Reject extends Error {
  readonly [REJECT] = true;
  override readonly name = "Reject";
}

/** A temporary serde failure, which is retried regardless of `include` and `exclude`. */
export class SerdeUnavailableError extends Error {
  readonly [SERDE_UNAVAILABLE] = true;
  override readonly name = "SerdeUnavailableError";
}

export function isSerdeUnavailable(error: unknown): boolean {
  return hasBrand(error, SERDE_UNAVAILABLE);
}

export function isHold(error: unknown): boolean {
  return hasBrand(error, HOLD);
}

export function isReject(error: unknown): boolean {
  return hasBrand(error, REJECT);
}

function hasBrand(error: unknown, brand: symbol): boolean {
  try {
    return isError(error) && brand in error;
  } catch {
    // A proxy can throw here.
    return false;
  }
}
