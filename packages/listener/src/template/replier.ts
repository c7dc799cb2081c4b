import type { Kafka, Producer, ProducerRecord } from "@naru/client";
import { messageOf, type Logger } from "@naru/runtime";
import { clusterBehind, isTooLarge } from "@naru/client/parts";
import type { Call, FailureOutcome, FailurePolicy } from "../attempts/attempts.ts";
import { RetryInPlace } from "../attempts/retry-in-place.ts";
import type { Delivery } from "../delivery/delivery.ts";
import { failureOf } from "../delivery/failure.ts";
import type { Emitter, ListenerEvents } from "../events.ts";
import type { ListenerLogger } from "../listener-logger.ts";
import { currentTransaction } from "../transactions/handler-transaction.ts";
import { payloadOf, type PayloadOptions } from "./payload.ts";
import { replyHeaders, errorHeaders, replyAddressOf, type ReplyAddress } from "./reply-headers.ts";

/** Limits how long an undeliverable reply blocks its partition. The requester has timed out. */
const REPLY_TIMEOUT_MS = 10_000;

/**
 * Replies to each request with the handler's result or error. A request is attempted once, and the
 * requester decides how to handle a failure. The request counts as processed after the reply is
 * sent.
 */
export class Replier implements FailurePolicy {
  readonly #kafka: Kafka;
  readonly #logger: Logger;
  readonly #events: Emitter<ListenerEvents>;
  /** The failure policy for records without a reply address. */
  readonly #noReplyPolicy: FailurePolicy;
  #producer: Producer | undefined;

  constructor(kafka: Kafka, logger: ListenerLogger, events: Emitter<ListenerEvents>) {
    const { clock, random } = kafka.runtime;
    this.#kafka = kafka;
    this.#logger = logger;
    this.#events = events;
    this.#noReplyPolicy = new RetryInPlace({
      attempts: 1,
      clock,
      random,
      logger,
      events,
    });
  }

  /** Wraps a handler call so that its result is sent as the reply. */
  withReply(call: Call, options: PayloadOptions): Call {
    return async (delivery) => {
      const result = await call(delivery);
      const address = replyAddressOf(delivery.record.headers);
      if (address === undefined) return result;
      // An undefined result is also sent, because the requester is waiting for completion.
      const value = result === undefined ? null : payloadOf(address.topic, result, options);
      const reply = { key: delivery.record.key, value, headers: replyHeaders(address) };
      const error = await this.#send(delivery, address, reply);
      // The error is small enough to reach the caller in place of the reply.
      if (isTooLarge(error)) throw error;
      return result;
    };
  }

  async failed(delivery: Delivery, thrown: unknown): Promise<FailureOutcome> {
    const { record, attempt } = delivery;
    const address = replyAddressOf(record.headers);
    if (address === undefined) return this.#noReplyPolicy.failed(delivery, thrown);
    this.#events.emit("failed", { record, attempt, error: failureOf(thrown) });
    const reply = { value: null, headers: errorHeaders(address, thrown) };
    const error = await this.#send(delivery, address, { ...reply, key: record.key });
    if (isTooLarge(error)) await this.#send(delivery, address, reply);
    return "done";
  }

  /** Logs and returns the error of a reply that was not delivered. */
  async #send(
    { record }: Pick<Delivery, "record">,
    { topic, partition }: ReplyAddress,
    reply: Pick<ProducerRecord, "key" | "value" | "headers">,
  ): Promise<unknown> {
    this.#producer ??= this.#kafka.producer({
      lingerMs: 0,
      maxBlockMs: REPLY_TIMEOUT_MS,
      deliveryTimeoutMs: REPLY_TIMEOUT_MS,
      requestTimeoutMs: Math.min(clusterBehind(this.#kafka).requestTimeoutMs, REPLY_TIMEOUT_MS / 2),
    });

    try {
      const sender = currentTransaction(this.#kafka) ?? this.#producer;
      await sender.send({ topic, partition, ...reply });
      return undefined;
    } catch (error) {
      const location = `${record.topic}-${record.partition} at offset ${record.offset}`;
      this.#logger.error(
        `listener: the reply to ${location} was not delivered to ${topic}. ${messageOf(error)}`,
      );
      return error;
    }
  }
}
