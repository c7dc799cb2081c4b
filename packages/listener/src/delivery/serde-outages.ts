import type { Kafka } from "@naru/client";
import { isMarkedRetriable, messageOf } from "@naru/runtime";
import { isSerdeUnavailable } from "../hold-and-reject.ts";
import type { FailurePolicy } from "./attempts.ts";

const RETRY_DELAY_MS = 500;
const WARNING_INTERVAL_MS = 10_000;

/**
 * Retries a record in place while its serde is unavailable. These attempts do not count, because
 * a registry outage would otherwise move valid records to the dead-letter topic.
 */
export function withSerdeOutages(policy: FailurePolicy, { runtime, logger }: Kafka): FailurePolicy {
  let warnedMs = -Infinity;
  return {
    failed(delivery, thrown) {
      if (!isSerdeUnavailable(thrown) || !isMarkedRetriable((thrown as Error).cause))
        return policy.failed(delivery, thrown);
      delivery.attempt -= 1;
      const nowMs = runtime.clock.monotonicMs();
      if (nowMs >= warnedMs + WARNING_INTERVAL_MS) {
        warnedMs = nowMs;
        logger.warn(`listener: retrying until the serde is available. ${messageOf(thrown)}`);
      }
      return { retryAtMs: nowMs + RETRY_DELAY_MS };
    },
  };
}
