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
import type { NumberedBatch, PartitionSequences, ProducerIdentity } from "./partition-sequences.ts";

/** What waits for records: one `send`, of one record or of many. */
export interface SendCall {
  /** `logAppendTimeMs` is -1 unless the topic has log append time; `offset`, when nobody told. */
  delivered(index: number, where: TopicPartition, offset: number, logAppendTimeMs: number): void;
  failed(index: number, error: Error): void;
}

/** How a write of a `PartitionProducer` travels, in place of the producer's settings. */
export interface WriteTerms {
  readonly acks: -1 | 0 | 1;
  /** How long the leader waits for its followers. */
  readonly timeoutMs: number;
  readonly compression: CompressionType;
  /** Used in place of the built-in codec. */
  readonly compress?: ((records: Uint8Array) => Promise<Uint8Array>) | undefined;
}

/** A record on its way into a batch. */
export interface OutgoingRecord extends RecordToWrite {
  readonly call: SendCall;
  /** Which record of the call it is. */
  readonly index: number;
  /** Chosen once; -1 before. */
  partition: number;
  /** The partitioner chose its partition, and wants to know how many bytes went there. */
  isPlaced: boolean;
}

/**
 * Why nothing more was put into a batch: it was full; its time was over; no request was on its way
 * to the leader; of a flush, a close or a commit; or others waited for memory.
 */
export type ClosedBy = "full" | "linger" | "idle" | "flush" | "memory";

/** The batches of one partition that wait, and the numbers of those on their way. */
export interface PartitionQueue extends TopicPartition, Linked<PartitionQueue> {
  /** In the order in which they are sent: those that are sent again come first. */
  readonly batches: ProducerBatch[];
  readonly sequences: PartitionSequences;
  /** Shared by the partitions of a topic. */
  readonly growth: BatchGrowth;
  /** Whether the newest batch has grown beyond `batch.size`, so that the next one probably will. */
  isGrowing: boolean;
  /** Batches that wait for a response. */
  inFlightCount: number;
  /** The grown batch in flight that is larger than any that the topic has accepted. */
  probe: ProducerBatch | undefined;
  /** As the last response with a written batch told it. */
  logStartOffset?: number;
}

/** What a batch says that nobody numbers. */
const NO_IDENTITY: ProducerIdentity = { producerId: -1, producerEpoch: -1 };

/** Records of one partition on their way: filled, closed, then sent until they arrive or fail. */
export class ProducerBatch implements NumberedBatch, Linked<ProducerBatch> {
  readonly queue: PartitionQueue;
  readonly createdMs: number;
  readonly terms: WriteTerms | undefined;
  /** How far `terms.compress` is. A batch leaves when it is "done". */
  compressing: "due" | "running" | "done";
  /** What was taken from `buffer.memory`, given back when the batch is done. */
  reservedBytes: number;
  closedBy: ClosedBy | undefined;
  /** Sends that have failed. */
  attempts = 0;
  /** Not sent again before this, unless another broker leads the partition by then. */
  retryAtMs = 0;
  /** The broker that it was last sent to; -1 before. */
  sentTo = -1;
  identity: ProducerIdentity | undefined;
  baseSequence = -1;
  isRenumbered = false;
  ordinal = 0;
  previous: ProducerBatch | undefined;
  next: ProducerBatch | undefined;
  /** It comes from a split, and may be split again. */
  isHalf = false;
  /** Whether it accepted records beyond `batch.size`, or was split from such a batch. */
  hasGrown = false;
  /** A request that carried it had no response: a socket may still read its bytes. */
  isUnanswered = false;
  #isSettled = false;
  #settled: { readonly promise: Promise<void>; readonly resolve: () => void } | undefined;
  readonly #builder: RecordBatchBuilder;
  /** Emptied when the batch is settled: a promoted batch would keep every call's promise alive. */
  readonly #calls: SendCall[] = [];
  readonly #indexes: number[] = [];
  #bytes: Uint8Array | undefined;
  /** Under which number the bytes are. */
  #builtAs:
    | { readonly identity: ProducerIdentity | undefined; readonly baseSequence: number }
    | undefined;

