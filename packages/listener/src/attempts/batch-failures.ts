import { recordsOf, splitAt, splitByRecord, type Delivery } from "../delivery/delivery.ts";
import { failureOf } from "../delivery/failure.ts";
import { RETRY_NOW } from "../delivery/outcome.ts";
import { isHold, isSerdeUnavailable } from "../hold-and-reject.ts";
import type { ListenerLogger } from "../listener-logger.ts";
import type { FailureOutcome, FailurePolicy } from "./attempts.ts";
import type { FailedRecord, RecordsCall } from "./failed-records.ts";
import { isHandlerTimeout, timeoutNotice } from "./handler-timeout.ts";

/**
 * Handles the failures of every kind of batch, with one rule: the failure policy sees a record only
 * after it has failed alone or through `batch.fail`. A `Hold` and a serde outage are the
 * exceptions, because they apply to every record.
 *
 * A batch that throws is divided without using an attempt. One record runs first, and the others
 * follow in halves once a record has succeeded. An outage therefore causes no further halving.
 */
export class BatchFailures {
  readonly #policy: FailurePolicy;
  readonly #logger: ListenerLogger;
  readonly #mayHalve: boolean;

  /** Without `mayHalve`, the records of a failed batch are retried one at a time. */
  constructor(policy: FailurePolicy, logger: ListenerLogger, { mayHalve = true } = {}) {
    this.#policy = policy;
    this.#logger = logger;
    this.#mayHalve = mayHalve;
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
    if (recordCount === 1 || isHold(thrown) || isSerdeUnavailable(thrown))
      return splitByRecord(delivery).map((single) => ({ delivery: single, thrown }));

    // Each half that contains a hanging record would wait for the timeout again.
    const halves = this.#mayHalve && !isHandlerTimeout(thrown);
    if (!delivery.isAbandoned) this.#log(delivery, thrown, halves);

    const parts = divide(delivery, halves ? Math.floor(recordCount / 2) : 1);
    return parts.map((part) => ({ delivery: part, thrown, usesNoAttempt: true }));
  }

  decide(failed: FailedRecord): FailureOutcome | Promise<FailureOutcome> {
    const { delivery, thrown, usesNoAttempt } = failed;
    if (usesNoAttempt !== true) return this.#policy.failed(delivery, thrown);

    delivery.attempt -= 1;
    return RETRY_NOW;
  }

  #log(batch: Delivery, thrown: unknown, halves: boolean): void {
    const { name, message } = failureOf(thrown);
    const text =
      `a batch of ${recordsOf(batch).length} records of ${batch.record.topic} failed, and will ` +
      `be retried ${halves ? "in smaller batches" : "one record at a time"}: ` +
      `${message}${timeoutNotice(thrown)}`;
    this.#logger.summarized("warn", `batch retry after ${name}`, text);
  }
}

/** Returns the parts of a batch. Members get a limit instead, and the scheduler regroups them. */
function divide(batch: Delivery, sizeMax: number): readonly Delivery[] {
  const { members } = batch;
  if (members === undefined)
    return sizeMax === 1 ? splitByRecord(batch) : splitAt(batch, [1, 1 + sizeMax]);

  for (const member of members) member.batchSizeMax = sizeMax;
  return members;
}
