import type { Kafka, Producer, RecordMetadata, SendOptions, Serde, Topic } from "@naru/client";
import type { Attempt } from "../listener-record.ts";
import { checkKafka } from "../settings/check-kafka.ts";
import { traceSends } from "../telemetry/traced-sends.ts";
import {
  transactionOf,
  usesTransactions,
  type HandlerTransaction,
} from "../transactions/handler-transaction.ts";
import { errorOf } from "./reply-headers.ts";
import { Requests, type RequestOptions } from "./requests.ts";
import { templateOptions, type KafkaTemplateOptions } from "./template-options.ts";
import {
  isRecord,
  recordOf,
  type KeyFor,
  type RecordOrTopic,
  type TemplateRecord,
  type ValueFor,
} from "./template-record.ts";
import { TemplateTransactions } from "./template-transactions.ts";

/** Sends records in one specific transaction, from any async context. */
export type TransactionTemplate = Pick<KafkaTemplate, "send" | "sendDefault">;

/**
 * Sends records, like Spring's `KafkaTemplate`. It creates its own producer on the first send, and
 * closes with its `Kafka`. Once that `Kafka` uses transactions, every send must name its
 * transaction through `inTransaction` or `inTransactionOf`.
 *
 * @example
 * ```ts
 * import { Kafka } from "naru/client";
 * import { KafkaTemplate } from "naru/listener";
 *
 * await using kafka = new Kafka({ bootstrapServers: "localhost:9092" });
 * await new KafkaTemplate(kafka).send("order-events", "100", { kind: "created" });
 * ```
 */
export class KafkaTemplate {
  readonly #kafka: Kafka;
  #producer: Producer | undefined;
  #requests: Requests | undefined;
  readonly #transactions: TemplateTransactions;
  readonly #options: KafkaTemplateOptions;

  constructor(kafka: Kafka, options: KafkaTemplateOptions = {}) {
    checkKafka(kafka, "KafkaTemplate");
    this.#kafka = kafka;
    this.#options = templateOptions(kafka, options);
    this.#transactions = new TemplateTransactions(kafka, this.#options);
  }

