import {
  RecordBatch,
  readRecords,
  type BatchOptions,
  type CompressionType,
  type RecordBatchBuilder,
  type RecordToWrite,
} from "@naru/protocol";
import type { TopicPartition } from "../consumer/topic-partition.ts";
import type { BatchGrowth } from "./batch-growth.ts";
import type { Linked } from "./linked-set.ts";
import type {
  SequencedBatch,
  PartitionSequences,
  ProducerIdentity,
} from "./partition-sequences.ts";

/** Receives the outcome of each record of one `send` call. */
export interface SendCall {
  /** `logAppendTimeMs` is -1 unless the topic uses LogAppendTime. `offset` is -1 if unknown. */
  delivered(
    index: number,
    topicPartition: TopicPartition,
    offset: number,
    logAppendTimeMs: number,
  ): void;
  failed(index: number, error: Error, mayHaveBeenWritten: boolean): void;
}

/** Per-write settings of a `PartitionProducer`, which override the producer's settings. */
export interface WriteSettings {
  readonly acks: -1 | 0 | 1;
  /** How long the leader waits for replication. */
  readonly timeoutMs: number;
  readonly compression: CompressionType;
  /** Used in place of the built-in codec. */
  readonly compress?: ((records: Uint8Array) => Promise<Uint8Array>) | undefined;
  /** Whether the writes to a leader stay in one request, even above `max.request.size`. */
  readonly isOneRequest?: boolean;
}

/** A serialized record that has not been appended to a batch yet. */
export interface OutgoingRecord extends RecordToWrite {
  readonly call: SendCall;
  /** The record's index in its `send` call. */
  readonly index: number;
  /** The target partition, or -1 until the partitioner has chosen one. */
  partition: number;
  /** Whether the partitioner chose the partition. If so, the appended bytes are reported to it. */
  isPlaced: boolean;
}

/**
 * The reason that a batch stopped accepting records.
 *
 * - `full`: it reached its size limit.
 * - `linger`: `linger.ms` elapsed.
 * - `idle`: `linger.ms` is unset, and the leader was idle or the default wait elapsed.
 * - `flush`: a flush, close or commit was in progress.
 * - `memory`: other records were waiting for `buffer.memory`.
 */
export type ClosedBy = "full" | "linger" | "idle" | "flush" | "memory";

/** The queued batches of one partition, and the sequence state of its in-flight batches. */
export interface PartitionQueue extends TopicPartition, Linked<PartitionQueue> {
  /** In send order. Retried batches come first. */
  readonly batches: ProducerBatch[];
  readonly sequences: PartitionSequences;
  /** Shared by the partitions of a topic. */
  readonly growth: BatchGrowth;
  /** Number of batches that await a response. */
  inFlightCount: number;
  /** The grown batch in flight that is larger than any that the topic has accepted. */
  sizeProbe: ProducerBatch | undefined;
  /** The log start offset from the last successful response. */
  logStartOffset?: number;
  /** The offset of the last record that a response has acknowledged. */
  lastOffset?: number;
  /** The last error that delayed a batch, unless a batch has been written since. */
  lastError: unknown;
}

interface ProducerBatchOptions {
  readonly createdMs: number;
  readonly reservedBytes: number;
  readonly writeSettings?: WriteSettings | undefined;
}

/** The producer id and epoch of a non-idempotent batch. */
const NO_IDENTITY: ProducerIdentity = { producerId: -1, producerEpoch: -1 };

let batchCount = 0;

/**
 * A batch of records for one partition. It is filled, closed, and then sent until it succeeds or
 * fails.
 */
