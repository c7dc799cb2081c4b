import {
  RecordBatchBuilder,
  type BatchOptions,
  type CompressionType,
  type RecordToWrite,
} from "@naru/protocol";
import type { Clock } from "@naru/runtime";
import { BatchGrowth, GROWN_RECORD_COUNT_MAX } from "./batch-growth.ts";
import { BatchMemory } from "./batch-memory.ts";
import { CompressionRatio } from "./compression-ratio.ts";
import { LinkedSet } from "./linked-set.ts";
import { PartitionSequences } from "./partition-sequences.ts";
import {
  ProducerBatch,
  type OutgoingRecord,
  type PartitionQueue,
  type WriteSettings,
} from "./producer-batch.ts";
import { batchBytes } from "./record-bytes.ts";

export interface AccumulatorOptions {
  /** Estimated compressed size at which a batch is ready to be sent. */
  readonly batchSize: number;
  /** Uncompressed size up to which queued batches are merged. 0 disables growth. */
  readonly grownBatchSize: number;
  readonly bufferMemory: number;
  readonly compressionType: CompressionType;
  readonly batch: BatchOptions;
}

/**
 * Queues records in batches per partition, within `buffer.memory`. It has no I/O and no timers. The
 * sender drains the batches that are ready.
 */
export class RecordAccumulator {
  readonly #options: AccumulatorOptions;
  readonly #memory: BatchMemory;
  readonly #ratio: CompressionRatio;
  /** Partitions with queued batches, in the order in which they are drained. */
  readonly queuedPartitions = new LinkedSet<PartitionQueue>();
  readonly #incomplete = new LinkedSet<ProducerBatch>();
  /**
   * Never evicted. A new queue would restart its sequences, and the leader would treat its batches
   * as duplicates.
   */
  readonly #queues = new Map<string, PartitionQueue>();
  readonly #growthByTopic = new Map<string, BatchGrowth>();
  /** Number of flushes, closes and commits in progress. While positive, all batches are ready. */
  flushCount = 0;
  /** Whether a send is blocked on `buffer.memory`. While true, all batches are ready. */
  isBufferExhausted = false;

  constructor(options: AccumulatorOptions) {
    this.#options = options;
    this.#memory = new BatchMemory(options);
    this.#ratio = new CompressionRatio(options.compressionType);
  }

  /** Batches that have not completed or failed yet. */
  get incomplete(): readonly ProducerBatch[] {
    return this.#incomplete.toArray();
  }

  /** Reserved bytes of `buffer.memory`. */
  get usedBytes(): number {
    return this.#memory.usedBytes;
  }

  queue(topic: string, partition: number): PartitionQueue {
    const name = `${topic}-${partition}`;
    const known = this.#queues.get(name);
    if (known !== undefined) return known;

    const sequences = new PartitionSequences();
    const growth = this.#growthByTopic.get(topic) ?? new BatchGrowth(this.#options);
    this.#growthByTopic.set(topic, growth);

    const queue = {
      topic,
      partition,
      batches: [],
      sequences,
      growth,
      inFlightCount: 0,
      sizeProbe: undefined,
      lastError: undefined,
      previous: undefined,
      next: undefined,
    };
    this.#queues.set(name, queue);
    return queue;
  }

  /** Whether all batches are ready, regardless of `linger.ms`. */
  get skipsLinger(): boolean {
    return this.flushCount > 0 || this.isBufferExhausted;
  }

  /** Whether this record would begin a new batch in the partition. */
  beginsBatch({ batches }: PartitionQueue, record: OutgoingRecord): boolean {
    const last = batches.at(-1);
    if (last === undefined || last.closedBy !== undefined) return true;
    return last.builder.sizeBytesWith(record) > this.#limitBytes();
  }

