import {
  callAndCollectFailures,
  combinedOutcome,
  type FailedRecord,
} from "../delivery/failed-records.ts";
import { isCopy } from "../delivery/attempts.ts";
import type { PlainProcess, Verdict } from "../delivery/work-queue.ts";
import { attemptKeyBatch, type BatchHandling } from "./key-batch-attempt.ts";

/**
 * Processes a batch. After a full or partial failure, each failed record is handled separately.
 * Records that are retried in place are redelivered one at a time.
 */
export function createBatchProcessor(handling: BatchHandling): PlainProcess {
  const { call, policy, forwarder } = handling;
  const decide = async ({ delivery, thrown }: FailedRecord): Promise<Verdict> => {
    const failureOutcome = await policy.failed(delivery, thrown);
    return isCopy(failureOutcome) ? forwarder.write(delivery, failureOutcome) : failureOutcome;
  };

  return async (delivery) => {
    if (isCopy(delivery.failureOutcome)) return forwarder.write(delivery, delivery.failureOutcome);

    delivery.beginAttempt();
    if (delivery.members !== undefined) return attemptKeyBatch(delivery, handling);

    const failed = await callAndCollectFailures(call, delivery);
    if (delivery.isAbandoned) return "stop";

    const decisions = failed.map(async (each) => {
      return { delivery: each.delivery, verdict: await decide(each) };
    });
    return combinedOutcome(delivery, await Promise.all(decisions));
  };
}
