import type { FailurePolicy } from "./attempts/attempts.ts";
import { withHolds } from "./attempts/holds.ts";
import { RejectHint } from "./attempts/reject-hint.ts";
import { RetryInPlace } from "./attempts/retry-in-place.ts";
import type { ContainerOptions } from "./membership/container-options.ts";
import { ImpliedDeadLetters } from "./retry-topics/implied-dead-letters.ts";
import type { ListenerSettings } from "./settings/listener-settings.ts";

/**
 * Returns the failure policy of a listener's source topics. `forwarding` gets every failure with
 * retry topics, and only the last with `deadLetterTopic`.
 */
export function failurePolicyOf(
  container: Omit<ContainerOptions, "process">,
  settings: ListenerSettings,
  forwarding: FailurePolicy | undefined,
): FailurePolicy {
  const { kafka, logger, events, completions } = container;
  const { retry: { attempts, backoff } = {}, retryableTopic, groupType, reply } = settings;
  if (retryableTopic !== undefined) return forwarding!;

  // These listeners do not stop a partition at a rejected record.
  const needsDeadLetters = attempts !== undefined || groupType === "share" || reply === true;
  const deadLetters =
    forwarding ?? (needsDeadLetters ? impliedDeadLetters(container, settings) : undefined);

  const { clock } = kafka.runtime;
  const needsReject = forwarding !== undefined && !needsDeadLetters;
  const rejectHint = needsReject ? new RejectHint(logger, clock, completions!) : undefined;
  const context = { kafka, logger, events };
  const inPlace = new RetryInPlace({ ...context, attempts, backoff, deadLetters, rejectHint });
  return withHolds(inPlace, context, { attempts });
}

function impliedDeadLetters(
  { kafka, logger, events, name }: Omit<ContainerOptions, "process">,
  { groupId = "", topics: { pattern }, deadLetterTopic }: ListenerSettings,
): FailurePolicy {
  const isDisabled = deadLetterTopic === false;
  return new ImpliedDeadLetters({ kafka, logger, events, name, groupId, pattern, isDisabled });
}
