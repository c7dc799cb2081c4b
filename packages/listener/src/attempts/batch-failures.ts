import { reasonOf, type Clock } from "@naru/runtime";
import { BatchHistory } from "../delivery/batch-history.ts";
import { recordsOf, splitAt, splitByRecord, type Delivery } from "../delivery/delivery.ts";
import { failureOf } from "../delivery/failure.ts";
import type { Outcome, PartlyDone, Retry } from "../delivery/outcome.ts";
import type { Work } from "../delivery/running-batch.ts";
import { holdDelayOf, isHold, isSerdeUnavailable } from "../hold-and-reject.ts";
import type { ListenerLogger } from "../listener-logger.ts";
import type { FailureOutcome, FailurePolicy } from "./attempts.ts";
import {
  combinedOutcome,
  type DecidedRecord,
  type FailedRecord,
  type RecordsCall,
} from "./failed-records.ts";

export interface BatchFailuresOptions {
  readonly clock: Clock;
  readonly logger: ListenerLogger;
  /** Without it, the records of a failed batch are retried one at a time. */
  readonly mayHalve: boolean;
  readonly hasRateLimit?: boolean;
}

/**
 * Handles the failures of every kind of batch, with one rule: the failure policy sees a record only
 * after it has failed alone or through `batch.fail`. A `Hold` and a serde outage are the
 * exceptions, because they apply to every record. docs/internals/failed-batches.md has the
 * other rules and their reasons.
 */
export class BatchFailures {
  readonly #policy: FailurePolicy;
  readonly #options: BatchFailuresOptions;
  readonly #heldUntilMs = new WeakMap<Delivery, number>();

  constructor(policy: FailurePolicy, options: BatchFailuresOptions) {
    this.#policy = policy;
    this.#options = options;
  }

  /** Invokes `call` and returns the failed records. A rejection is converted to failures. */
  async collect(call: RecordsCall, work: Work): Promise<readonly FailedRecord[]> {
    work.hasThrown = false;
    try {
      return await call(work);
    } catch (thrown) {
      return this.failAll(work, thrown);
    }
  }

  /** Fails every record of a call. */
  failAll(work: Work, thrown: unknown): readonly FailedRecord[] {
    work.hasThrown = true;
    if (recordsOf(work).length === 1 || (isDeferral(thrown) && !hasFailedMember(work)))
      return failTogether(work, thrown);

    const heldMs = holdDelayOf(thrown);
    if (heldMs !== undefined) return this.#retrySingly(work, thrown, heldMs);

    // Each half that contains a hanging record would wait for the timeout again.
    if (failureOf(thrown).name === "TimeoutError") {
      for (const member of work.members ?? []) member.history = member.history.afterTimeout();
      const backoffMs = this.#policy.backoffAfter?.(work.usedAttempts) ?? 0;
      return this.#retrySingly(work, thrown, backoffMs);
    }

    return this.#options.mayHalve ? this.#halve(work, thrown) : this.#retrySingly(work, thrown, 0);
  }

