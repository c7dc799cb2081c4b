import { toError, type Clock } from "@naru/runtime";
import { ClosedError, ProtocolError } from "@naru/protocol";
import type { Cluster } from "../cluster/cluster.ts";
import type { ProducerRecord } from "../records/producer-record.ts";
import type { RecordMetadata, SentRecords } from "../records/record-metadata.ts";
import { SerdeRetries } from "../serdes/serde-retries.ts";
import type { Topic } from "../serdes/topic.ts";
import { TimeSlice } from "../time-slice.ts";
import { traceSend } from "./trace-send.ts";
import {
  outgoingRecord,
  topicNameOf,
  type PendingRecord,
  type SendContext,
} from "./outgoing-record.ts";
import type { OutgoingRecord, SendCall } from "./producer-batch.ts";
import type { ProducerSettings } from "./producer-options.ts";
import type { ProducerTopic } from "./producer-topic.ts";
import type { ProducerTopics } from "./producer-topics.ts";
import type { RecordAccumulator } from "./record-accumulator.ts";
import { recordBytes, recordBytesAtMost } from "./record-bytes.ts";
import { sendAllOf, type RecordSource } from "./send-all.ts";
import { MultiSend, SingleSend } from "./send-calls.ts";
import { queuedPartitionError, sendDelayOf, type SendDelay } from "./send-delay.ts";
import { sendError } from "./send-error.ts";
import type { AnyRecords, SendOptions } from "./send-records.ts";
import { sendWithTimeout } from "./send-timeout.ts";
import { failWaitingRecord, WaitingRecords, type WaitingRecord } from "./waiting-records.ts";

const BEFORE_COMPRESSION =
  " This limit applies before compression, so raise it for such records. The topic's " +
  "max.message.bytes applies after compression.";

export interface RecordIntakeOptions {
  readonly cluster: Cluster;
  readonly settings: ProducerSettings;
  readonly topics: ProducerTopics;
  readonly accumulator: RecordAccumulator;
  /** Wakes the sender when a batch is created or full, or when the buffer is exhausted. */
  readonly wake: () => void;
  /** Called when a record has to wait for the metadata of its topic. */
  readonly onMetadataRequest: () => void;
}

/** Maximum number of `sendAll` records that asynchronous serdes process concurrently. */
const SERIALIZING_COUNT_MAX = 100;

/**
 * Serializes the records of `send` and appends them to batches. A record waits in order while its
 * topic has no metadata, its serde is pending, or `buffer.memory` is full.
 */
export class RecordIntake {
  readonly waiting: WaitingRecords;
  /** When true, new records are rejected. */
  isClosed = false;
  readonly #options: RecordIntakeOptions;
  /**
   * A field, because V8 makes a runtime call for a private getter and this is read for every
   * record.
   */
  readonly #clock: Clock;
  readonly #recheckedTopics = new Set<string>();

  constructor(options: RecordIntakeOptions) {
    const { cluster, settings, topics } = options;
    this.#options = options;
    this.#clock = cluster.runtime.clock;
    this.waiting = new WaitingRecords(cluster.runtime.clock, settings.maxBlockMs, (topic) =>
      topics.blockedError(topic),
    );
  }

  send(records: AnyRecords, options?: SendOptions): Promise<RecordMetadata | SentRecords> {
    const signal = options?.signal;
    const timeoutMs = options?.timeoutMs;
    if (timeoutMs === undefined) return this.#send(records, signal);

    const timeout = { timeoutMs, signal, describeDelay: () => this.#delayOf(records) };
    return sendWithTimeout(this.#clock, timeout, this.#send.bind(this, records));
  }

  #delayOf(records: AnyRecords): SendDelay {
    const { cluster, accumulator } = this.#options;
    // This runs in a timer, so it must not throw for an invalid record.
    const names = [records]
      .flat()
      .map((record: Partial<ProducerRecord<string | Topic>> | undefined) =>
        typeof record?.topic === "string" ? record.topic : record?.topic?.name,
      );
    return sendDelayOf(cluster, queuedPartitionError(accumulator, new Set(names)));
  }

  #send(
    records: AnyRecords,
    signal: AbortSignal | undefined,
  ): Promise<RecordMetadata | SentRecords> {
    if (signal?.aborted === true) return Promise.reject(sendError(toError(signal.reason), false));

    // The waiting records are tracked only if a signal can cancel them.
    const waiting: WaitingRecord[] | undefined = signal === undefined ? undefined : [];
    const sent = isRecordArray(records)
      ? this.#sendMany(records, waiting)
      : this.#sendOne(records, waiting);
    if (signal !== undefined && waiting !== undefined) this.#cancelOnAbort(waiting, signal, sent);
    return sent;
  }

