import { DeadLetterHeaders } from "@naru/protocol/dead-letter-headers";
import type { Clock } from "@naru/runtime";
import type { Delivery, RawRecord } from "../delivery/delivery.ts";
import type { RecordPosition } from "../listener-record.ts";
import type { Process } from "../scheduling/work-queue.ts";
import { attemptOf, dueMsOf, isForOtherGroup } from "./retry-headers.ts";
import type { RetryTopic } from "./topic-chain.ts";

export interface RetryProcessorOptions {
  readonly clock: Clock;
  readonly groupId: string;
  /** Its delay is the maximum for a record, counted from the forwarded record's timestamp. */
  readonly topic: Pick<RetryTopic, "suffix" | "delayMs">;
}

/** Processes the records of a retry topic, each at its due time and with its attempt number. */
export function retryTopicProcessor(
  { clock, groupId, topic }: RetryProcessorOptions,
  process: Process,
): Process {
  return (delivery, worker) => {
    const { record } = delivery;
    if (isForOtherGroup(record, groupId)) return "done";
    // Add 1 ms because timestamps are truncated to whole milliseconds, and a retry must not be
    // early.
    const waitMs = dueMs(record, topic.delayMs) + 1 - clock.nowMs();
    if (waitMs > 0) return { retryAtMs: clock.monotonicMs() + waitMs };
    if (delivery.pastAttempts === 0) {
      delivery.pastAttempts = attemptOf(record) - 1;
      delivery.origin = originOf(record, topic.suffix);
      readFailure(delivery);
    }
    return process(delivery, worker);
  };
}

/** Processes dead letters. The handler receives the original error, and attempts count from 1. */
export function deadLetterProcessor(groupId: string, process: Process): Process {
  return (delivery, worker) => {
    if (isForOtherGroup(delivery.record, groupId)) return "done";
    readFailure(delivery);
    return process(delivery, worker);
  };
}

/** Returns the due time. Any producer can write the header, so the topic's delay caps it. */
function dueMs(record: RawRecord, delayMs: number): number {
  return Math.min(dueMsOf(record) ?? 0, record.timestamp + delayMs);
}

/** Any producer can write the headers, so they cannot name the topic. -1 is an unknown number. */
function originOf(record: RawRecord, suffix: string): RecordPosition {
  const topic = record.topic.slice(0, -suffix.length);
  const { origin } = new DeadLetterHeaders(record.headers);
  const { partition = -1, offset = -1 } = origin?.topic === topic ? origin : {};
  return { topic, partition, offset };
}

function readFailure(delivery: Delivery): void {
  delivery.failure ??= new DeadLetterHeaders(delivery.record.headers).failure;
}
