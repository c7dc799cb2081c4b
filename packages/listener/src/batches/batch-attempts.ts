import type { BatchFailures } from "../attempts/batch-failures.ts";
import {
  combinedOutcome,
  type FailedRecord,
  type RecordsCall,
} from "../attempts/failed-records.ts";
import type { ForwardingWriter } from "../attempts/forwarding-writer.ts";
import { isCopy, type Delivery, type Lane } from "../delivery/delivery.ts";
import type { KeyBatchOutcome, Outcome, PlainProcess } from "../delivery/outcome.ts";

export interface BatchHandling {
  readonly call: RecordsCall;
  readonly failures: BatchFailures;
  readonly forwarder: ForwardingWriter;
}

/** Processes a batch. After a full or partial failure, each failed record is handled separately. */
export function createBatchProcessor(handling: BatchHandling): PlainProcess {
  return async (delivery) => {
    const { failureOutcome, members } = delivery;
    if (isCopy(failureOutcome)) return handling.forwarder.write(delivery, failureOutcome);

    delivery.beginAttempt();
    return members === undefined
      ? attemptBatch(delivery, handling)
      : attemptKeyBatch(delivery, handling);
  };
}

/** Every record that has not failed is done. The others are retried in order. */
async function attemptBatch(batch: Delivery, handling: BatchHandling): Promise<Outcome> {
  const { call, failures, forwarder } = handling;
  const failed = await failures.collect(call, batch);
  if (batch.isAbandoned) return "stop";

  const decisions = failed.map(async (each) => {
    const { delivery } = each;
    return { delivery, verdict: await forwarder.verdictOn(delivery, await failures.decide(each)) };
  });
  return combinedOutcome(batch, await Promise.all(decisions));
}

async function attemptKeyBatch(batch: Delivery, handling: BatchHandling): Promise<Outcome> {
  const failed = await handling.failures.collect(handling.call, batch);
  if (batch.isAbandoned) return "stop";
  return failed.length === 0 ? "done" : verdictsOnMembers(batch, failed, handling);
}

/** Only the first failure of each key counts. The key's later records get no verdict. */
async function verdictsOnMembers(
  { members, attempt, beganMs }: Delivery,
  failed: readonly FailedRecord[],
  { failures, forwarder }: BatchHandling,
): Promise<KeyBatchOutcome> {
  const failedMembers = new Map(failed.map((each) => [each.delivery, each]));
  const failedLanes = new Set<Lane>();
  const verdicts: KeyBatchOutcome = new Map();

  for (const member of members!) {
    const { lane } = member;
    if (lane !== undefined && failedLanes.has(lane)) continue;

    const failure = failedMembers.get(member);
    if (failure === undefined) {
      verdicts.set(member, "done");
      continue;
    }

    if (lane !== undefined) failedLanes.add(lane);
    member.attempt = attempt;
    if (member.beganMs < 0) member.beganMs = beganMs;
    verdicts.set(member, forwarder.verdictOn(member, await failures.decide(failure)));
  }
  return verdicts;
}
