import type { Delivery } from "../delivery/delivery.ts";
import type { Outcome, Retry, Verdict } from "../delivery/outcome.ts";
import type { Work } from "../delivery/running-batch.ts";

/** A record whose attempt failed, as a single-record delivery, or a part of a divided batch. */
export interface FailedRecord {
  readonly delivery: Delivery;
  readonly thrown: unknown;
  /** Set if the call uses no attempt, because another record of the batch may be the cause. */
  readonly redelivery?: Verdict;
}

/** A failed record and its outcome. Only "done" is final. */
export interface DecidedRecord {
  readonly delivery: Delivery;
  readonly verdict: Verdict;
}

/**
 * Calls the handler once for all records of a batch. Resolves to the records that failed. A
 * rejection fails all of them.
 */
export type RecordsCall = (work: Work) => Promise<readonly FailedRecord[]>;

/** Returns the outcome of a delivery from the verdicts on its failed records. */
export function combinedOutcome(delivery: Delivery, failed: readonly DecidedRecord[]): Outcome {
  const remaining = failed.flatMap(({ delivery: single, verdict }) => {
    return verdict === "done" ? [] : [{ single, verdict }];
  });

  const [first] = remaining;
  if (first === undefined) return "done";
  if (first.single === delivery) return first.verdict;

  // The remaining records share one verdict, which must not shorten the delay of a `Hold`.
  const verdict = remaining.map((each) => each.verdict).reduce(withRequestedDelay);
  return { remaining: remaining.map(({ single }) => single), verdict };
}

function withRequestedDelay<Kind extends Verdict>(
  verdict: Kind | Retry,
  other: Kind | Retry,
): Kind | Retry {
  if (verdict === "stop" || typeof other !== "object" || other.isRequested !== true) return verdict;
  return typeof verdict === "object" && verdict.retryAtMs >= other.retryAtMs ? verdict : other;
}