  sendAll<T extends string | Topic>(
    source: RecordSource<T>,
    signal: AbortSignal | undefined,
  ): Promise<number> {
    const waiting: WaitingRecord[] = [];
    return sendAllOf(source, { signal, slice: new TimeSlice(this.#clock) }, (record, call) => {
      const nowMs = this.#clock.nowMs();
      this.#appendOrWait(
        record as ProducerRecord<string | Topic>,
        { call, index: 0, nowMs },
        waiting,
      );

      // Waiting records do not count toward `buffer.memory`, so the source must pause for them.
      if (waiting.at(-1)?.isReady !== true && waiting.length < SERIALIZING_COUNT_MAX)
        return undefined;
      waiting.length = 0;
      return this.waiting.drained();
    });
  }

  /** Sends a record and reports its outcome to `call`, which may happen before this returns. */
  sendWithCall(record: ProducerRecord<string | Topic>, call: SendCall): void {
    this.#appendOrWait(record, { call, index: 0, nowMs: this.#clock.nowMs() }, undefined);
  }

  #sendOne(
    record: ProducerRecord<string | Topic>,
    waiting: WaitingRecord[] | undefined,
  ): Promise<RecordMetadata> {
    const nowMs = this.#clock.nowMs();
    return new Promise((resolve, reject) => {
      const call = new SingleSend(record.timestamp ?? nowMs, resolve, reject);
      this.#appendOrWait(record, { call, index: 0, nowMs }, waiting);
    });
  }

  #sendMany(
    records: readonly ProducerRecord<string | Topic>[],
    waiting: WaitingRecord[] | undefined,
  ): Promise<SentRecords> {
    const nowMs = this.#clock.nowMs();
    return new Promise((resolve, reject) => {
      const timestamps = records.map(({ timestamp }) => timestamp ?? nowMs);
      const call = new MultiSend(timestamps, resolve, reject);
      if (records.length === 0) resolve(call);

      for (let index = 0; index < records.length; index += 1) {
        this.#appendOrWait(records[index]!, { call, index, nowMs }, waiting);
      }
    });
  }

  /**
   * Appends a record to a batch, or adds it to the waiting records. An error fails only this
   * record.
   */
  #appendOrWait(
    record: ProducerRecord<string | Topic>,
    untraced: SendContext,
    waiting: WaitingRecord[] | undefined,
  ): void {
    let context = untraced;
    try {
      const topic = topicNameOf(record);
      context = traceSend(record, untraced, this.#clock);
      if (this.isClosed) throw new ClosedError("the producer is closed and cannot send records.");

      let outgoing = outgoingRecord(record, context);
      if (record.partition !== undefined) outgoing = this.#withPartitionKnown(topic, outgoing);

      if ("ready" in outgoing) {
        const entry = this.#waitUntilReady(topic, outgoing);
        waiting?.push(entry);
      } else if (this.waiting.has(topic) || !this.#tryAppend(topic, outgoing)) {
        const entry = this.waiting.add(topic, outgoing);
        waiting?.push(entry);
        this.#requestMetadata(topic);
      }
    } catch (error) {
      context.call.failed(context.index, toError(error), false);
    }
  }

  /**
   * Delays a record for an unknown partition until a metadata refresh, because partitions may have
   * been added.
   */
  #withPartitionKnown(
    topic: string,
    outgoing: OutgoingRecord | PendingRecord,
  ): OutgoingRecord | PendingRecord {
    const { metadata, updates } = this.#options.cluster;
    const record = "ready" in outgoing ? outgoing.record : outgoing;
    const partitionCount =
      this.#options.topics.getCached(topic)?.numPartitions ??
      metadata.topic(topic)?.partitions.length;
    if (partitionCount === undefined || record.partition < partitionCount) return outgoing;

    const ready = "ready" in outgoing ? outgoing.ready : Promise.resolve();
    const refresh = (): Promise<void> => updates.update([topic]);
    const serializeAgain = "ready" in outgoing ? outgoing.serializeAgain : undefined;
    return {
      record,
      ready: ready.then(refresh),
      serializeAgain: serializeAgain && (() => serializeAgain().then(refresh)),
    };
  }

  #waitUntilReady(topic: string, { record, ready, serializeAgain }: PendingRecord): WaitingRecord {
    const waiting = this.waiting.add(topic, record);
    waiting.isReady = false;

    const retrySerde = (error: unknown): Promise<void> => {
      if (serializeAgain === undefined) throw error;
      const clock = this.#clock;
      return new SerdeRetries({
        clock,
        logger: this.#options.cluster.logger,
        timeoutMs: waiting.deadlineMs - clock.monotonicMs(),
        isCancelled: () => !waiting.isWaiting,
      }).retryAfterError(error, serializeAgain);
    };

    ready.catch(retrySerde).then(
      () => {
        waiting.isReady = true;
        this.retryWaiting();
      },
      (error: unknown) => {
        failWaitingRecord(waiting, toError(error));
        this.retryWaiting();
      },
    );
    return waiting;
  }

  /**
   * Tries to append a record. Returns true if it was appended or failed, and false if it must wait.
   */
  #tryAppend(topic: string, record: OutgoingRecord): boolean {
    try {
      this.#checkSize(topic, record);
      const known = this.#options.topics.get(topic);
      return known !== undefined && this.#append(known, record);
    } catch (error) {
      record.call.failed(record.index, toError(error), false);
      return true;
    }
  }

  #append(topic: ProducerTopic, record: OutgoingRecord): boolean {
    const { accumulator, wake } = this.#options;
    const queue = topic.queueFor(record);
    const last = queue.batches.at(-1);
    const lastBytes = last?.sizeBytes ?? 0;

    const batch = accumulator.append(queue, record, this.#clock);
    if (batch === undefined) {
      // Queued batches must be sent to free memory.
      accumulator.isBufferExhausted = true;
      wake();
      return false;
    }

    if (record.isPlaced) topic.onBytesAppended(batch.sizeBytes - (batch === last ? lastBytes : 0));
    topic.reportBuilder.onAppend(batch);
    topic.lastUsedMs = batch.createdMs;

    // For the other records of a batch, the sender has already been woken.
    if (batch.count === 1 || accumulator.isFull(queue)) wake();
    return true;
  }

  #checkSize(topic: string, record: OutgoingRecord): void {
    const { maxRequestSize, bufferMemory, compressionType } = this.#options.settings;
    if (recordBytesAtMost(record) <= Math.min(maxRequestSize, bufferMemory)) return;

    const bytes = recordBytes(record);
    if (bytes <= maxRequestSize && bytes <= bufferMemory) return;

    const [limitBytes, configKey] =
      bytes > maxRequestSize
        ? [maxRequestSize, "max.request.size"]
        : [bufferMemory, "buffer.memory"];
    throw new ProtocolError(
      "MESSAGE_TOO_LARGE",
      `topic ${topic}: a record of up to ${bytes} bytes is too large, expected at most ` +
        `${limitBytes} (${configKey}).${compressionType === "none" ? "" : BEFORE_COMPRESSION}`,
      { topic },
    );
  }

  /** Requests the metadata of an unknown topic, and allows auto-creation. */
  #requestMetadata(topic: string): void {
    const { metadata, updates } = this.#options.cluster;
    if (metadata.topic(topic) !== undefined) return;

    if (this.#options.topics.isRejected(topic)) void this.#recheck(topic);
    else void updates.update([topic], { allowAutoTopicCreation: true });
    this.#options.onMetadataRequest();
  }

  /**
   * Requests the metadata of a rejected topic, whose ACL may have been restored. A regular update
   * would wait for `retry.backoff.ms`, and would include all other topics.
   */
  async #recheck(topic: string): Promise<void> {
    if (this.#recheckedTopics.has(topic)) return;

    const { cluster, topics } = this.#options;
    const options = { allowAutoTopicCreation: true };
    this.#recheckedTopics.add(topic);
    const view = await cluster.refresh([topic], options).catch(() => undefined);
    this.#recheckedTopics.delete(topic);

    // A regular update reports and retries a failed request.
    if (view === undefined) void cluster.updates.update([topic], options);
    else if (topics.isRejected(topic)) this.waiting.fail(topics.blockedError(topic), topic);
    else this.retryWaiting();
  }

  /** Cancels the records that are not in a batch yet when the signal aborts. */
  #cancelOnAbort(
    waiting: readonly WaitingRecord[],
    signal: AbortSignal,
    sent: Promise<unknown>,
  ): void {
    if (waiting.length === 0) return;

    const cancel = (): void => {
      for (const entry of waiting) failWaitingRecord(entry, toError(signal.reason));
      this.retryWaiting();
    };
    const removeListener = (): void => signal.removeEventListener("abort", cancel);
    signal.addEventListener("abort", cancel, { once: true });
    sent.then(removeListener, removeListener);
  }

  /** Retries the waiting records. Only an update's own errors fail them, never cached ones. */
  retryWaiting({ isMetadataUpdate = false } = {}): void {
    this.#options.accumulator.isBufferExhausted = false;
    if (this.waiting.isEmpty) return;

    this.waiting.retry((topic, record) => this.#tryAppend(topic, record));

    for (const topic of this.waiting.topics) {
      const fatalError = isMetadataUpdate ? this.#options.topics.fatalErrorOf(topic) : undefined;
      if (fatalError === undefined) this.#requestMetadata(topic);
      else this.waiting.fail(fatalError, topic);
    }
  }
}

function isRecordArray(records: AnyRecords): records is readonly ProducerRecord<string | Topic>[] {
  return Array.isArray(records);
}