export class ProducerBatch implements SequencedBatch, Linked<ProducerBatch> {
  /** Increases in the order of creation. The halves of a split batch keep its id. */
  id: number = (batchCount += 1);
  readonly queue: PartitionQueue;
  readonly createdMs: number;
  /** Set only for the batches of a `PartitionProducer`. */
  readonly writeSettings: WriteSettings | undefined;
  /** The progress of `writeSettings.compress`. The batch can be sent only when this is "done". */
  compressionState: "due" | "running" | "done";
  /** Bytes reserved from `buffer.memory` until the batch is released. */
  reservedBytes: number;
  closedBy: ClosedBy | undefined;
  /** Number of failed attempts. */
  attempts = 0;
  /** Number of requests with its records, except those that were rejected before the append. */
  possibleAppends = 0;
  /** Earliest time of the next retry. A leader change skips the backoff. */
  retryAtMs = 0;
  /** The node id of the broker that it was last sent to, or -1. */
  sentTo = -1;
  identity: ProducerIdentity | undefined;
  baseSequence = -1;
  hasResetSequence = false;
  ordinal = 0;
  previous: ProducerBatch | undefined;
  next: ProducerBatch | undefined;
  /** Whether it is the result of a split. It may have to be split again. */
  isSplitBatch = false;
  /** Whether other batches were merged into it, or it was split from such a batch. */
  hasGrown = false;
  /** The batch that has taken over its records. */
  mergedInto: ProducerBatch | undefined;
  /**
   * Whether a request with this batch got no response. A socket may still be reading its buffer.
   */
  hadNoResponse = false;
  /** Describe the records that `appendAll` has added. */
  hasNullKey = false;
  minTimestamp: number = Infinity;
  maxTimestamp: number = -Infinity;
  #isSettled = false;
  #settled: { readonly promise: Promise<void>; readonly resolve: () => void } | undefined;
  #builder: RecordBatchBuilder;
  /**
   * Emptied when the batch is settled. Otherwise, a batch in V8's old generation would keep every
   * call's promise alive.
   */
  readonly #calls: SendCall[] = [];
  readonly #indexes: number[] = [];
  #bytes: Uint8Array | undefined;
  /** The identity and sequence that are encoded in `#bytes`. */
  #encodedIdentity:
    | { readonly identity: ProducerIdentity | undefined; readonly baseSequence: number }
    | undefined;

  constructor(
    queue: PartitionQueue,
    builder: RecordBatchBuilder,
    { createdMs, reservedBytes, writeSettings }: ProducerBatchOptions,
  ) {
    this.writeSettings = writeSettings;
    this.compressionState = writeSettings?.compress === undefined ? "done" : "due";
    this.queue = queue;
    this.#builder = builder;
    this.createdMs = createdMs;
    this.reservedBytes = reservedBytes;
  }

  /** Whether its records have completed or failed. A late response only updates sequences. */
  get isSettled(): boolean {
    return this.#isSettled;
  }

