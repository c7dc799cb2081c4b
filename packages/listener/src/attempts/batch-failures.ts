import { splitByRecord, type Delivery } from "../delivery/delivery.ts";
import { failureOf } from "../delivery/failure.ts";
import { isHold, isSerdeUnavailable } from "../hold-and-reject.ts";
import type { ListenerLogger } from "../listener-logger.ts";
import type { FailureOutcome, FailurePolicy } from "./attempts.ts";
import type { FailedRecord, RecordsCall } from "./failed-records.ts";
import { inheritTimeout, timeoutNotice } from "./handler-timeout.ts";

/**
 * Applies a failure policy to the records of a batch. A batch's error does not identify the bad
 * record, so a record is forwarded or skipped only after it has failed alone or through
 * `batch.fail`. A `Hold` and a serde outage apply to every record.
 */
export class BatchFailures {
  readonly #policy: FailurePolicy;
  readonly #logger: ListenerLogger;

  constructor(policy: FailurePolicy, logger: ListenerLogger) {
    this.#policy = policy;
    this.#logger = logger;
  }

  /** Invokes `call` and returns the failed records. A rejection is converted to failures. */
  async collect(call: RecordsCall, delivery: Delivery): Promise<readonly FailedRecord[]> {
    try {
      return await call(delivery);
    } catch (thrown) {
      return this.failAll(delivery, thrown);
    }
  }

  /** Fails every record of a delivery. Several records must be in their first attempt. */
  failAll(delivery: Delivery, thrown: unknown): readonly FailedRecord[] {
    const singles = splitByRecord(delivery);
    const isBatchError = singles.length > 1 && !appliesToEveryRecord(thrown);
    if (isBatchError && this.#policy.retriesFirstFailure !== true)
      return this.failAllWithoutAttempt(delivery, thrown);

    const reason = isBatchError ? asRetriable(thrown) : thrown;
    return singles.map((single) => ({ delivery: single, thrown: reason }));
  }

  /** Fails every record of a batch, so that it is retried at once and the policy is not applied. */
  failAllWithoutAttempt(batch: Delivery, thrown: unknown): readonly FailedRecord[] {
    if (!appliesToEveryRecord(thrown) && !batch.isAbandoned) {
      const { topic, partition, offset } = batch.record;
      const { name, message } = failureOf(thrown);
      const text =
        `a batch of ${topic}-${partition} from offset ${offset} failed, and its records will be ` +
        `retried one at a time: ${message}${timeoutNotice(thrown)}`;
      this.#logger.summarized("warn", `retry after ${name}`, text);
    }

    return splitByRecord(batch).map((delivery) => ({ delivery, thrown, usesNoAttempt: true }));
  }

  decide(failed: FailedRecord): FailureOutcome | Promise<FailureOutcome> {
    const { delivery, thrown, usesNoAttempt } = failed;
    if (usesNoAttempt !== true) return this.#policy.failed(delivery, thrown);

    delivery.attempt -= 1;
    return { retryAtMs: 0 };
  }
}

function appliesToEveryRecord(thrown: unknown): boolean {
  return isHold(thrown) || isSerdeUnavailable(thrown);
}

/** Copies an error into a plain Error, so that it no longer counts as non-retriable. */
function asRetriable(thrown: unknown): Error {
  const { name, message, stack } = failureOf(thrown);
  const copy = Object.assign(new Error(message, { cause: thrown }), { name, stack });
  inheritTimeout(copy, thrown);
  return copy;
}
