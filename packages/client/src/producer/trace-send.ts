import type { Clock } from "@naru/runtime";
import type { TopicPartition } from "../consumer/topic-partition.ts";
import { diagnostics, type SendMessage, type SendOutcome } from "../diagnostics.ts";
import type { ProducerRecord } from "../records/producer-record.ts";
import type { Topic } from "../serdes/topic.ts";
import type { SendContext } from "./outgoing-record.ts";
import type { SendCall } from "./producer-batch.ts";

const sendChannel = diagnostics["naru:client:send"];

/**
 * Publishes a record on the send diagnostics channel. Returns a context with the headers that
 * tracers added, and a call that reports the outcome to them.
 */
export function traceSend(
  record: ProducerRecord<string | Topic>,
  context: SendContext,
  clock: Clock,
): SendContext {
  if (!sendChannel.hasSubscribers) return context;
  const message: SendMessage = { record, headers: [], onSettled: undefined };
  sendChannel.publish(message);
  const { headers, onSettled } = message;
  const call =
    onSettled === undefined ? context.call : new TracedSend(context.call, onSettled, clock);
  return { ...context, headers, call };
}

class TracedSend implements SendCall {
  readonly #call: SendCall;
  readonly #onSettled: (outcome: SendOutcome) => void;
  readonly #clock: Clock;
  readonly #beganMs: number;

  constructor(call: SendCall, onSettled: (outcome: SendOutcome) => void, clock: Clock) {
    this.#call = call;
    this.#onSettled = onSettled;
    this.#clock = clock;
    this.#beganMs = clock.monotonicMs();
  }

  delivered(
    index: number,
    topicPartition: TopicPartition,
    offset: number,
    logAppendTimeMs: number,
  ): void {
    this.#finish({ partition: topicPartition.partition, offset, error: undefined });
    this.#call.delivered(index, topicPartition, offset, logAppendTimeMs);
  }

  failed(index: number, error: Error, mayHaveBeenWritten: boolean): void {
    this.#finish({ partition: -1, offset: -1, error });
    this.#call.failed(index, error, mayHaveBeenWritten);
  }

  #finish(outcome: Omit<SendOutcome, "durationMs">): void {
    this.#onSettled({ ...outcome, durationMs: this.#clock.monotonicMs() - this.#beganMs });
  }
}
