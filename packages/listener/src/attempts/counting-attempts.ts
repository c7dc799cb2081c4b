import type { Kafka } from "@naru/client";
import { OutageLog } from "@naru/client/parts";
import { isMarkedRetriable, reasonOf, type Logger } from "@naru/runtime";
import { recordsOf, type RawRecord } from "../delivery/delivery.ts";
import type { Work } from "../delivery/running-batch.ts";
import { isSerdeUnavailable } from "../hold-and-reject.ts";
import type { Call, FailurePolicy } from "./attempts.ts";

const OUTAGE_SUBJECT = "listener: serde";
const RETRY_DELAY_MS = 500;
/** Without a failure for this long, an outage is over, even if its record was never retried. */
const OUTAGE_GAP_MS = 120_000;

interface CallAndPolicy {
  readonly call: Call;
  readonly policy: FailurePolicy;
}

/**
 * Makes each failure use one of the record's attempts, except while its serde is unavailable. The
 * record is then retried in place, so that a registry outage does not dead-letter valid records.
 */
export function countingAttempts(
  { call, policy }: CallAndPolicy,
  { runtime }: Kafka,
  logger: Logger,
): CallAndPolicy {
  const outages = new OutageLog(logger);
  // Only this record shows a recovery, because the schemas of other records may be cached.
  let lastFailed: RawRecord | undefined;
  let lastFailedMs = 0;

  const failed: FailurePolicy["failed"] = (delivery, thrown) => {
    if (!isOutage(thrown)) {
      delivery.endAttempt();
      return policy.failed(delivery, thrown);
    }

    const nowMs = runtime.clock.monotonicMs();
    if (nowMs - lastFailedMs > OUTAGE_GAP_MS) outages.abandon(OUTAGE_SUBJECT);
    outages.failed(
      OUTAGE_SUBJECT,
      `listener: retrying until the serde is available. ${reasonOf(thrown)}`,
    );

    lastFailed = delivery.record;
    lastFailedMs = nowMs;
    return { retryAtMs: nowMs + RETRY_DELAY_MS };
  };

  const hasLastFailed = (work: Work): boolean =>
    lastFailed !== undefined && recordsOf(work).includes(lastFailed);

  const retry = async (work: Work): Promise<unknown> => {
    let isAvailable = true;
    try {
      return await call(work);
    } catch (thrown) {
      isAvailable = !isOutage(thrown);
      throw thrown;
    } finally {
      if (isAvailable && hasLastFailed(work)) {
        lastFailed = undefined;
        outages.recovered(OUTAGE_SUBJECT);
      }
    }
  };

  return {
    call: (work) => (hasLastFailed(work) ? retry(work) : call(work)),
    policy: { failed, backoffAfter: policy.backoffAfter },
  };
}

function isOutage(thrown: unknown): boolean {
  return isSerdeUnavailable(thrown) && isMarkedRetriable((thrown as Error).cause);
}
