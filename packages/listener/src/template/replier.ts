import type { Producer, ProducerRecord } from "@naru/client";
import { describeThrown, messageOf, reasonOf } from "@naru/runtime";
import { clusterBehind, isTooLarge } from "@naru/client/parts";
import type { Call, FailureOutcome, FailurePolicy } from "../attempts/attempts.ts";
import type { Delivery, Failure } from "../delivery/delivery.ts";
import { failureOf } from "../delivery/failure.ts";
import type { AttemptTransaction } from "../delivery/work-item.ts";
import { isReject, throwIfFailure } from "../hold-and-reject.ts";
import type { ListenerContext } from "../listener-context.ts";
import { payloadOf, type PayloadOptions } from "./payload.ts";
import { replyHeaders, errorHeaders, replyAddressOf, type ReplyAddress } from "./reply-headers.ts";

/** Replaces an error that was not written for the caller, and so may contain secrets. */
const GENERIC_ERROR = {
  name: "Error",
  message: "the request failed in the service that handles it. That service has logged the cause.",
};

/** Limits how long an undeliverable reply blocks its partition. The requester has timed out. */
const REPLY_TIMEOUT_MS = 10_000;

/**
 * Replies to each request with the handler's result or error. A request is attempted once, and the
 * requester decides how to handle a failure. The request counts as processed after the reply is
 * sent.
 */
export class Replier implements FailurePolicy {
  readonly #context: ListenerContext;
  /** The failure policy for records without a reply address. */
  readonly #noReplyPolicy: FailurePolicy;
  /** The errors of replies that were too large. */
  readonly #sizeErrors = new WeakSet<object>();
  #producer: Producer | undefined;

  constructor(context: ListenerContext, noReplyPolicy: FailurePolicy) {
    this.#context = context;
    this.#noReplyPolicy = noReplyPolicy;
  }

  /** Wraps a handler call so that its result is sent as the reply. */
  withReply(call: Call, options: PayloadOptions): Call {
    return async (delivery) => {
      const { transaction } = delivery;
      const result = await call(delivery);
      throwIfFailure(result);

      const address = replyAddressOf(delivery.record.headers);
      if (address === undefined) return result;
      // An undefined result is also sent, because the requester is waiting for completion.
      const value = result === undefined ? null : payloadOf(address.topic, result, options);
      const reply = { key: delivery.record.key, value, headers: replyHeaders(address) };
      const error = await this.#send(delivery, address, reply, transaction);
      if (!isTooLarge(error)) return result;

      // The error is small enough to reach the caller in place of the reply.
      this.#sizeErrors.add(error as object);
      throw error;
    };
  }

  async failed(delivery: Delivery, thrown: unknown): Promise<FailureOutcome> {
    const { record, attempt } = delivery;
    const address = replyAddressOf(record.headers);
    if (address === undefined) return this.#noReplyPolicy.failed(delivery, thrown);
    this.#context.events.emit("failed", { record, attempt, error: failureOf(thrown) });
    const reply = { value: null, headers: errorHeaders(address, this.#errorFor(delivery, thrown)) };
    const error = await this.#send(delivery, address, { ...reply, key: record.key });
    if (isTooLarge(error)) await this.#send(delivery, address, reply);
    return "done";
  }

  /** Returns the error that the caller gets. Any error that it does not get is logged. */
  #errorFor({ record }: Delivery, thrown: unknown): Failure {
    if (isReject(thrown) || isRpcException(thrown) || this.#sizeErrors.has(thrown as object))
      return describeThrown(thrown);

    const failure = failureOf(thrown);
    const text =
      `the request in ${record.topic}-${record.partition} at offset ${record.offset} failed, ` +
      `and its caller gets a generic error: ${reasonOf(thrown, failure.message)}`;
    this.#context.logger.summarized("error", `request with ${failure.name}`, text, thrown);
    return GENERIC_ERROR;
  }

  /** Logs and returns the error of a reply that was not delivered. */
  async #send(
    { record }: Pick<Delivery, "record">,
    { topic, partition }: ReplyAddress,
    reply: Pick<ProducerRecord, "key" | "value" | "headers">,
    transaction?: AttemptTransaction,
  ): Promise<unknown> {
    const { kafka, logger } = this.#context;
    this.#producer ??= kafka.producer({
      lingerMs: 0,
      maxBlockMs: REPLY_TIMEOUT_MS,
      deliveryTimeoutMs: REPLY_TIMEOUT_MS,
      requestTimeoutMs: Math.min(clusterBehind(kafka).requestTimeoutMs, REPLY_TIMEOUT_MS / 2),
    });

    try {
      await (transaction ?? this.#producer).send({ topic, partition, ...reply });
      return undefined;
    } catch (error) {
      const location = `${record.topic}-${record.partition} at offset ${record.offset}`;
      logger.error(
        `listener: the reply to ${location} was not delivered to ${topic}. ${messageOf(error)}`,
      );
      return error;
    }
  }
}

/** Recognizes NestJS's class by its name, because this package does not depend on NestJS. */
function isRpcException(thrown: unknown): boolean {
  try {
    for (let each = Object(thrown) as object | null; each; each = Reflect.getPrototypeOf(each))
      if (each.constructor?.name === "RpcException") return true;
  } catch {
    // A handler can throw any value, including a revoked proxy.
  }
  return false;
}
