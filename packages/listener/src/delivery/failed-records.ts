import { isHold, isSerdeUnavailable } from "../hold-and-reject.ts";
import { splitByRecord, type Delivery } from "./delivery.ts";
import { failureOf } from "./failure.ts";
import { inheritTimeout } from "./handler-timeout.ts";
import type { Outcome, Verdict } from "./work-queue.ts";

/** A record whose attempt failed, as a single-record delivery. */
export interface FailedRecord {
  readonly delivery: Delivery;
  readonly thrown: unknown;
}

/**
 * Calls the handler once for all records of a delivery. Resolves to the records that failed. A
 * rejection fails all of them.
 */
export type RecordsCall = (delivery: Delivery) => Promise<readonly FailedRecord[]>;

/** Invokes `call` and returns the failed records. A rejection is converted to failures. */
export async function callAndCollectFailures(
  call: RecordsCall,
  delivery: Delivery,
): Promise<readonly FailedRecord[]> {
  try {
    return await call(delivery);
  } catch (thrown) {
    return failAllRecords(delivery, thrown);
  }
}

/**
 * Fails every record of a delivery. A batch error does not identify the bad record, so it is made
 * retriable, and retrying the records individually isolates the bad one.
 */
export function failAllRecords(delivery: Delivery, thrown: unknown): readonly FailedRecord[] {
  const singles = splitByRecord(delivery);
  const isBatchError = singles.length > 1 && !isHold(thrown) && !isSerdeUnavailable(thrown);
  const reason = isBatchError ? asRetriable(thrown) : thrown;
  return singles.map((single) => ({ delivery: single, thrown: reason }));
}

/** Copies an error into a plain Error, so that it no longer counts as non-retriable. */
function asRetriable(thrown: unknown): Error {
  const { name, message, stack } = failureOf(thrown);
  const copy = Object.assign(new Error(message, { cause: thrown }), { name, stack });
  inheritTimeout(copy, thrown);
  return copy;
}

/** Returns the outcome of a delivery from the verdicts on its failed records. */
export function combinedOutcome(
  delivery: Delivery,
  failed: readonly { readonly delivery: Delivery; readonly verdict: Verdict }[],
): Outcome {
  const remaining = failed.flatMap(({ delivery: single, verdict }) => {
    return verdict === "done" ? [] : [{ single, verdict }];
  });

  const [first] = remaining;
  if (first === undefined) return "done";
  if (first.single === delivery) return first.verdict;
  return { remaining: remaining.map(({ single }) => single), verdict: first.verdict };
}
