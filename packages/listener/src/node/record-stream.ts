import { Readable } from "node:stream";
import type { Kafka, Topic } from "@naru/client";
import { Fifo, type Clock, type Timer } from "@naru/runtime";
import { HandledRecord } from "../attempts/handled-record.ts";
import { serdeFailure } from "../attempts/handler-call.ts";
import { Emitter } from "../events.ts";
import { listenerLogger } from "../listener-logger.ts";
import type { ListenerTopics } from "../listener-options.ts";
import type { ListenerRecord } from "../listener-record.ts";
import { CLOSE_TIMEOUT_MS, ListenerContainer } from "../membership/listener-container.ts";
import { OpenRecords, type PendingRecord } from "../stream/open-records.ts";
import {
  streamSettings,
  type RecordStreamOptions,
  type StreamSettings,
} from "../stream/stream-options.ts";

/** A record of a `RecordStream`, with the function that acknowledges it. */
export interface OpenRecord<T extends string | Topic = string> {
  /** The record. Its `signal` aborts when it can no longer be acknowledged. */
  readonly record: ListenerRecord<T>;
  /** Marks the record as processed. A repeated call, or one after the signal aborts, is ignored. */
  readonly done: () => void;
}

/**
 * A `Readable` of a consumer group's records, in offset order within each partition. The committed
 * offset never passes a record whose `done` was not called. The first read joins the group.
 *
 * @example
 * ```ts
 * import { Kafka } from "naru/client";
 * import { RecordStream } from "naru/listener";
 *
 * await using kafka = new Kafka({ bootstrapServers: "localhost:9092" });
 * await using orders = new RecordStream(kafka, "orders", { groupId: "export" });
 * for await (const { record, done } of orders) {
 *   console.log(record.offset);
 *   done();
 * }
 * ```
 */
export class RecordStream<const T extends string | Topic = string> extends Readable {
  readonly #settings: StreamSettings;
  readonly #clock: Clock;
  readonly #container: ListenerContainer;
  readonly #openRecords: OpenRecords;
  /** Replaces the Readable's buffer, from which a revocation could not remove records. */
  #unread = new Fifo<PendingRecord>();
  #deserializing: PendingRecord | undefined;
  #leaseTimer: Timer | undefined;
  #isRecordRequested = false;
  #hasStarted = false;
  #leaving: Promise<void> | undefined;

