import type {
  Consumer,
  GroupMetadata,
  Kafka,
  OffsetToCommit,
  PartialFailureError,
  Producer,
  ProducerOptions,
  ProducerRecord,
  SentRecords,
  Transaction,
} from "@naru/client";
import { ClosedError, ProtocolError } from "@naru/protocol";
import { isErrorNamed, toError } from "@naru/runtime";
import { isPromise } from "../bytes/codec.ts";
import type { StreamsSettings } from "../options/streams-options.ts";
import type { OutputRecord } from "../stream-record.ts";
import { codeOf, serdeFailure, StreamsError } from "../streams-error.ts";
import { sendOversizedDeadLetter } from "./oversized-dead-letters.ts";
import { isRecoverable } from "./retries.ts";
import { SizeLimits } from "./size-limits.ts";

/** Processing blocks while more than this many bytes are unacknowledged. */
const IN_FLIGHT_BYTES_MAX = 4 * 1024 * 1024;
/** Processing also blocks while more than this many batches of changelog records are held back. */
const HELD_COUNT_MAX = 64;
/** The approximate memory of a record, excluding its value. */
const RECORD_BYTES = 200;
const PARTITION_COUNT_AGE_MS_MAX = 300_000;

/** Sends the records of all tasks, and commits them together with the offsets. */
export class RecordCollector {
  /** The approximate memory of the records that `drain` has not sent yet. */
  outboxBytes = 0;
  readonly #kafka: Kafka;
  readonly #settings: StreamsSettings;
  readonly #transactionTimeoutMs: number;
  #producer: Producer | undefined;
  #transaction: Transaction | undefined;
  #isOpen = false;
  #outbox: OutputRecord[] = [];
  /**
   * With at-least-once, changelog records are held until earlier output records are acknowledged.
   * Otherwise a crash could persist the state that marks a window or duplicate as handled, but lose
   * its output.
   */
  #heldChangelogs: { readonly records: readonly OutputRecord[]; isReleased: boolean }[] = [];
  readonly #inFlight = new Set<Promise<void>>();
  #inFlightBytes = 0;
  #failures: [record: OutputRecord, error: Error][] = [];
  /**
   * Records that were rejected and aborted their transaction. On replay, they go to the exception
   * handler without being sent.
   */
  readonly #rejected = new Map<
    string,
    { readonly error: Error; replayedIn?: Transaction | undefined }
  >();
  readonly #sizeLimits: SizeLimits;
  readonly #partitionCounts = new Map<string, { count: number; atMs: number }>();

  constructor(kafka: Kafka, settings: StreamsSettings, transactionTimeoutMs: number) {
    this.#kafka = kafka;
    this.#settings = settings;

    const compressionType =
      settings.producer.compressionType ?? kafka.defaults.producer?.compressionType ?? "none";
    this.#sizeLimits = new SizeLimits({ isCompressed: compressionType !== "none" });
    this.#transactionTimeoutMs = transactionTimeoutMs;
  }

  readonly send = (record: OutputRecord): void => {
    this.#outbox.push(record);
    this.outboxBytes += RECORD_BYTES + valueBytes(record);
  };

