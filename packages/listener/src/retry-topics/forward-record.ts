import { smallerCopyForms } from "@naru/client/parts";
import type { FailureOutcome, FailurePolicy } from "../attempts/attempts.ts";
import { withHolds } from "../attempts/holds.ts";
import type { CopyForm, ForwardedCopy, Delivery } from "../delivery/delivery.ts";
import { withoutHistory, withoutMessage, type Header } from "./retry-headers.ts";
import type { RetryTopics, RoutingDecision } from "./retry-topics.ts";
import type { RetryTopic } from "./topic-chain.ts";

/**
 * Forwards a failed record to the next retry topic, or a poison pill to the dead-letter topic. The
 * record counts as processed once its copy is written. `from` is the retry topic being read, or
 * undefined for the source topic.
 */
export function forwardingPolicy(topics: RetryTopics, from: RetryTopic | undefined): FailurePolicy {
  const failed = (delivery: Delivery, thrown: unknown): FailureOutcome => {
    const { record, attempt, usedAttempts } = delivery;
    const decision = topics.decide(record, { from, attempt: usedAttempts, thrown });
    topics.options.events.emit("failed", { record, attempt, error: decision.failure });
    if (decision.copy !== undefined) return copyOf(topics, decision);

    topics.report(decision);
    return "done";
  };

  // A retry topic has one delay for all its records, so a record with its own waits in place.
  return withHolds({ failed }, topics.options, {
    attempts: topics.chain.attempts,
    hasExpired: ({ record }) => topics.hasExpired(record, from),
  });
}

/** Returns the copy of a decision that has one. Writing it reports the decision. */
export function copyOf(topics: RetryTopics, decision: RoutingDecision): ForwardedCopy {
  const record = decision.copy!;
  return { record, smaller: smallerForms(record), written: () => topics.report(decision) };
}

/** Returns smaller fallbacks: compressed, then without diagnostic headers. User data is kept. */
function smallerForms(record: ForwardedCopy["record"]): CopyForm[] {
  const all = record.headers as readonly Header[];
  const message = withoutHistory(all);
  const headers = { all, message, none: withoutMessage(message) };
  return smallerCopyForms.map(({ compression, keeps }) => ({
    compression,
    record: { ...record, headers: headers[keeps] },
  }));
}
