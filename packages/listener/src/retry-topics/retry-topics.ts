import type { ProducerRecord } from "@naru/client";
import { reasonOf } from "@naru/runtime";
import { withJitter } from "../backoff.ts";
import type { Failure, RawRecord } from "../delivery/delivery.ts";
import { failureOf } from "../delivery/failure.ts";
import { isHold } from "../hold-and-reject.ts";
import type { ListenerContext } from "../listener-context.ts";
import type { RetryableTopicOptions } from "../retryable-topic-options.ts";
import { firstWrittenMs, headersOfCopy } from "./retry-headers.ts";
import { route, type FailedAttempt } from "./routing.ts";
import { topicChain, type RetryTopic, type TopicChain } from "./topic-chain.ts";

export interface RetryTopicsOptions extends ListenerContext {
  /** The group of the source topic. The chain's groups append their topic's suffix to it. */
  readonly groupId: string;
  readonly retryableTopic: RetryableTopicOptions;
  /** The listener's delay, which does not count toward the timeout. */
  readonly delayMs?: number | undefined;
}

/** The routing decision for a failed record. */
export interface RoutingDecision {
  readonly record: RawRecord;
  readonly thrown: unknown;
  readonly failure: Failure;
  /** The number of the failed attempt. */
  readonly attempt: number;
  readonly isDead: boolean;
  /** The delay before the next attempt. */
  readonly delayMs: number;
  /** The record to forward. undefined if no attempts remain and there is no dead-letter topic. */
  readonly copy: ProducerRecord | undefined;
}

/** Routes a listener's failed records to its retry and dead-letter topics, and reports them. */
export class RetryTopics {
  readonly options: RetryTopicsOptions;
  readonly chain: TopicChain;
  /** The partition count of each topic in the chain, filled in at startup. */
  readonly partitionCounts = new Map<string, number>();

  constructor(options: RetryTopicsOptions) {
    this.options = options;
    this.chain = topicChain(options.retryableTopic);
  }

  /** Decides where a failed record goes and builds its copy, without sending it. */
  decide(record: RawRecord, failedAttempt: Omit<FailedAttempt, "ageMs">): RoutingDecision {
    const { kafka, groupId, retryableTopic } = this.options;
    const { clock, random } = kafka.runtime;
    const { from, attempt, thrown } = failedAttempt;

    const nowMs = clock.nowMs();
    const ageMs = this.#ageOf(record, from);
    const next = route(this.chain, retryableTopic, { from, attempt, thrown, ageMs });

    const failure = failureOf(thrown);
    const delayMs =
      next.kind === "retry"
        ? withJitter(next.topic.delayMs, retryableTopic.backoff ?? {}, random)
        : 0;
    const decision = { record, thrown, failure, attempt, isDead: next.kind === "dead", delayMs };
    if (next.topic === undefined) return { ...decision, copy: undefined };

    const topic = sourceOf(record.topic, from) + next.topic.suffix;
    const headers = headersOfCopy(record, {
      groupId,
      topic,
      attempt: attempt + 1,
      failure,
      dueMs: nowMs + delayMs,
      isFirst: from === undefined,
    });
    const partition = this.#targetPartition(topic, record.partition);
    const { key, value } = record.raw;
    return { ...decision, copy: { topic, partition, key, value, headers } };
  }

  /** Returns whether a record is older than `retryableTopic.timeout`. */
  hasExpired(record: RawRecord, from: RetryTopic | undefined): boolean {
    return this.#ageOf(record, from) > (this.options.retryableTopic.timeout ?? Infinity);
  }

  /** Logs the outcome and emits its event. Called after the copy is written. */
  report({ record, thrown, failure, attempt, isDead, delayMs, copy }: RoutingDecision): void {
    const { events, logger } = this.options;
    const level = isDead ? "error" : isHold(thrown) ? "info" : "warn";
    const action = isDead
      ? copy === undefined
        ? "is dropped because there is no dead-letter topic"
        : `was sent to dead-letter topic ${copy.topic}`
      : `will be retried in ${delayMs} ms from ${copy?.topic}`;
    const location = `${record.topic}-${record.partition} at offset ${record.offset}`;
    const reason = reasonOf(thrown, failure.message);
    const text = `${location} failed on attempt ${attempt} and ${action}. ${reason}`;
    if (isDead) logger.failed(level, text, thrown);
    else logger.summarized(level, `retry after ${failure.name}`, text, thrown);

    if (isDead) events.emit("dead", { record, error: failure, topic: copy?.topic });
    else events.emit("retried", { record, attempt: attempt + 1, delayMs, topic: copy?.topic });
  }

  #ageOf(record: RawRecord, from: RetryTopic | undefined): number {
    const { kafka, delayMs = 0 } = this.options;
    const writtenMs = from === undefined ? record.timestamp : firstWrittenMs(record);
    return kafka.runtime.clock.nowMs() - writtenMs - delayMs;
  }

  /** Keeps the partition number, as Spring does. If it does not exist, the producer chooses one. */
  #targetPartition(topic: string, partition: number): number | undefined {
    return partition < (this.partitionCounts.get(topic) ?? 0) ? partition : undefined;
  }
}

/** Returns the source topic's name by removing the retry topic's suffix. */
function sourceOf(topic: string, from: RetryTopic | undefined): string {
  return from === undefined ? topic : topic.slice(0, -from.suffix.length);
}
