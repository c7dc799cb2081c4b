import type { PartialFailureError } from "@naru/client";
import { isTooLarge } from "@naru/client/parts";
import { isErrorNamed, isMarkedRetriable, messageOf, reasonOf } from "@naru/runtime";
import type { FailurePolicy } from "../attempts/attempts.ts";
import { hasCode } from "../attempts/forwarding-producer.ts";
import type { Delivery, ForwardedCopy } from "../delivery/delivery.ts";
import type { Retry } from "../delivery/outcome.ts";
import { copyOf } from "./forward-record.ts";
import { prepareTopics } from "./prepare-topics.ts";
import { RetryTopics, type RetryTopicsOptions, type RoutingDecision } from "./retry-topics.ts";

/** The interval between attempts to create a topic, or to find one that an operator has created. */
const RETRY_BACKOFF_MS = 10_000;

interface ImpliedDeadLettersOptions extends Omit<RetryTopicsOptions, "retryableTopic"> {
  /** The listener's ID. */
  readonly name: string;
  /** The listener's subscription, if it is a RegExp. */
  readonly pattern: RegExp | undefined;
  /** Whether `deadLetterTopic` is false. */
  readonly isDisabled: boolean;
}

interface Problem {
  readonly text: string;
  /** Whether it ends without an operator, as an outage does. */
  readonly isTemporary: boolean;
}

interface Creation {
  readonly result: Promise<Problem | undefined>;
  /** Infinity until the creation has failed. */
  retryAtMs: number;
}

/**
 * Dead-letters the records of a listener that has not configured a dead-letter topic. The topic is
 * created at its first record, so that `start` needs no ACL for it. While it is missing, the record
 * stays unfinished, and its handler is not called again.
 */
export class ImpliedDeadLetters implements FailurePolicy {
  readonly #options: ImpliedDeadLettersOptions;
  readonly #topics: RetryTopics;
  /** By dead-letter topic. */
  readonly #creations = new Map<string, Creation>();

  constructor(options: ImpliedDeadLettersOptions) {
    this.#options = options;
    this.#topics = new RetryTopics({ ...options, retryableTopic: { attempts: 1 } });
  }

  failed(delivery: Delivery, thrown: unknown): ForwardedCopy {
    const { record, attempt, usedAttempts } = delivery;
    const decide = (): RoutingDecision =>
      this.#topics.decide(record, { from: undefined, attempt: usedAttempts, thrown });

    const decision = decide();
    const { topic } = decision.copy as { readonly topic: string };
    const { partitionCounts } = this.#topics;
    this.#options.events.emit("failed", { record, attempt, error: decision.failure });

    let lastText: string | undefined;
    const report = (problem: Problem): void => {
      delivery.stopReason = problem.isTemporary ? undefined : problem.text;
      if (problem.text !== lastText) this.#log(decision, problem);
      lastText = problem.text;
    };

    const prepare = async (): Promise<ForwardedCopy | Retry> => {
      const creation = this.#creationOf(record.topic, topic);
      const problem = await creation.result;
      // The partition of the copy depends on the topic's partition count.
      if (problem === undefined) return { ...copyOf(this.#topics, decide()), failed };

      report(problem);
      return { retryAtMs: creation.retryAtMs };
    };

    const failed = (error: unknown): ForwardedCopy => {
      delivery.stopReason = undefined;
      if (hasCode(error, "TOPIC_AUTHORIZATION_FAILED")) report(deniedWrite(topic));
      // The topic may have been deleted.
      else if (!isTooLarge(error) && partitionCounts.delete(topic)) this.#creations.delete(topic);
      return { ...copy, prepare };
    };

    const copy = copyOf(this.#topics, decision);
    return partitionCounts.has(topic) ? { ...copy, failed } : { ...copy, prepare };
  }

  /** Returns the topic's current creation, which all of its waiting records share. */
  #creationOf(source: string, topic: string): Creation {
    const { clock } = this.#options.kafka.runtime;
    const last = this.#creations.get(topic);
    if (last !== undefined && clock.monotonicMs() < last.retryAtMs) return last;

    const creation: Creation = {
      retryAtMs: Infinity,
      result: this.#create(source, topic).then((problem) => {
        if (problem !== undefined) creation.retryAtMs = clock.monotonicMs() + RETRY_BACKOFF_MS;
        return problem;
      }),
    };
    this.#creations.set(topic, creation);
    return creation;
  }

  async #create(source: string, topic: string): Promise<Problem | undefined> {
    const conflict = this.#conflictOf(topic);
    if (conflict !== undefined) return { text: conflict, isTemporary: false };

    try {
      const counts = await prepareTopics({
        kafka: this.#options.kafka,
        listener: this.#options.name,
        sources: [source],
        suffixes: [{ suffix: topic.slice(source.length), configs: undefined }],
        options: {},
      });
      this.#topics.partitionCounts.set(topic, counts.get(topic) ?? 0);
      return undefined;
    } catch (error) {
      const { cause = error } = error as Error;
      const failure = isErrorNamed(cause, "PartialFailureError")
        ? [...(cause as PartialFailureError).failures.values()][0]
        : cause;
      const text = `the dead-letter topic ${topic} could not be created. ${messageOf(failure)}`;
      if (isMarkedRetriable(failure) || isErrorNamed(failure, "TimeoutError"))
        return { text, isTemporary: true };

      const remedy =
        " The listener continues once the topic exists and it has the Write ACL. To create the " +
        `topic, run: kafka-topics.sh --bootstrap-server ... --create --topic ${topic}`;
      return { text: text + remedy, isTemporary: false };
    }
  }

  #conflictOf(topic: string): string | undefined {
    const { isDisabled, pattern } = this.#options;
    if (isDisabled)
      return "deadLetterTopic is false. Remove that option, so that the record can be dead-lettered.";
    if (pattern === undefined || topic.search(pattern) < 0) return undefined;

    return (
      `the listener's RegExp matches its dead-letter topic ${topic}, so it would receive its own ` +
      "dead letters. Change the RegExp to exclude that topic."
    );
  }

  #log({ record, attempt, thrown, failure }: RoutingDecision, problem: Problem): void {
    const text =
      `${record.topic}-${record.partition} at offset ${record.offset} failed on attempt ` +
      `${attempt}: ${reasonOf(thrown, failure.message)}\nThe record stays unfinished, because ${problem.text}`;
    this.#options.logger.summarized("error", "missing dead-letter topic", text, thrown);
  }
}

function deniedWrite(topic: string): Problem {
  const text =
    `the listener may not write to the dead-letter topic ${topic}. Grant the Write ACL on that ` +
    "topic. The listener then continues by itself.";
  return { text, isTemporary: false };
}