  /** Throws a ConfigError if an option is invalid. */
  constructor(kafka: Kafka, topics: ListenerTopics<T>, options: RecordStreamOptions) {
    // With autoDestroy, iteration would end only after the drain, too late for a sink to flush.
    super({ objectMode: true, highWaterMark: 0, autoDestroy: false });
    this.once("end", () => this.destroy());

    const settings = streamSettings(kafka, topics, options);
    const { id, groupId, drainTimeoutMs, stuckAfterMs } = settings;
    const { pattern, names } = settings.topics;
    const { pauseWithoutSession = true } = settings.consumer ?? {};
    const { clock } = kafka.runtime;
    const logger = listenerLogger(kafka.logger, id, clock);

    this.#settings = settings;
    this.#clock = clock;
    this.#openRecords = new OpenRecords({ clock, logger, drainTimeoutMs, stuckAfterMs });
    this.#container = new ListenerContainer({
      name: id,
      kafka,
      logger,
      consumer: { ...settings.consumer, pauseWithoutSession, groupId, topics: pattern ?? names },
      concurrency: settings.concurrency,
      ordering: settings.ordering,
      isBatch: false,
      hasOpenRecords: true,
      commitIntervalMs: settings.commitIntervalMs,
      maxBufferedBytes: settings.maxBufferedBytes,
      memoryShare: 1,
      events: new Emitter(logger),
      process: (delivery, worker) =>
        new Promise((settle) => {
          delivery.beginAttempt();
          this.#unread.push({ delivery, worker, settle });
          void this.#pushNext();
        }),
      onDraining: () => this.#drain(),
      onFailure: (error: Error & { readonly code?: unknown }) =>
        void (error.code === "CLOSED" ? this.close() : this.destroy(error)),
    });
  }

  /** Ends the stream, waits for open records as a rebalance does, commits and leaves the group. */
  close(): Promise<void> {
    const groupLeft = this.#leaveGroup();
    if (!this.destroyed) this.push(null);
    return groupLeft;
  }

  /** Destroys the stream, and resolves when it has committed and left the group. */
  override async [Symbol.asyncDispose](): Promise<void> {
    this.destroy();
    await this.#leaveGroup();
  }

  /** Iterates over the records. Leaving the loop early destroys the stream. */
  override [Symbol.asyncIterator](): NodeJS.AsyncIterator<OpenRecord<T>> {
    return super[Symbol.asyncIterator]();
  }

  /** Called by Node.js to request a record. */
  override _read(): void {
    if (!this.#hasStarted) this.#start();

    this.#isRecordRequested = true;
    void this.#pushNext();
  }

  /** Called by Node.js when the stream has ended or is destroyed. */
  override _destroy(cause: Error | null, callback: (error: Error | null) => void): void {
    this.#leaveGroup().then(() => callback(cause), callback);
    if (!this.readableEnded) this.#openRecords.close();
  }

  #start(): void {
    this.#hasStarted = true;
    // `onFailure` reports a failed start.
    this.#container.start().catch(() => {});
    this.#container.lease!.watch(() => void this.#pushNext());
  }

  /** When the lease ends, takes back the open records, which may be waiting in a sink's queue. */
  #watchLease(): void {
    const lease = this.#container.lease!;
    if (!lease.isEnforced || this.#leaseTimer !== undefined) return;

    // The lease ends sooner once a shorter session timeout has been read from the broker.
    const leftMs = Math.ceil(Math.max(0, lease.endMs - this.#clock.monotonicMs()));
    this.#leaseTimer = this.#clock.schedule(
      Math.min(leftMs, lease.limits.heartbeatIntervalMs),
      () => {
        this.#leaseTimer = undefined;
        if (lease.blocksRecords()) this.#recallOpenRecords();
        else this.#watchLease();
      },
    );
  }

  #recallOpenRecords(): void {
    const interrupted = this.#deserializing === undefined ? [] : [{ ...this.#deserializing }];
    const records = [...this.#openRecords.recall(), ...interrupted, ...this.#unread];

    this.#deserializing = undefined;
    this.#unread = new Fifo();
    for (const record of records) {
      if (record.worker.isClosed) record.settle("stop");
      else this.#unread.push(record);
    }
  }

  #leaveGroup(): Promise<void> {
    const timeoutMs = 2 * this.#settings.drainTimeoutMs + CLOSE_TIMEOUT_MS;
    this.#leaving ??= this.#container.close({ timeoutMs }).finally(() => {
      this.#leaseTimer?.cancel();
      this.#openRecords.close();
    });
    return this.#leaving;
  }

  /** Releases the unread records of closed partitions, so that only open records are awaited. */
  #drain(): void {
    if (this.#deserializing?.worker.isClosed === true) this.#deserializing.settle("stop");

    for (let count = this.#unread.size; count > 0; count -= 1) {
      const next = this.#unread.shift()!;
      if (next.worker.isClosed) next.settle("stop");
      else this.#unread.push(next);
    }

    this.#openRecords.drain();
  }

  /** Deserializes one record at a time, because an asynchronous serde could reorder them. */
  async #pushNext(): Promise<void> {
    while (this.#isRecordRequested && this.#deserializing === undefined && this.#unread.size > 0) {
      const { worker } = this.#unread.peek()!;
      if (!worker.isClosed && worker.source.mayHaveMoved()) return;

      const next = this.#unread.shift()!;
      if (!worker.isClosed) this.#watchLease();
      this.#deserializing = next;
      const record = await this.#deserialize(next);
      // The record was recalled meanwhile.
      if (this.#deserializing !== next) return;

      this.#deserializing = undefined;
      if (record === undefined || next.worker.isClosed) continue;

      this.#isRecordRequested = false;
      this.push({ record, done: this.#openRecords.add(next) });
    }
  }

  /** Destroys the stream and returns undefined if a serde fails. */
  async #deserialize({ delivery, worker }: PendingRecord): Promise<HandledRecord | undefined> {
    const { record } = delivery;
    const topic = this.#settings.topics.serdes.get(record.topic);
    if (topic === undefined) return new HandledRecord(delivery, record);

    try {
      return await HandledRecord.of(delivery, record, topic);
    } catch (error) {
      if (!worker.isClosed) this.destroy(serdeFailure(record, error));
      return undefined;
    }
  }
}