  /**
   * Sends a record and resolves to its metadata. With a topic name, strings and bytes are sent
   * unchanged and other values as JSON. With a `topic(...)`, its serdes are used. Null is a
   * tombstone.
   */
  send<T extends string | Topic>(topic: T, value: ValueFor<T>): Promise<RecordMetadata>;
  send<T extends string | Topic>(
    topic: T,
    key: KeyFor<T>,
    value: ValueFor<T>,
  ): Promise<RecordMetadata>;
  send<T extends string | Topic>(
    topic: T,
    partition: number | undefined,
    key: KeyFor<T>,
    value: ValueFor<T>,
  ): Promise<RecordMetadata>;
  send<T extends string | Topic>(
    record: TemplateRecord<T>,
    options?: SendOptions,
  ): Promise<RecordMetadata>;
  send(recordOrTopic: RecordOrTopic, ...args: readonly unknown[]): Promise<RecordMetadata> {
    if (usesTransactions(this.#kafka)) return rejectUnbound("send");
    return this.#send(recordOrTopic, args, undefined);
  }

  /** Sends to the topic set by the `defaultTopic` option or by `spring.kafka.template`. */
  sendDefault(value: ValueFor<string>): Promise<RecordMetadata>;
  sendDefault(key: KeyFor<string>, value: ValueFor<string>): Promise<RecordMetadata>;
  sendDefault(
    partition: number | undefined,
    key: KeyFor<string>,
    value: ValueFor<string>,
  ): Promise<RecordMetadata>;
  async sendDefault(...args: readonly unknown[]): Promise<RecordMetadata> {
    if (usesTransactions(this.#kafka)) return rejectUnbound("sendDefault");
    return this.#send(this.#defaultTopic, args, undefined);
  }

  /**
   * Runs `callback` in a new transaction, and commits the sends of its argument atomically. If
   * `callback` throws, read_committed consumers see none of them.
   */
  inTransaction<Result>(
    callback: (transaction: TransactionTemplate) => Promise<Result> | Result,
  ): Promise<Result> {
    return this.#transactions.run((transaction) => callback(this.#boundTo(transaction)));
  }

  /**
   * Returns a template that is bound to the transaction of a handler call. `input` is the record or
   * batch that a transactional listener of the same `Kafka` passed to the handler.
   */
  inTransactionOf(input: Pick<Attempt, "signal">): TransactionTemplate {
    const transaction = transactionOf(input);
    if (transaction?.kafka === this.#kafka) return this.#boundTo(transaction);

    throw new TypeError(
      "inTransactionOf: the argument has no transaction of this template's Kafka instance. Set " +
        "transactional: true on the listener, and pass the handler's record or batch, not a copy.",
    );
  }

  /**
   * Sends buffered records immediately. Resolves when all earlier sends have succeeded or failed.
   */
  async flush(): Promise<void> {
    await this.#producer?.flush();
  }

  /**
   * Sends a request and resolves to the listener's reply, as a string or deserialized by `serde`.
   * Rejects with the name of the error that the listener threw, or with a TimeoutError if no reply
   * arrives in time. A request is never transactional, because the listener could not read it
   * before the commit.
   */
  sendAndReceive<T extends string | Topic, Reply>(
    topic: T,
    key: KeyFor<T>,
    request: ValueFor<T>,
    options: RequestOptions & { readonly serde: Serde<never, Reply> },
  ): Promise<Reply | null>;
  sendAndReceive<T extends string | Topic>(
    topic: T,
    key: KeyFor<T>,
    request: ValueFor<T>,
    options?: RequestOptions,
  ): Promise<string>;
  async sendAndReceive(
    topic: string | Topic,
    key: unknown,
    request: unknown,
    options: RequestOptions & { readonly serde?: Serde<never, unknown> } = {},
  ): Promise<unknown> {
    this.#requests ??= new Requests(this.#kafka);
    const record = recordOf(topic, [key, request], this.#options);
    const reply = await this.#requests.request(record, this.#lazyProducer, options);
    const { value, headers } = reply;
    const error = errorOf(headers);
    if (error !== undefined) throw error;
    if (options.serde === undefined) return value?.toString() ?? "";
    return value && options.serde.deserialize(value, { topic: reply.topic, headers, isKey: false });
  }

  #boundTo(transaction: HandlerTransaction): TransactionTemplate {
    return {
      send: (recordOrTopic: RecordOrTopic, ...args: readonly unknown[]) =>
        this.#send(recordOrTopic, args, transaction),
      sendDefault: (...args: readonly unknown[]) =>
        transaction.include(Promise.try(() => this.#send(this.#defaultTopic, args, transaction))),
    };
  }

  get #defaultTopic(): string {
    const { defaultTopic } = this.#options;
    if (defaultTopic !== undefined) return defaultTopic;
    throw new TypeError(
      "this template has no default topic. Set the defaultTopic option, or use send.",
    );
  }

  #send(
    recordOrTopic: RecordOrTopic,
    args: readonly unknown[],
    transaction: HandlerTransaction | undefined,
  ): Promise<RecordMetadata> {
    const options = isRecord(recordOrTopic, args)
      ? (args[0] as SendOptions | undefined)
      : undefined;
    const send = async (sender: Pick<Producer, "send">): Promise<RecordMetadata> =>
      sender.send(recordOf(recordOrTopic, args, this.#options), options);
    return transaction === undefined
      ? send(this.#lazyProducer)
      : transaction.include(send(transaction));
  }

  get #lazyProducer(): Producer {
    if (this.#producer === undefined) {
      traceSends();
      this.#producer = this.#kafka.producer();
    }
    return this.#producer;
  }
}

async function rejectUnbound(method: string): Promise<never> {
  throw new TypeError(
    `${method} was rejected, because the template's Kafka instance uses transactions, and this ` +
      "call names none. Send with template.inTransactionOf(record) or the argument of the " +
      "inTransaction callback. To send outside a transaction, use kafka.producer().",
  );
}
