import { isError } from "@naru/runtime";
import { checkDelay } from "./delay.ts";

// Global symbols identify these errors even if a process loads two copies of this package.
const HOLD = Symbol.for("naru.listener.Hold");
const HOLD_DELAY = Symbol.for("naru.listener.Hold.delayMs");
const REJECT = Symbol.for("naru.listener.Reject");
const SERDE_UNAVAILABLE = Symbol.for("naru.listener.SerdeUnavailable");

/** Holds have no limit of attempts, so a shorter delay could become a busy loop. */
const HOLD_DELAY_MS_MIN = 100;

/** The options of a `Hold`. */
export interface HoldOptions {
  /** Delay in ms before the next call. Less than 100 counts as 100. The wait uses no attempt. */
  readonly delayMs?: number | undefined;
  /** The error that caused the delay. */
  readonly cause?: unknown;
}

/**
 * Throw from a handler when a record cannot be processed yet. With `delayMs`, the record waits for
 * that long and uses no attempt: `throw new Hold("rate limit", { delayMs: 1_000 })`. Without it,
 * the `Hold` is a failed attempt that logs no warning.
 *
 * Held records can stall their partition with any ordering. If a record may never be ready, throw a
 * `Reject` after a deadline.
 */
export class Hold extends Error {
  readonly [HOLD] = true;
  override readonly name = "Hold";

  /** Throws a RangeError if `delayMs` is negative or not a finite number. */
  constructor(message?: string, options?: HoldOptions) {
    super(message, options);
    const delayMs = options?.delayMs ?? undefined;
    if (delayMs === undefined) return;

    checkDelay(delayMs, "The delayMs of a Hold");
    // A symbol, because a subclass may have a `delayMs` with a meaning of its own.
    Object.defineProperty(this, HOLD_DELAY, { value: Math.max(HOLD_DELAY_MS_MIN, delayMs) });
  }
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

/** Returns the delay that a `Hold` has requested, from a handler or from a serde. */
export function holdDelayOf(error: unknown): number | undefined {
  const hold = isSerdeUnavailable(error) ? (error as Error).cause : error;
  return isHold(hold) ? (hold as { [HOLD_DELAY]?: number })[HOLD_DELAY] : undefined;
}

export function isReject(error: unknown): boolean {
  return hasBrand(error, REJECT);
}

/** Makes a `Hold` or a `Reject` that a handler has returned count as thrown. */
export function throwIfFailure(result: unknown): void {
  if (result !== undefined && (isHold(result) || isReject(result))) throw result as Error;
}

function hasBrand(error: unknown, brand: symbol): boolean {
  try {
    return isError(error) && brand in error;
  } catch {
    // A proxy can throw here.
    return false;
  }
}
