// The results of an attempt, which determine what the scheduler does with its delivery.
import type { Delivery } from "./delivery.ts";
import type { RunningBatch } from "./running-batch.ts";

/** The result of an attempt. */
export type Verdict =
  /** Processed. The committed offset may pass the delivery. */
  | "done"
  /** Pauses the partition. The delivery is retried when the partition is resumed. */
  | "stop"
  /** Another record may have failed the call. This one has no backoff, and may join a new batch. */
  | "redeliver"
  | Retry;

/** Calls `process` again later. */
export interface Retry {
  /** In monotonic milliseconds. */
  readonly retryAtMs: number;
  /** Whether a `Hold` has requested the time. Otherwise it is a backoff. */
  readonly isRequested?: boolean;
}

/** A partly processed batch. `verdict` applies to the first of the remaining deliveries. */
export interface PartlyDone {
  readonly remaining: readonly Delivery[];
  readonly verdict: Exclude<Verdict, "done">;
}

/**
 * The verdicts on the members of a batch. A member without one is delivered again. The
 * verdict is pending while a member is forwarded, so that other keys do not wait for the write.
 */
export type KeyBatchOutcome = Map<Delivery, Verdict | Promise<Verdict>>;

export type Outcome = Verdict | PartlyDone | KeyBatchOutcome;

/** An attempt whose handler returned a promise. Awaiting that directly saves one per record. */
export class RunningAttempt {
  /** The delivery is done when this resolves. */
  readonly result: PromiseLike<unknown>;
  /** Throws if the value is a failure. `onRejected` then applies. */
  readonly onResolved: (value: unknown) => "done";
  readonly onRejected: (error: unknown) => Promise<Verdict>;

  constructor(
    result: PromiseLike<unknown>,
    onResolved: RunningAttempt["onResolved"],
    onRejected: RunningAttempt["onRejected"],
  ) {
    this.result = result;
    this.onResolved = onResolved;
    this.onRejected = onRejected;
  }
}

export type ProcessResult = Outcome | Promise<Outcome> | RunningAttempt;

export function outcomeOf(attempt: ProcessResult): Outcome | Promise<Outcome> {
  if (!(attempt instanceof RunningAttempt)) return attempt;
  return Promise.resolve(attempt.result).then(attempt.onResolved).catch(attempt.onRejected);
}

/** Processes a delivery without transactions, which needs no partition. */
export type PlainProcess = (delivery: Delivery) => ProcessResult;

/** Processes a batch that has a member for each record. */
export type ProcessBatch = (batch: RunningBatch) => Promise<Verdict | KeyBatchOutcome>;