  decide({ delivery, thrown, redelivery }: FailedRecord): FailureOutcome | Promise<FailureOutcome> {
    if (redelivery === undefined) return this.#policy.failed(delivery, thrown);

    // A record that is held behind an earlier failure still waits for its delay.
    const heldMs = redelivery === "redeliver" ? holdDelayOf(thrown) : undefined;
    if (heldMs === undefined) return redelivery;
    return { retryAtMs: this.#options.clock.monotonicMs() + heldMs, isRequested: true };
  }

  /**
   * Returns the outcome of a polled batch. Under a rate limit, a held batch returns in halves,
   * because one call for each record would slow the listener by the size of the batch.
   */
  outcomeOf(batch: Delivery, decided: readonly DecidedRecord[]): Outcome {
    const outcome = combinedOutcome(batch, decided);
    const size = decided.length;
    const mayRejoin = this.#options.hasRateLimit && size > 2 && size === recordsOf(batch).length;
    if (!mayRejoin || !decided.every(isHeld)) return outcome;

    const { pastAttempts, holdCount, failure } = decided[0]!.delivery;
    const halves = splitAt(batch, [Math.floor(size / 2)]);
    for (const half of halves) Object.assign(half, { pastAttempts, holdCount, failure });
    return { ...(outcome as PartlyDone), remaining: halves };
  }

  /**
   * Only the first failure of a lane reaches the policy. A later record that is held for longer
   * leaves the batches, so that it can wait for its own delay when it is redelivered.
   */
  holdLaterRecords([first, ...later]: readonly FailedRecord[]): void {
    const firstMs = holdDelayOf(first!.thrown) ?? 0;
    for (const { delivery, thrown } of later) {
      const delayMs = holdDelayOf(thrown) ?? 0;
      if (delayMs <= firstMs) continue;

      delivery.history = BatchHistory.ALONE;
      this.#heldUntilMs.set(delivery, this.#options.clock.monotonicMs() + delayMs);
    }
  }

  /** Returns the verdict on a record whose delay from `holdLaterRecords` has not passed. */
  remainingHold(delivery: Delivery): Retry | undefined {
    const retryAtMs = this.#heldUntilMs.get(delivery);
    const isHeld = retryAtMs !== undefined && retryAtMs > this.#options.clock.monotonicMs();
    return isHeld ? { retryAtMs, isRequested: true } : undefined;
  }

  #halve(batch: Work, thrown: unknown): readonly FailedRecord[] {
    this.#log(batch, thrown, "in smaller batches");

    const size = recordsOf(batch).length;
    for (const member of batch.members ?? []) member.history = member.history.afterHalving(size);

    // The scheduler regroups members within their new limit. Other batches are divided here.
    const parts =
      batch.members !== undefined || size < 4
        ? splitByRecord(batch)
        : splitAt(batch, [1, 1 + Math.floor(size / 2)]);
    return parts.map((delivery) => ({ delivery, thrown, redelivery: "redeliver" }));
  }

  #retrySingly(batch: Work, thrown: unknown, delayMs: number): readonly FailedRecord[] {
    this.#log(batch, thrown, `one record at a time${delayMs > 0 ? `, in ${delayMs} ms` : ""}`);

    const retryAtMs = this.#options.clock.monotonicMs() + delayMs;
    const redelivery = { retryAtMs, isRequested: holdDelayOf(thrown) !== undefined };
    return splitByRecord(batch).map((delivery) => ({ delivery, thrown, redelivery }));
  }

  #log(batch: Work, thrown: unknown, how: string): void {
    if (batch.isAbandoned || isDeferral(thrown)) return;

    const failure = failureOf(thrown);
    const text =
      `a batch of ${recordsOf(batch).length} records of ${batch.record.topic} failed, and will ` +
      `be retried ${how}: ${reasonOf(thrown, failure.message)}`;
    this.#options.logger.summarized("warn", `batch retry after ${failure.name}`, text, thrown);
  }
}

/** Returns whether an error asks for a later attempt, and blames no record. */
function isDeferral(thrown: unknown): boolean {
  return isHold(thrown) || isSerdeUnavailable(thrown);
}

function isHeld({ verdict }: DecidedRecord): boolean {
  return typeof verdict === "object" && verdict.isRequested === true;
}

/** Members are regrouped for their retries, so one held record could use the attempts of all. */
function hasFailedMember({ members, pastAttempts }: Work): boolean {
  if (members === undefined) return false;
  return pastAttempts > 0 || members.some(({ history }) => history.state !== "clean");
}

/** Passes every record to the failure policy. */
function failTogether(work: Work, thrown: unknown): readonly FailedRecord[] {
  for (const member of work.members ?? []) member.history = member.history.afterSharedFailure();
  return splitByRecord(work).map((delivery) => ({ delivery, thrown }));
}