  /** Resolves when every record has been delivered or has failed. */
  whenSettled(): Promise<void> {
    this.#settled ??= withResolver();
    if (this.#isSettled) this.#settled.resolve();
    return this.#settled.promise;
  }

  /** Whether none of its records was ever sent. */
  get isNew(): boolean {
    return this.sentTo === -1 && !this.isSplitBatch;
  }

  get isWriteWithoutAcks(): boolean {
    return this.writeSettings?.acks === 0;
  }

  get staysInRequest(): boolean {
    return this.writeSettings?.isOneRequest === true;
  }

  get mayHaveBeenWritten(): boolean {
    return this.possibleAppends > 0;
  }

  get count(): number {
    return this.#indexes.length;
  }

  get builder(): RecordBatchBuilder {
    return this.#builder;
  }

  /** The size on the wire once the batch is built, and the uncompressed size before that. */
  get sizeBytes(): number {
    return this.#bytes?.length ?? this.#builder.sizeBytes;
  }

  /** Appends a record if it fits within `limitBytes`. The first record is always accepted. */
  tryAppend(record: OutgoingRecord, limitBytes: number): boolean {
    const limit = this.count === 0 ? Number.POSITIVE_INFINITY : limitBytes;
    if (!this.#builder.tryAppend(record, limit)) return false;

    this.#calls.push(record.call);
    this.#indexes.push(record.index);
    return true;
  }

  /** Appends all records of one write, without a size limit. */
  appendAll(records: readonly RecordToWrite[], call: SendCall): void {
    for (let index = 0; index < records.length; index += 1) {
      const record = records[index]!;
      this.#builder.append(record);
      this.#calls.push(call);
      this.#indexes.push(index);

      this.hasNullKey ||= record.key === null;
      this.minTimestamp = Math.min(this.minTimestamp, record.timestamp);
      this.maxTimestamp = Math.max(this.maxTimestamp, record.timestamp);
    }
  }

  /**
   * The index at which to split the batch, or 0 if it cannot be split. The records of one
   * `PartitionProducer` write stay together.
   */
  get splitIndex(): number {
    const middle = this.count >> 1;
    if (this.writeSettings === undefined) return middle;

    const nextWriteIndex = this.#indexes.indexOf(0, middle);
    return nextWriteIndex === -1 ? this.#indexes.lastIndexOf(0) : nextWriteIndex;
  }

  /**
   * Returns the encoded batch. It is built once, and its header is patched if the producer id,
   * epoch or sequence has changed.
   */
  bytes(isTransactional: boolean): Uint8Array {
    const { identity, baseSequence } = this;
    const { producerId, producerEpoch } = identity ?? NO_IDENTITY;

    if (this.#bytes === undefined) {
      this.#builder.setProducer({ producerId, producerEpoch, baseSequence, isTransactional });
      this.#bytes = this.#builder.buildView();
    } else if (
      this.#encodedIdentity?.identity !== identity ||
      this.#encodedIdentity?.baseSequence !== baseSequence
    ) {
      RecordBatch.at(this.#bytes).setProducer({ producerId, producerEpoch, baseSequence });
    }

    this.#encodedIdentity = { identity, baseSequence };
    return this.#bytes;
  }

  /** Completes every record. `baseOffset` is -1 if the broker did not report it. */
  complete(baseOffset: number, logAppendTimeMs: number): void {
    if (this.#isSettled) return;
    this.#isSettled = true;

    for (let index = 0; index < this.#calls.length; index += 1) {
      const offset = baseOffset < 0 ? -1 : baseOffset + index;
      this.#calls[index]!.delivered(this.#indexes[index]!, this.queue, offset, logAppendTimeMs);
    }

    this.#calls.length = 0;
    this.#settled?.resolve();
  }

  /** Fails every record with `error`, unless `errorOf` returns a specific error for it. */
  fail(error: Error, errorOf: (index: number) => Error | undefined = () => undefined): void {
    if (this.#isSettled) return;
    this.#isSettled = true;

    for (let index = 0; index < this.#calls.length; index += 1) {
      this.#calls[index]!.failed(
        this.#indexes[index]!,
        errorOf(index) ?? error,
        this.mayHaveBeenWritten,
      );
    }

    this.#calls.length = 0;
    this.#settled?.resolve();
  }

  /** Takes over the records and reservations of later batches, and moves to an empty builder. */
  merge(others: readonly ProducerBatch[], builder: RecordBatchBuilder): void {
    builder.appendRecordsOf(this.#builder);
    this.#builder = builder;
    this.hasGrown = true;

    for (const other of others) {
      builder.appendRecordsOf(other.#builder);
      for (const call of other.#calls) this.#calls.push(call);
      for (const index of other.#indexes) this.#indexes.push(index);
      this.reservedBytes += other.reservedBytes;

      other.#calls.length = 0;
      other.mergedInto = this;
      if (other.#settled !== undefined) void this.whenSettled().then(other.#settled.resolve);
    }
  }

  /** Splits a batch that the broker rejected into two batches. */
  split(takeBuilder: () => RecordBatchBuilder, options: BatchOptions): ProducerBatch[] {
    this.#builder.setCompression("none");
    const records = readRecords(RecordBatch.at(this.#builder.buildView()));
    const { splitIndex, writeSettings } = this;

    const createHalf = (from: number, to: number, reservedBytes: number): ProducerBatch => {
      const batch = new ProducerBatch(this.queue, takeBuilder().begin(writeSettings ?? options), {
        writeSettings,
        createdMs: this.createdMs,
        reservedBytes,
      });

      for (let at = from; at < to; at += 1) {
        const { timestamp, key, value, headers } = records[at]!;
        const call = this.#calls[at]!;
        const index = this.#indexes[at]!;
        const { partition } = this.queue;
        const record = { timestamp, key, value, headers, call, index, partition, isPlaced: true };
        batch.tryAppend(record, Number.POSITIVE_INFINITY);
      }

      batch.id = this.id;
      batch.closedBy = "full";
      batch.isSplitBatch = true;
      batch.possibleAppends = this.possibleAppends;
      batch.hasGrown = this.hasGrown;
      return batch;
    };
    const halves = [
      createHalf(0, splitIndex, this.reservedBytes),
      createHalf(splitIndex, records.length, 0),
    ];

    this.#isSettled = true;
    if (this.#settled !== undefined) {
      void Promise.all(halves.map((half) => half.whenSettled())).then(this.#settled.resolve);
    }
    return halves;
  }
}

function withResolver(): { promise: Promise<void>; resolve: () => void } {
  let resolve = (): void => {};
  const promise = new Promise<void>((done) => {
    resolve = done;
  });
  return { promise, resolve };
}