  constructor(
    queue: PartitionQueue,
    builder: RecordBatchBuilder,
    {
      createdMs,
      reservedBytes,
      terms,
    }: { createdMs: number; reservedBytes: number; terms?: WriteTerms | undefined },
  ) {
    this.terms = terms;
    this.compressing = terms?.compress === undefined ? "done" : "due";
    this.queue = queue;
    this.#builder = builder;
    this.createdMs = createdMs;
    this.reservedBytes = reservedBytes;
  }

  /** Its calls know their outcome; a late response is of interest to the numbering alone. */
  get isSettled(): boolean {
    return this.#isSettled;
  }

  /** Resolves when every record has been delivered or has failed. */
  settled(): Promise<void> {
    this.#settled ??= withResolver();
    if (this.#isSettled) this.#settled.resolve();
    return this.#settled.promise;
  }

  get count(): number {
    return this.#indexes.length;
  }

  get builder(): RecordBatchBuilder {
    return this.#builder;
  }

  /** Bytes as they go out, once built; before compression while it is filled. */
  get sizeBytes(): number {
    return this.#bytes?.length ?? this.#builder.sizeBytes;
  }

  /** Adds a record if there is room for it; the first one always has. */
  tryAppend(record: OutgoingRecord, limitBytes: number): boolean {
    const limit = this.count === 0 ? Number.POSITIVE_INFINITY : limitBytes;
    if (!this.#builder.tryAppend(record, limit)) return false;
    this.#calls.push(record.call);
    this.#indexes.push(record.index);
    return true;
  }

  /** Adds the records of one write, however large the batch becomes. */
  appendAll(records: readonly RecordToWrite[], call: SendCall): void {
    for (let index = 0; index < records.length; index += 1) {
      this.#builder.append(records[index]!);
      this.#calls.push(call);
      this.#indexes.push(index);
    }
  }

  /** The first record of its second half; 0 when it cannot be split. A write is never split. */
  get splitIndex(): number {
    const middle = this.count >> 1;
    if (this.terms === undefined) return middle;
    const after = this.#indexes.indexOf(0, middle);
    return after === -1 ? this.#indexes.lastIndexOf(0) : after;
  }

  /** What goes out: built once, and changed only where its number has changed since. */
  bytes(isTransactional: boolean): Uint8Array {
    const { identity, baseSequence } = this;
    const { producerId, producerEpoch } = identity ?? NO_IDENTITY;
    if (this.#bytes === undefined) {
      this.#builder.setProducer({ producerId, producerEpoch, baseSequence, isTransactional });
      this.#bytes = this.#builder.buildView();
    } else if (
      this.#builtAs?.identity !== identity ||
      this.#builtAs?.baseSequence !== baseSequence
    ) {
      RecordBatch.at(this.#bytes).setProducer({ producerId, producerEpoch, baseSequence });
    }
    this.#builtAs = { identity, baseSequence };
    return this.#bytes;
  }

  /** `baseOffset` -1: the broker did not say. */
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

  /** Fails every record; one that the broker found at fault has an error of its own. */
  fail(error: Error, errorOf: (index: number) => Error | undefined = () => undefined): void {
    if (this.#isSettled) return;
    this.#isSettled = true;
    for (let index = 0; index < this.#calls.length; index += 1) {
      this.#calls[index]!.failed(this.#indexes[index]!, errorOf(index) ?? error);
    }
    this.#calls.length = 0;
    this.#settled?.resolve();
  }

  /** The batch as two, for a broker that found it too large. */
  split(builders: () => RecordBatchBuilder, options: BatchOptions): ProducerBatch[] {
    this.#builder.setCompression("none");
    const records = readRecords(RecordBatch.at(this.#builder.buildView()));
    const { splitIndex: middle, terms } = this;
    const part = (from: number, to: number, reservedBytes: number): ProducerBatch => {
      const batch = new ProducerBatch(this.queue, builders().begin(terms ?? options), {
        terms,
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
      batch.closedBy = "full";
      batch.isHalf = true;
      batch.hasGrown = this.hasGrown;
      return batch;
    };
    const halves = [part(0, middle, this.reservedBytes), part(middle, records.length, 0)];
    this.#isSettled = true;
    if (this.#settled !== undefined) {
      void Promise.all(halves.map((half) => half.settled())).then(this.#settled.resolve);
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
