import { ClosedError, isProtocolError, ProtocolError } from "@naru/protocol";
import type { Consumer, Kafka, TopicPartition } from "@naru/client";
import { deferred, toError, type Deferred } from "@naru/runtime";
import type { RawRecord } from "../delivery/delivery.ts";
import { correlationIdOf } from "./reply-headers.ts";

/**
 * Consumes one reply topic from its end, without a group. A reply with an unknown correlation id is
 * ignored, because it is late, a duplicate, or meant for another process.
 */
export class ReplyInbox {
  readonly topic: string;
  readonly #kafka: Kafka;
  readonly #awaited = new Map<string, Deferred<RawRecord>>();
  readonly #isReady: Deferred<void> = deferred();
  #consumer: Consumer | undefined;
  #isReading = false;
  #isClosed = false;

  /** `onEnd` is called when the consumer stops. The next request then needs a new inbox. */
  constructor(kafka: Kafka, topic: string, onEnd: () => void) {
    this.#kafka = kafka;
    this.topic = topic;
    // Prevents an unhandled rejection if all requests have already timed out.
    this.#isReady.promise.catch(() => {});
    void this.#run().catch((error: unknown) => {
      onEnd();
      this.#end(toError(error));
    });
  }

  /** Resolves when the consumer is positioned, so that no reply to a later request is missed. */
  get isReady(): Promise<void> {
    return this.#isReady.promise;
  }

  /** The number of pending replies. */
  get size(): number {
    return this.#awaited.size;
  }

  await(correlationId: string, reply: Deferred<RawRecord>): void {
    this.#awaited.set(correlationId, reply);
  }

  forget(correlationId: string): void {
    this.#awaited.delete(correlationId);
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#consumer?.close();
  }

  /** Consumes replies until the inbox is closed or fails. Always rejects. */
  async #run(): Promise<never> {
    await this.#makeTopic();
    if (this.#isClosed) throw new ClosedError(`${this.topic}: the reply consumer is closed.`);

    const consumer: Consumer = this.#kafka.consumer({
      groupId: null,
      topics: [this.topic],
      // Applies to partitions that are added later, in which every record is new.
      autoOffsetReset: "earliest",
      isolationLevel: "read_committed",
      onPartitionsAssigned: (partitions) => this.#onAssigned(consumer, partitions),
    });
    this.#consumer = consumer;

    try {
      for await (const { records } of consumer.batches()) {
        for (const record of records) {
          const id = correlationIdOf(record.headers);
          if (id !== undefined) this.#awaited.get(id)?.resolve(record);
        }
      }
    } finally {
      void consumer.close();
    }
    throw new ClosedError(`${this.topic}: the client was closed before a reply arrived.`);
  }

  async #onAssigned(consumer: Consumer, partitions: readonly TopicPartition[]): Promise<void> {
    if (this.#isReading || partitions.length === 0) return;
    await consumer.seekToEnd(partitions);
    this.#isReading = true;
    this.#isReady.resolve();
  }

  async #makeTopic(): Promise<void> {
    const admin = this.#kafka.admin();
    const name = this.topic;

    try {
      await admin.describeTopic(name);
    } catch (error) {
      if (!hasProtocolCode(error, "UNKNOWN_TOPIC_OR_PARTITION")) throw error;
      try {
        await admin.createTopic({ name });
      } catch (refusal) {
        if (hasProtocolCode(refusal, "TOPIC_ALREADY_EXISTS")) return;
        if (!isProtocolError(refusal)) throw refusal;

        throw new ProtocolError(
          refusal.code,
          `reply topic ${name} does not exist and could not be created. ${refusal.message} ` +
            "Create it, or set the replyTopic option to another topic.",
          { cause: refusal },
        );
      }
    }
  }

  #end(error: Error): void {
    this.#isReady.reject(error);
    for (const reply of this.#awaited.values()) reply.reject(error);
    this.#awaited.clear();
  }
}

function hasProtocolCode(error: unknown, code: ProtocolError["code"]): boolean {
  return isProtocolError(error) && error.code === code;
}
