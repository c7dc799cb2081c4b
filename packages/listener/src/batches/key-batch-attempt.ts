import { isCopy, type FailurePolicy } from "../delivery/attempts.ts";
import type { Delivery, Lane } from "../delivery/delivery.ts";
import { failAllRecords, type FailedRecord, type RecordsCall } from "../delivery/failed-records.ts";
import type { ForwardingWriter } from "../delivery/forwarding-writer.ts";
import type { KeyBatchOutcome, Outcome } from "../delivery/work-queue.ts";

interface BatchHandling {
  readonly call: RecordsCall;
  readonly policy: FailurePolicy;
  readonly forwarder: ForwardingWriter;
}

/** Calls the handler for a key-ordered batch, and decides the verdict on each member. */
export async function attemptKeyBatch(batch: Delivery, handling: BatchHandling): Promise<Outcome> {
  const members = batch.members!;
  const isRetry = batch.beganMs >= 0;

  let failed: readonly FailedRecord[];
  try {
    failed = await handling.call(batch);
  } catch (thrown) {
    if (batch.isAbandoned) return "stop";
    if (isRetry) return retrySingly(batch);

    const verdicts = await verdictsOn(batch, failAllRecords(batch, thrown), handling);
    // Any of them may be the cause, and would fail its next batch too.
    for (const member of members) member.runsAlone = !verdicts.has(member);
    return verdicts;
  }

  if (batch.isAbandoned) return "stop";
  return failed.length === 0 ? "done" : verdictsOn(batch, failed, handling);
}

/** A failed batch of retries uses no attempts, because one bad record would exhaust them all. */
function retrySingly(batch: Delivery): KeyBatchOutcome {
  batch.attempt -= 1;
  for (const member of batch.members!) member.runsAlone = true;
  return new Map(batch.members!.map((member) => [member, { retryAtMs: 0 }]));
}

/** Only the first failure of each key counts. The key's later records get no verdict. */
async function verdictsOn(
  { members, attempt, beganMs }: Delivery,
  failed: readonly FailedRecord[],
  { policy, forwarder }: BatchHandling,
): Promise<KeyBatchOutcome> {
  const errors = new Map(failed.map(({ delivery, thrown }) => [delivery, thrown]));
  const failedLanes = new Set<Lane>();
  const verdicts: KeyBatchOutcome = new Map();

  for (const member of members!) {
    const { lane } = member;
    if (lane !== undefined && failedLanes.has(lane)) continue;
    if (!errors.has(member)) {
      verdicts.set(member, "done");
      continue;
    }

    if (lane !== undefined) failedLanes.add(lane);
    member.attempt = attempt;
    if (member.beganMs < 0) member.beganMs = beganMs;

    const outcome = await policy.failed(member, errors.get(member));
    verdicts.set(member, isCopy(outcome) ? forwarder.write(member, outcome) : outcome);
  }
  return verdicts;
}