  /**
   * Creates a new producer. With exactly-once, this ends any transaction left by the previous one.
   */
  async open({ instanceId, consumer }: { instanceId: string; consumer: Consumer }): Promise<void> {
    const { isExactlyOnce, producer } = this.#settings;
    this.#isOpen = true;
    this.#producer = this.#kafka.producer({
      batchSize: this.#kafka.defaults.producer?.batchSize ?? 131_072,
      ...(isExactlyOnce && idempotenceOverrides(this.#kafka)),
      ...producer,
      ...(isExactlyOnce
        ? { transactionalId: instanceId, transactionTimeoutMs: this.#transactionTimeoutMs }
        : { fence: sessionFence(consumer), splitRejectedBatches: true }),
      acks: "all",
      partitionerClass: "default",
      partitionerIgnoreKeys: false,
    });
    await this.#writer();
  }

  /** Sends the outbox to the producer. Throws if an earlier record has failed. */
  async drain(): Promise<void> {
    if (this.#failures.length > 0) await this.#awaitInFlight();
    while (this.#outbox.length > 0) await this.#sendOutbox();
    while (this.#heldChangelogs[0]?.isReleased === true && this.#failures.length === 0) {
      this.#send(this.#heldChangelogs.shift()!.records);
    }
    while (this.#inFlightBytes > IN_FLIGHT_BYTES_MAX) await Promise.race(this.#inFlight);
    if (this.#heldChangelogs.length > HELD_COUNT_MAX) await this.#awaitInFlight();
  }

  /** Resolves when all records are acknowledged. */
  async flush(): Promise<void> {
    do {
      await this.drain();
      await this.#awaitInFlight();
    } while (this.#outbox.length > 0 || this.#heldChangelogs.length > 0);
  }

  /** After a failure, sends output records and dead letters but drops pending changelog records. */
  flushResults(): Promise<void> {
    this.#heldChangelogs = [];
    this.#outbox = this.#outbox.filter(({ changelog }) => changelog === undefined);
    return this.flush();
  }

  /** Commits the offsets. With exactly-once, they commit with all records since the last commit. */
  async commit(offsets: readonly OffsetToCommit[], consumer: Consumer): Promise<void> {
    await this.flush();
    const writer = await this.#writer();
    // A close that timed out has dropped records that these offsets cover.
    if (!this.#isOpen) throw new ClosedError("The instance was closed before its commit.");
    // A member that lost its tasks gets no new generation until the loop has closed them.
    const currentGroup = (): GroupMetadata => {
      // The coordinator would accept offsets without a generation as an administrative commit.
      if (consumer.groupMetadata().generationId < 0) throw tasksLostError();
      return consumer.groupMetadata();
    };
    const member = currentGroup();
    if (!("commit" in writer)) return consumer.commit(offsets);
    await writer.sendOffsets(offsets, member, { currentGroup });
    await writer.commit();
    for (const [key, { replayedIn }] of this.#rejected)
      if (replayedIn === writer) this.#rejected.delete(key);
    this.#transaction = undefined;
  }

  /** Drops the outbox, and aborts the open transaction. */
  async close(timeoutMs: number): Promise<void> {
    this.#isOpen = false;
    await this.#producer?.close({ timeoutMs });
    await Promise.all(this.#inFlight);
    this.#transaction = undefined;
    this.#outbox = [];
    this.outboxBytes = 0;
    this.#heldChangelogs = [];
    this.#failures = [];
  }

  async #sendOutbox(): Promise<void> {
    await this.#writer();
    const changelogs: OutputRecord[] = [];
    const results: OutputRecord[] = [];
    this.outboxBytes = 0;
    for (const record of this.#outbox.splice(0)) {
      if (record.changelog !== undefined) changelogs.push(record);
      else if (this.#isReadyToSend(record) || (await this.#prepareToSend(record)))
        results.push(record);
    }
    if (results.length > 0) this.#send(results);
    if (changelogs.length === 0) return;
    const held = { records: changelogs, isReleased: this.#settings.isExactlyOnce };
    this.#heldChangelogs.push(held);
    if (!held.isReleased) void Promise.all(this.#inFlight).then(() => (held.isReleased = true));
  }

  async #writer(): Promise<Producer | Transaction> {
    if (!this.#settings.isExactlyOnce) return this.#producer!;
    return (this.#transaction ??= await this.#producer!.beginTransaction());
  }

  #isReadyToSend({ key, value, partition }: OutputRecord): boolean {
    return (
      this.#rejected.size === 0 &&
      this.#sizeLimits.isEmpty &&
      typeof partition !== "function" &&
      !isPromise(key) &&
      !isPromise(value)
    );
  }

  /** Awaits serdes and calls the partitioner. Returns false if the record is dropped. */
  async #prepareToSend(output: OutputRecord): Promise<boolean> {
    const { topic, partition, sink, record } = output;
    if (sink === undefined) return this.#prepareDeadLetter(output);
    const count = typeof partition === "function" ? await this.#partitionCount(topic) : 0;
    try {
      [output.key, output.value] = [await output.key, await output.value];
      if (typeof partition === "function")
        output.partition = checkedPartition(partition(count), count);
      const rejection = this.#knownRejection(output);
      if (rejection === undefined) return true;
      throw rejection;
    } catch (error) {
      sink.failed(toError(serdeFailure(topic, error)), record!);
      return false;
    }
  }

  /** If an earlier transaction rejected the dead letter, sends it separately and returns false. */
  async #prepareDeadLetter(output: OutputRecord): Promise<boolean> {
    if (this.#knownRejection(output) === undefined) return true;
    await sendOversizedDeadLetter(this.#kafka, output);
    return false;
  }

  /** Returns the error with which a record would abort the transaction, if that is known. */
  #knownRejection(output: OutputRecord): Error | undefined {
    const rejection = this.#rejected.get(identityOf(output));
    if (rejection === undefined) return this.#sizeLimits.rejectionOf(output, this.#nowMs);

    rejection.replayedIn = this.#transaction;
    return rejection.error;
  }

  get #nowMs(): number {
    return this.#kafka.runtime.clock.monotonicMs();
  }

  async #partitionCount(topic: string): Promise<number> {
    const cached = this.#partitionCounts.get(topic);
    const atMs = this.#nowMs;
    if (cached !== undefined && atMs < cached.atMs + PARTITION_COUNT_AGE_MS_MAX)
      return cached.count;
    const { length: count } = await this.#producer!.partitionsFor(topic);
    this.#partitionCounts.set(topic, { count, atMs });
    return count;
  }

  #send(records: readonly OutputRecord[]): void {
    const sending = (this.#transaction ?? this.#producer!).send(records as ProducerRecord[]);
    const bytes = records.reduce((sum, record) => sum + RECORD_BYTES + valueBytes(record), 0);

    const onAcknowledged = (sent: SentRecords): void => {
      for (const [index, { changelog }] of records.entries()) {
        if (changelog === undefined || changelog === records[index + 1]?.changelog) continue;
        changelog.nextOffset = Math.max(changelog.nextOffset, sent.at(index)!.offset + 1);
      }
    };
    const onFailure = (error: Error | PartialFailureError): void => {
      for (const [index, each] of "failures" in error ? error.failures : new Map([[0, error]]))
        this.#failures.push([records[index]!, each]);
    };

    const settled = sending.then(onAcknowledged, onFailure).then(() => {
      this.#inFlight.delete(settled);
      this.#inFlightBytes -= bytes;
    });
    this.#inFlight.add(settled);
    this.#inFlightBytes += bytes;
  }

  /** Waits for all in-flight records, and handles those that failed. */
  async #awaitInFlight(): Promise<void> {
    await Promise.all([this.#producer!.flush(), ...this.#inFlight]);
    const failures = this.#failures.splice(0);
    const rejections = failures.filter(([, error]) => isRejection(error));

    for (const [output, error] of rejections) {
      const { topic, sink, record } = output;
      if (sink === undefined && output.isDeadLetter !== true) {
        const text =
          `topic ${topic}: a record was rejected, and an exception handler cannot skip it: ` +
          error.message;
        throw new StreamsError("PRODUCTION_FAILED", text, { cause: error });
      }
      if (this.#settings.isExactlyOnce) {
        this.#rejected.set(identityOf(output), { error });
        this.#sizeLimits.learn(output, error, this.#nowMs);
      } else if (sink === undefined) await sendOversizedDeadLetter(this.#kafka, output);
      else sink.failed(error, record!);
    }

    if (this.#settings.isExactlyOnce && rejections.length > 0) {
      throw new ProtocolError(
        "TRANSACTION_ABORTABLE",
        `An output record was rejected: ${rejections[0]![1].message}`,
      );
    }
    const otherFailure = failures.find(([, error]) => !isRejection(error));
    if (otherFailure !== undefined) throw otherFailure[1];
  }
}

/** Overrides those defaults for all of the client's producers that would prevent transactions. */
function idempotenceOverrides({ defaults }: Kafka): ProducerOptions {
  const { retries, maxInFlightRequestsPerConnection: inFlightCount = 0 } = defaults.producer ?? {};
  return {
    enableIdempotence: true,
    ...(retries === 0 && { retries: 2 ** 31 - 1 }),
    ...(inFlightCount > 5 && { maxInFlightRequestsPerConnection: 5 }),
  };
}

export function tasksLostError(): ProtocolError {
  return new ProtocolError("ILLEGAL_GENERATION", "This instance was removed from the group.");
}

/**
 * With at-least-once, brokers still accept writes from an instance whose tasks were reassigned. Its
 * stale rows would follow the new owner's in the changelog and overwrite them at the next restore.
 * The producer therefore fails permanently once the session may have expired. Java's Streams has no
 * such fence.
 */
function sessionFence(consumer: Consumer): () => Error | undefined {
  let error: Error | undefined;
  return () => {
    if (consumer.hasSession()) return error;
    return (error ??= new ProtocolError(
      "ILLEGAL_GENERATION",
      "No heartbeat succeeded within the session timeout, so this instance may have been " +
        "removed from the group.",
    ));
  };
}

/** Whether the error is caused by the record itself, rather than by the producer or its ACLs. */
function isRejection(error: Error): boolean {
  return (
    !isRecoverable(error) &&
    !isCausedByOtherRecord(error) &&
    !isErrorNamed(error, "TransactionError") &&
    !/AUTH|CLOSED/.test(String(codeOf(error)))
  );
}

/** Whether a valid record failed with its batch. The invalid record's error is then the cause. */
function isCausedByOtherRecord(error: Error): boolean {
  return (
    error.cause !== undefined &&
    codeOf(error.cause) === codeOf(error) &&
    codeOf(error) !== undefined
  );
}

/** Identifies an output record across a replay. Its value may differ, but rarely its length. */
function identityOf(output: OutputRecord): string {
  const origin = output.record?.origin;
  return [
    output.sink?.name,
    origin?.topic,
    origin?.partition,
    origin?.offset,
    output.topic,
    output.key === null ? -1 : (output.key as { length?: number }).length,
    valueBytes(output),
  ].join(" ");
}

function valueBytes({ value }: OutputRecord): number {
  return (value as { length?: number } | null)?.length ?? 0;
}

function checkedPartition(partition: number, count: number): number {
  if (Number.isInteger(partition) && partition >= 0 && partition < count) return partition;
  throw new RangeError(`the partitioner returned ${partition}, expected 0 to ${count - 1}.`);
}
