import type { Delivery, Lane } from "../delivery/delivery.ts";
import type { ForwardingWriter } from "../delivery/forwarding-writer.ts";
import {
  callAndCollectFailures,
  combinedOutcome,
  failAllRecords,
  type FailedRecord,
  type RecordsCall,
} from "../delivery/failed-records.ts";
import { isCopy, type FailurePolicy } from "../delivery/attempts.ts";
import type { KeyBatchOutcome, Outcome, PlainProcess, Verdict } from "../delivery/work-queue.ts";

/**
 * Processes a batch. After a full or partial failure, each failed record is handled separately.
 * Records that are retried in place are redelivered one at a time.
 */
export function createBatchProcessor(
  call: RecordsCall,
  policy: FailurePolicy,
  forwarder: ForwardingWriter,
): PlainProcess {
  const decide = async ({ delivery, thrown }: FailedRecord): Promise<Verdict> => {
    const failureOutcome = await policy.failed(delivery, thrown);
    return isCopy(failureOutcome) ? forwarder.write(delivery, failureOutcome) : failureOutcome;
  };

  return async (delivery) => {
    if (isCopy(delivery.failureOutcome)) return forwarder.write(delivery, delivery.failureOutcome);

    delivery.beginAttempt();
    if (delivery.members !== undefined) return attemptKeyBatch(delivery, call, policy);

    const failed = await callAndCollectFailures(call, delivery);
    if (delivery.isAbandoned) return "stop";

    const decisions = failed.map(async (each) => {
      return { delivery: each.delivery, verdict: await decide(each) };
    });
    return combinedOutcome(delivery, await Promise.all(decisions));
  };
}

/** Only the first failure of each key counts. The key's later records get no verdict. */
async function attemptKeyBatch(
  batch: Delivery,
  call: RecordsCall,
  policy: FailurePolicy,
): Promise<Outcome> {
  const { attempt } = batch;
  const members = batch.members!;

  let failed: readonly FailedRecord[];
  try {
    failed = await call(batch);
  } catch (thrown) {
    failed = failAllRecords(batch, thrown);
    // Any of them may be the cause, and would fail its next batch too.
    for (const member of members) member.runsAlone = true;
  }
  if (batch.isAbandoned) return "stop";
  if (failed.length === 0) return "done";

  const failures = new Map(failed.map((each) => [each.delivery, each]));
  const failedLanes = new Set<Lane | undefined>();
  const verdicts: KeyBatchOutcome = new Map();

  const decisions = members.map(async (member) => {
    if (member.lane !== undefined && failedLanes.has(member.lane)) return;

    const failure = failures.get(member);
    if (failure !== undefined) {
      failedLanes.add(member.lane);
      Object.assign(member, { attempt, beganMs: batch.beganMs });
    }
    verdicts.set(member, failure === undefined ? "done" : await verdictOnMember(failure, policy));
  });
  await Promise.all(decisions);
  return verdicts;
}

/** A copy is written as the record's next attempt, so that the other keys do not wait for it. */
async function verdictOnMember(
  { delivery, thrown }: FailedRecord,
  policy: FailurePolicy,
): Promise<Verdict> {
  const outcome = await policy.failed(delivery, thrown);
  if (!isCopy(outcome)) return outcome;

  delivery.failureOutcome = outcome;
  return { retryAtMs: 0 };
}
