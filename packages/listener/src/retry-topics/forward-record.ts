import { smallerCopyForms } from "@naru/client/parts";
import type { FailureOutcome, FailurePolicy } from "../attempts/attempts.ts";
import type { CopyForm, ForwardedCopy, Delivery } from "../delivery/delivery.ts";
import type { Retry } from "../delivery/outcome.ts";
import { holdDelayOf } from "../hold-and-reject.ts";
import { withoutHistory, withoutMessage, type Header } from "./retry-headers.ts";
import type { RetryTopics, RoutingDecision } from "./retry-topics.ts";
import type { RetryTopic } from "./topic-chain.ts";

/**
 * Forwards a failed record to the next retry topic, or a poison pill to the dead-letter topic. The
 * record counts as processed once its copy is written.
 */
export class ForwardRecord implements FailurePolicy {
  readonly #topics: RetryTopics;
  readonly #from: RetryTopic | undefined;

  /** `from` is the retry topic being read, or undefined for the source topic. */
  constructor(topics: RetryTopics, from: RetryTopic | undefined) {
    this.#topics = topics;
    this.#from = from;
  }

  failed(delivery: Delivery, thrown: unknown): FailureOutcome {
    const { record, attempt } = delivery;
    const decision = this.#topics.decide(record, { from: this.#from, attempt, thrown });
    this.#topics.options.events.emit("failed", { record, attempt, error: decision.failure });

    const heldMs = holdDelayOf(thrown);
    if (heldMs !== undefined && !decision.isDead) {
      delivery.failure = decision.failure;
      return this.#holdInPlace(delivery, heldMs);
    }

    if (decision.copy !== undefined) return copyOf(this.#topics, decision);

    this.#topics.report(decision);
    return "done";
  }

  /** A retry topic has one delay for all its records, so a record with its own waits in place. */
  #holdInPlace({ record, attempt }: Delivery, delayMs: number): Retry {
    const { kafka, events } = this.#topics.options;
    events.emit("retried", { record, attempt: attempt + 1, delayMs, topic: undefined });
    return { retryAtMs: kafka.runtime.clock.monotonicMs() + delayMs, isRequested: true };
  }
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
