import { isCopy, type ForwardedCopy, type Delivery } from "../delivery/delivery.ts";
import { RunningAttempt, type PlainProcess, type Verdict } from "../delivery/outcome.ts";
import type { Work } from "../delivery/running-batch.ts";
import { throwIfFailure } from "../hold-and-reject.ts";
import type { ForwardingWriter } from "./forwarding-writer.ts";

/** Calls the handler once. An exception or a rejection is a failed attempt. */
export type Call = (work: Work) => unknown;

/** The outcome of a failed attempt: retry in place, forward or stop. */
export type FailureOutcome = Verdict | ForwardedCopy;

/**
 * Decides how failures are handled. It sends nothing itself: the caller writes a returned copy, in
 * a transaction if the listener uses them.
 */
export interface FailurePolicy {
  failed(delivery: Delivery, thrown: unknown): FailureOutcome | Promise<FailureOutcome>;
  /** Returns the delay after a failed attempt. Absent if failed records do not wait in place. */
  readonly backoffAfter?: ((attempt: number) => number) | undefined;
  /** Whether `record.failure` stays the error that the record arrived with. */
  readonly keepsFailure?: boolean;
}

/** Processes a delivery: makes one attempt, and applies the failure policy if it fails. */
export function createRecordProcessor(
  call: Call,
  policy: FailurePolicy,
  forwarder: ForwardingWriter,
): PlainProcess {
  const handleFailure = async (delivery: Delivery, thrown: unknown): Promise<Verdict> => {
    // An abandoned record is redelivered, here or to another member. Forwarding would duplicate it.
    // Mark: a handler fails after its partition was lost
    if (delivery.isAbandoned) return "stop";

    return forwarder.verdictOn(delivery, await policy.failed(delivery, thrown));
  };

  return (delivery) => {
    if (isCopy(delivery.failureOutcome)) return forwarder.write(delivery, delivery.failureOutcome);

    delivery.beginAttempt();
    try {
      const result = call(delivery);
      if (!isPromise(result)) return handleResult(result);
      return new RunningAttempt(result, handleResult, (error) => handleFailure(delivery, error));
    } catch (error) {
      return handleFailure(delivery, error);
    }
  };
}

function handleResult(result: unknown): "done" {
  throwIfFailure(result);
  return "done";
}

export function isPromise(value: unknown): value is PromiseLike<unknown> {
  return typeof (value as Partial<PromiseLike<unknown>> | null | undefined)?.then === "function";
}
