import { reasonOf } from "@naru/runtime";
import type { FailurePolicy } from "../attempts/attempts.ts";
import { withHolds } from "../attempts/holds.ts";
import { delayBefore } from "../backoff.ts";
import type { Delivery } from "../delivery/delivery.ts";
import { failureOf } from "../delivery/failure.ts";
import type { Verdict } from "../delivery/outcome.ts";
import { isReject } from "../hold-and-reject.ts";
import type { ListenerContext } from "../listener-context.ts";
import type { RetryableTopicOptions } from "../retryable-topic-options.ts";

const BACKOFF = { delay: 1_000, multiplier: 2, maxDelay: 60_000 };

/**
 * The failure policy of a `dltHandler`. Retries with backoff until the handler throws a `Reject`,
 * or never with FAIL_ON_ERROR. The record stays in its topic either way. On a retry,
 * `record.failure` is still the original error, not the dltHandler's own.
 */
export function deadLetterRetries(
  { kafka, logger, events }: ListenerContext,
  dltStrategy: RetryableTopicOptions["dltStrategy"],
): FailurePolicy {
  const failed = ({ record, attempt, usedAttempts }: Delivery, thrown: unknown): Verdict => {
    const error = failureOf(thrown);
    const message = reasonOf(thrown, error.message);
    events.emit("failed", { record, attempt, error });
    const location = `${record.topic}-${record.partition} at offset ${record.offset}`;
    if (dltStrategy === "FAIL_ON_ERROR" || isReject(thrown)) {
      const text = `dltHandler failed for ${location} and will not be retried. ${message}`;
      logger.failed("error", text, thrown);
      return "done";
    }
    const delayMs = delayBefore(usedAttempts + 1, BACKOFF);
    const text = `dltHandler failed for ${location} and will be retried in ${delayMs} ms. ${message}`;
    logger.summarized("error", `dltHandler retry after ${error.name}`, text, thrown);
    return { retryAtMs: kafka.runtime.clock.monotonicMs() + delayMs };
  };
  return withHolds({ failed, keepsFailure: true }, { kafka, logger, events });
}
