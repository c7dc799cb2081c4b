import { isCopy, type FailurePolicy } from "../delivery/attempts.ts";
import type { Delivery, Lane } from "../delivery/delivery.ts";
import { failAllRecords, type FailedRecord, type RecordsCall } from "../delivery/failed-records.ts";
import { failureOf } from "../delivery/failure.ts";
import type { ForwardingWriter } from "../delivery/forwarding-writer.ts";
import { timeoutNotice } from "../delivery/handler-timeout.ts";
import type { KeyBatchOutcome, Outcome } from "../delivery/work-queue.ts";
import { isHold, isSerdeUnavailable } from "../hold-and-reject.ts";
import type { ListenerLogger } from "../listener-logger.ts";
import { firstOfEachKey } from "./key-batch.ts";

export interface BatchHandling {
  readonly call: RecordsCall;
  readonly policy: FailurePolicy;
  readonly forwarder: ForwardingWriter;
  readonly logger: ListenerLogger;
}

/** Calls the handler for a key-ordered batch, and decides the verdict on each member. */
export async function attemptKeyBatch(batch: Delivery, handling: BatchHandling): Promise<Outcome> {
  const members = batch.members!;
  const hasFailedBefore = members.some(({ beganMs, isSuspect }) => beganMs >= 0 || isSuspect);

  let failed: readonly FailedRecord[];
  try {
    failed = await handling.call(batch);
  } catch (thrown) {
    if (hasFailedBefore && !batch.isAbandoned) return retrySingly(batch, thrown, handling.logger);

    for (const member of members) member.isSuspect = true;
    failed = failAllRecords(batch, thrown);
  }

  if (batch.isAbandoned) return "stop";
  return failed.length === 0 ? "done" : verdictsOn(batch, failed, handling);
}

/** Uses no attempts, because one bad record would otherwise exhaust those of all the others. */
function retrySingly(batch: Delivery, thrown: unknown, logger: ListenerLogger): KeyBatchOutcome {
  const members = batch.members!;
  batch.attempt -= 1;
  for (const member of members) member.runsAlone = true;

  if (!isHold(thrown) && !isSerdeUnavailable(thrown)) {
    const { topic, partition, offset } = batch.record;
    const { name, message } = failureOf(thrown);
    const text =
      `a batch of ${topic}-${partition} from offset ${offset} failed, and its records will be ` +
      `retried one at a time: ${message}${timeoutNotice(thrown)}`;
    logger.summarized("warn", `retry after ${name}`, text);
  }

  return new Map(firstOfEachKey(members).map((member) => [member, { retryAtMs: 0 }]));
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