  /**
   * Appends a record to its partition's last batch, or to a new one. Returns the batch, or
   * undefined if there is no memory for a new one.
   */
  append(
    queue: PartitionQueue,
    record: OutgoingRecord,
    clock: Pick<Clock, "monotonicMs">,
  ): ProducerBatch | undefined {
    const last = queue.batches.at(-1);
    if (last !== undefined && last.closedBy === undefined) {
      if (last.tryAppend(record, this.#limitBytes())) return last;
      last.closedBy = "full";
    }

    const { builder, reservedBytes } = this.#builderFor(queue, record);
    if (!this.#memory.reserve(reservedBytes)) {
      this.#memory.recycle(builder);
      return undefined;
    }

    const batch = new ProducerBatch(queue, builder, {
      createdMs: clock.monotonicMs(),
      reservedBytes,
    });
    batch.tryAppend(record, Number.POSITIVE_INFINITY);
    return this.#enqueue(batch);
  }

  /** Returns an empty builder for a batch that starts with this record, and its memory. */
  #builderFor(
    { batches }: PartitionQueue,
    record: OutgoingRecord,
  ): { builder: RecordBatchBuilder; reservedBytes: number } {
    const { batch, batchSize, grownBatchSize } = this.#options;
    const builder = this.#memory.acquireBuilder().begin(batch);
    const firstBytes = builder.sizeBytesWith(record);
    const reservedBytes = Math.max(this.#limitBytes(), firstBytes);
    const expectedBytes = batches.length > 0 ? reservedBytes : firstBytes;
    if (grownBatchSize === 0 || expectedBytes <= 2 * batchSize) return { builder, reservedBytes };

    this.#memory.recycle(builder);
    const large = this.#memory.acquireLargeBuilder(reservedBytes).begin(batch);
    return { builder: large, reservedBytes: large.capacityBytes };
  }

  /**
   * Merges the following batches into the partition's first, up to an estimated size on the wire.
   * A batch that was sent before is never changed, because the broker may have written it.
   */
  grow({ batches, growth }: PartitionQueue, wireBytesMax: number): void {
    const first = batches[0]!;
    if (!first.isNew) return;

    const bytesMax = Math.min(growth.bytesMax, wireBytesMax / this.#ratio.estimate);
    let { sizeBytes, count } = first;
    let end = 1;
    for (; batches[end]?.isNew === true && count < GROWN_RECORD_COUNT_MAX; end += 1) {
      const { builder } = batches[end]!;
      if (sizeBytes + builder.rebasedBytesMax > bytesMax) break;
      sizeBytes += builder.rebasedBytesMax;
      count += builder.count;
    }
    if (end === 1) return;

    const others = batches.splice(1, end - 1);
    const builders = [first, ...others].map(({ builder }) => builder);
    first.merge(others, this.#memory.acquireLargeBuilder(sizeBytes).begin(this.#options.batch));
    for (const other of others) this.#incomplete.delete(other);
    for (const builder of builders) this.#memory.recycle(builder);
  }

  /** Merges runs of consecutive writes, up to `bytesMax` before compression. */
  mergeWrites(
    { batches }: PartitionQueue,
    bytesMax: number,
    mayMerge: (first: ProducerBatch, next: ProducerBatch) => boolean,
  ): void {
    const writes = batches.splice(batches.findLastIndex(({ hasGrown }) => hasGrown) + 1);

    for (let index = 0; index < writes.length;) {
      const first = writes[index]!;
      const others: ProducerBatch[] = [];
      let sizeBytes = first.sizeBytes;
      for (index += 1; index < writes.length; index += 1) {
        const next = writes[index]!;
        if (sizeBytes + next.builder.rebasedBytesMax > bytesMax || !mayMerge(first, next)) break;
        sizeBytes += next.builder.rebasedBytesMax;
        others.push(next);
        this.#incomplete.delete(next);
      }

      if (others.length > 0)
        first.merge(others, new RecordBatchBuilder(sizeBytes).begin(first.writeSettings));
      batches.push(first);
    }
  }

  /**
   * Returns the batch for a write: the last batch if it has the same settings and is not full, or a
   * new one. Reserves no memory.
   */
  batchFor(
    queue: PartitionQueue,
    records: readonly RecordToWrite[],
    writeSettings: WriteSettings,
    clock: Pick<Clock, "monotonicMs">,
  ): ProducerBatch {
    const last = queue.batches.at(-1);
    if (last !== undefined && last.closedBy === undefined) {
      if (last.writeSettings === writeSettings && last.sizeBytes < this.#options.batchSize)
        return last;
      last.closedBy = "full";
    }

    const options = { createdMs: clock.monotonicMs(), reservedBytes: 0, writeSettings };
    // The buffer of an acks=0 batch is never reused, so it has only the size of its write.
    const builder =
      writeSettings.acks === 0
        ? new RecordBatchBuilder(batchBytes(records))
        : this.#memory.acquireBuilder();
    const batch = new ProducerBatch(queue, builder.begin(writeSettings), options);
    if (batch.isWriteWithoutAcks) batch.closedBy = "full";
    return this.#enqueue(batch);
  }

  #enqueue(batch: ProducerBatch): ProducerBatch {
    const { queue } = batch;
    queue.batches.push(batch);
    this.#incomplete.add(batch);
    this.queuedPartitions.add(queue);
    return batch;
  }

  /** Whether the partition's first batch has reached `batch.size`, or is closed. */
  isFull({ batches }: PartitionQueue): boolean {
    const first = batches[0];
    if (first === undefined) return false;
    return (
      first.closedBy !== undefined || batches.length > 1 || first.sizeBytes >= this.#limitBytes()
    );
  }

  /** Removes and returns the partition's first batch for sending. */
  take(queue: PartitionQueue): ProducerBatch | undefined {
    const batch = queue.batches.shift();
    // Moves the partition to the end, so that partitions are drained fairly.
    this.queuedPartitions.delete(queue);
    if (queue.batches.length > 0) this.queuedPartitions.add(queue);
    return batch;
  }

  /** Estimates the compressed size of a batch that may not be built yet. */
  requestBytes(batch: ProducerBatch): number {
    return batch.sizeBytes * this.#ratio.estimate;
  }

  /** Called when the size of a batch on the wire is known, just before it is sent. */
  onBatchBuilt(batch: ProducerBatch): void {
    const { queue, sizeBytes } = batch;
    this.#ratio.observe(batch.builder.sizeBytes, sizeBytes);
    if (batch.hasGrown && !queue.growth.isKnownToFit(sizeBytes)) queue.sizeProbe = batch;
  }

  /** Requeues a batch for a retry, in the order of sequence numbers, or else of creation. */
  requeue(queue: PartitionQueue, batch: ProducerBatch): void {
    const isLater = (other: ProducerBatch): boolean =>
      batch.identity === undefined
        ? other.id >= batch.id
        : other.identity === undefined || isLower(batch.baseSequence, other.baseSequence);
    const index = queue.batches.findIndex(isLater);
    queue.batches.splice(index === -1 ? queue.batches.length : index, 0, batch);
    this.queuedPartitions.add(queue);
  }

  /** Splits a batch that the broker rejected, and queues both halves. */
  split(queue: PartitionQueue, batch: ProducerBatch): void {
    const halves = batch.split(
      (): RecordBatchBuilder => this.#memory.acquireBuilder(),
      this.#options.batch,
    );
    queue.sequences.replace(batch, halves);
    this.#incomplete.delete(batch);
    for (const half of halves) this.#incomplete.add(half);

    // A socket may still be reading the buffer. See `release`.
    if (!batch.hadNoResponse) this.#memory.recycle(batch.builder);

    for (const half of halves.toReversed()) this.requeue(queue, half);
  }

  /**
   * Frees the memory of a finished batch. Its buffer is reused only if every request with the batch
   * got a response, because a socket may otherwise still be reading it.
   */
  release(batch: ProducerBatch): void {
    if (!this.#incomplete.delete(batch)) return;
    this.#memory.release(batch.reservedBytes);
    if (!batch.hadNoResponse) this.#memory.recycle(batch.builder);
  }

  /** Removes a queued batch. Returns false if it is not queued. */
  remove(batch: ProducerBatch): boolean {
    const { batches } = batch.queue;
    const index = batches.indexOf(batch);
    if (index === -1) return false;

    batches.splice(index, 1);
    if (batches.length === 0) this.queuedPartitions.delete(batch.queue);
    return true;
  }

  /** Removes and returns the batches at the head of each partition's queue that match. */
  takeWhile(matches: (batch: ProducerBatch) => boolean): ProducerBatch[] {
    const taken: ProducerBatch[] = [];
    for (const queue of this.queuedPartitions.toArray()) {
      while (queue.batches[0] !== undefined && matches(queue.batches[0])) {
        taken.push(queue.batches.shift()!);
      }
      if (queue.batches.length === 0) this.queuedPartitions.delete(queue);
    }
    return taken;
  }

  /** Returns the uncompressed size at which a batch is expected to compress to `batch.size`. */
  #limitBytes(): number {
    return Math.floor(this.#options.batchSize / this.#ratio.estimate);
  }
}

/** Sequences wrap after 2^31 - 1. The two values are assumed to be close to each other. */
function isLower(sequence: number, other: number): boolean {
  return sequence !== other && ((other - sequence) & 0x7fff_ffff) < 0x4000_0000;
}
