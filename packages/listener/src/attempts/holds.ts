import { advise, type WarningOwner } from "@naru/runtime";
import type { Delivery } from "../delivery/delivery.ts";
import { failureOf } from "../delivery/failure.ts";
import { holdDelayOf } from "../hold-and-reject.ts";
import type { ListenerContext } from "../listener-context.ts";
import type { FailurePolicy } from "./attempts.ts";

export interface HoldLimits {
  /** The limit of attempts, which holds may pass. */
  readonly attempts?: number | undefined;
  /** Returns whether a record may wait no longer, so that its hold counts as a failure. */
  readonly hasExpired?: (delivery: Delivery) => boolean;
}

/** Lets a record wait in place for the delay of its `Hold`. Only failures reach the policy. */
export function withHolds(
  policy: FailurePolicy,
  context: ListenerContext,
  { attempts = Infinity, hasExpired }: HoldLimits = {},
): FailurePolicy {
  const failed: FailurePolicy["failed"] = (delivery, thrown) => {
    const delayMs = holdDelayOf(thrown);
    if (delayMs === undefined || hasExpired?.(delivery)) return policy.failed(delivery, thrown);

    // Mark: a hold uses no attempt
    delivery.holdCount += 1;
    if (policy.keepsFailure !== true) delivery.failure = failureOf(thrown);

    const { record, attempt } = delivery;
    if (attempt >= attempts) warnOfHolds(context, delivery, attempts);
    context.events.emit("retried", { record, attempt: attempt + 1, delayMs, topic: undefined });
    return { retryAtMs: context.kafka.runtime.clock.monotonicMs() + delayMs, isRequested: true };
  };
  return { failed, backoffAfter: policy.backoffAfter };
}

function warnOfHolds(owner: WarningOwner, held: Delivery, attempts: number): void {
  const { topic, partition, offset } = held.record;
  advise(
    owner,
    "NARU_HOLDS_PASS_ATTEMPTS",
    `listener: ${topic}-${partition} at offset ${offset} is still held after ${held.attempt} ` +
      `calls. A Hold with delayMs uses no attempt, so attempts (${attempts}) does not end the ` +
      "wait. To give up on a record, check its age or record.attempt, and throw a Reject.",
  );
}
