import type { Clock } from "@naru/runtime";
import { recordsOf, splitAt, splitByRecord, type Delivery } from "../delivery/delivery.ts";
import { failureOf } from "../delivery/failure.ts";
import { RETRY_NOW } from "../delivery/outcome.ts";
import { isHold, isSerdeUnavailable } from "../hold-and-reject.ts";
import type { ListenerLogger } from "../listener-logger.ts";
import type { FailureOutcome, FailurePolicy } from "./attempts.ts";
import type { FailedRecord, RecordsCall } from "./failed-records.ts";
import { timeoutNotice } from "./handler-timeout.ts";

export interface BatchFailuresOptions {
  readonly clock: Clock;
  readonly logger: ListenerLogger;
  /** Without it, the records of a failed batch are retried one at a time. */
  readonly mayHalve: boolean;
}

/**
 * Handles the failures of every kind of batch, with one rule: the failure policy sees a record only
 * after it has failed alone or through `batch.fail`. A `Hold` and a serde outage are the
 * exceptions, because they apply to every record. Members are regrouped for their retries, so they
 * share such a failure only once. One held record would otherwise use the attempts of all.
 *
 * A batch that throws is divided without using an attempt. One record runs first, and the others
 * follow in halves. If single records fail too, as in an outage, the halving stops.
 *
 * A batch that times out may still be running. Its records wait for the backoff, so that the call
 * can end before newer records are processed, and are then retried one at a time.
 */
export class BatchFailures {
  readonly #policy: FailurePolicy;
  readonly #options: BatchFailuresOptions;

  constructor(policy: FailurePolicy, options: BatchFailuresOptions) {
    this.#policy = policy;
    this.#options = options;
  }

  /** Invokes `call` and returns the failed records. A rejection is converted to failures. */
  async collect(call: RecordsCall, delivery: Delivery): Promise<readonly FailedRecord[]> {
    delivery.hasThrown = false;
    try {
      return await call(delivery);
    } catch (thrown) {
      return this.failAll(delivery, thrown);
    }
  }

  /** Fails every record of a delivery. */
  failAll(delivery: Delivery, thrown: unknown): readonly FailedRecord[] {
    delivery.hasThrown = true;
    const recordCount = recordsOf(delivery).length;
    const isDeferred = isHold(thrown) || isSerdeUnavailable(thrown);
    const isShared = isDeferred && !hasFailedMember(delivery);
    for (const member of delivery.members ?? []) member.wasInFailedBatch = true;

    if (recordCount === 1 || isShared)
      return splitByRecord(delivery).map((single) => ({ delivery: single, thrown }));

    // Each half that contains a hanging record would wait for the timeout again.
    const { clock, mayHalve } = this.#options;
    const isTimeout = failureOf(thrown).name === "TimeoutError";
    const halves = mayHalve && !isTimeout;
    const delayMs = isTimeout ? (this.#policy.backoffAfter?.(delivery.attempt) ?? 0) : 0;
    if (!delivery.isAbandoned && !isDeferred) this.#log(delivery, thrown, { halves, delayMs });

    const parts = halves ? halve(delivery, recordCount) : separate(delivery);
    const redelivery = halves ? RETRY_NOW : { retryAtMs: clock.monotonicMs() + delayMs };
    return parts.map((part) => ({ delivery: part, thrown, redelivery }));
  }

  decide(failed: FailedRecord): FailureOutcome | Promise<FailureOutcome> {
    const { delivery, thrown, redelivery } = failed;
    if (redelivery === undefined) return this.#policy.failed(delivery, thrown);

    delivery.attempt -= 1;
    return redelivery;
  }

  #log(batch: Delivery, thrown: unknown, retry: { halves: boolean; delayMs: number }): void {
    const { name, message } = failureOf(thrown);
    const how = retry.halves ? "in smaller batches" : "one record at a time";
    const when = retry.delayMs > 0 ? `, in ${retry.delayMs} ms` : "";
    const text =
      `a batch of ${recordsOf(batch).length} records of ${batch.record.topic} failed, and will ` +
      `be retried ${how}${when}: ${message}${timeoutNotice(thrown)}`;
    this.#options.logger.summarized("warn", `batch retry after ${name}`, text);
  }
}

/** Returns whether a member has failed before, alone or with its batch. */
function hasFailedMember({ members, attempt }: Delivery): boolean {
  return members !== undefined && (attempt > 1 || members.some((each) => each.wasInFailedBatch));
}

/** Returns the parts of a batch. Members get a limit instead, and the scheduler regroups them. */
function halve(batch: Delivery, recordCount: number): readonly Delivery[] {
  const sizeMax = Math.floor(recordCount / 2);
  for (const member of batch.members ?? []) member.batchSizeMax = sizeMax;

  const isSplitByRecord = batch.members !== undefined || sizeMax === 1;
  return isSplitByRecord ? splitByRecord(batch) : splitAt(batch, [1, 1 + sizeMax]);
}

/** Members share batches again after one has succeeded, unless their batch had timed out before. */
function separate(batch: Delivery): readonly Delivery[] {
  const singles = splitByRecord(batch);
  for (const each of singles) {
    // Mark: a record is in a second batch that times out
    if (each.hasTimedOut) each.batchSizeMax = 1;
    each.hasTimedOut = true;
  }
  return singles;
}
