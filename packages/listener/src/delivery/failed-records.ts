import { isHold, isSerdeUnavailable } from "../hold-and-reject.ts";
import { singlesOf, type Delivery } from "./delivery.ts";
import { failureOf } from "./failure.ts";
import type { Outcome, Verdict } from "./work-queue.ts";

/** A record whose try has failed, as a delivery of its own. */
export interface FailedRecord {
  readonly delivery: Delivery;
  readonly thrown: unknown;
}

/**
 * Calls the user's code once for all records of a delivery. Resolves to those that have failed;
 * what it throws has failed them all.
 */
export type RecordsCall = (delivery: Delivery) => Promise<readonly FailedRecord[]>;

/** As `call`, and never rejects. */
export async function failuresOf(
  call: RecordsCall,
  delivery: Delivery,
): Promise<readonly FailedRecord[]> {
  try {
    return await call(delivery);
  } catch (thrown) {
    return allFailed(delivery, thrown);
  }
}

/** Whatever was thrown for several records, the one at fault is known when each has come alone. */
export function allFailed(delivery: Delivery, thrown: unknown): readonly FailedRecord[] {
  const singles = singlesOf(delivery);
  const isShared = singles.length > 1 && !isHold(thrown) && !isSerdeUnavailable(thrown);
  const reason = isShared ? withoutVerdict(thrown) : thrown;
  return singles.map((single) => ({ delivery: single, thrown: reason }));
}

/** The same error, which does not say any more that further tries are in vain. */
function withoutVerdict(thrown: unknown): Error {
  const { name, message, stack } = failureOf(thrown);
  return Object.assign(new Error(message, { cause: thrown }), { name, stack });
}

/** What is left of a delivery, when this has become of those of its records that have failed. */
export function whatIsLeft(
  delivery: Delivery,
  failed: readonly { readonly delivery: Delivery; readonly verdict: Verdict }[],
): Outcome {
  const left = failed.flatMap(({ delivery: single, verdict }) => {
    return verdict === "done" ? [] : [{ single, verdict }];
  });
  const [first] = left;
  if (first === undefined) return "done";
  if (first.single === delivery) return first.verdict;
  return { left: left.map(({ single }) => single), verdict: first.verdict };
}
