import type { ClosedBy, ProducerBatch } from "./producer-batch.ts";

/** Maximum number of recent batches in a report. */
const BATCH_COUNT_MAX = 1_000;
/** Number of initial records whose batch is reported. */
const TRACKED_RECORDS_MAX = 100;
const NO_RECORDS: readonly number[] = [];

/** A batch as it was sent. */
export interface BatchReport {
  readonly partition: number;
  readonly records: number;
  /** Size before compression. */
  readonly bytes: number;
  /** The reason that the batch was closed. */
  readonly closedBy: ClosedBy;
  /** Which of the topic's first 100 records are in this batch, numbered from 1 in send order. */
  readonly firstRecords: readonly number[];
}

/** Batching statistics for one partition of a topic. */
export interface PartitionReport {
  readonly partition: number;
  readonly records: number;
  readonly bytes: number;
  readonly batches: number;
  /** Average batch size as a fraction of `batch.size`. Above 1 if batches have grown. */
  readonly fill: number;
  readonly closedBy: Readonly<Partial<Record<ClosedBy, number>>>;
}

/** How a producer partitioned and batched the records of one topic. */
export interface TopicReport {
  readonly topic: string;
  readonly records: number;
  readonly batches: number;
  /** The partitions that received records, in partition order. */
  readonly partitions: readonly PartitionReport[];
  /** The last 1,000 batches, in the order in which they were sent. */
  readonly lastBatches: readonly BatchReport[];
}

interface PartitionTotals {
  records: number;
  bytes: number;
  batches: number;
  readonly closedBy: Partial<Record<ClosedBy, number>>;
}

/**
 * Collects the batching statistics of one topic. It does work per batch, and per record only for
 * the first records.
 */
export class TopicReportBuilder {
  readonly #topic: string;
  readonly #batchSize: number;
  readonly #partitions = new Map<number, PartitionTotals>();
  readonly #trackedRecords = new Map<ProducerBatch, number[]>();
  readonly #lastBatches: BatchReport[] = [];
  #recordCount = 0;

  constructor(topic: string, batchSize: number) {
    this.#topic = topic;
    this.#batchSize = batchSize;
  }

  /** Called when a record is appended to a batch. */
  onAppend(batch: ProducerBatch): void {
    if (this.#recordCount >= TRACKED_RECORDS_MAX) return;
    this.#recordCount += 1;
    const numbers = this.#trackedRecords.get(batch);
    if (numbers === undefined) this.#trackedRecords.set(batch, [this.#recordCount]);
    else numbers.push(this.#recordCount);
  }

  /** Called when a batch is sent for the first time. */
  onFirstSend(batch: ProducerBatch): void {
    const { partition } = batch.queue;
    const { count: records, closedBy = "full" } = batch;
    const bytes = batch.builder.sizeBytes;

    const sums = this.#partitions.get(partition) ?? {
      records: 0,
      bytes: 0,
      batches: 0,
      closedBy: {},
    };
    this.#partitions.set(partition, sums);

    sums.records += records;
    sums.bytes += bytes;
    sums.batches += 1;
    sums.closedBy[closedBy] = (sums.closedBy[closedBy] ?? 0) + 1;

    const firstRecords =
      this.#trackedRecords.size === 0 ? NO_RECORDS : this.#takeTrackedRecords(batch);
    this.#lastBatches.push({ partition, records, bytes, closedBy, firstRecords });
    if (this.#lastBatches.length > 2 * BATCH_COUNT_MAX)
      this.#lastBatches.splice(0, BATCH_COUNT_MAX);
  }

  #takeTrackedRecords(batch: ProducerBatch): readonly number[] {
    const numbers: number[] = [];
    for (const [part, tracked] of this.#trackedRecords) {
      if ((part.mergedInto ?? part) !== batch) continue;
      numbers.push(...tracked);
      this.#trackedRecords.delete(part);
    }
    return numbers;
  }

  report(): TopicReport {
    const partitions = [...this.#partitions]
      .toSorted(([a], [b]) => a - b)
      .map(([partition, { closedBy, ...sums }]) => ({
        partition,
        ...sums,
        fill: sums.bytes / sums.batches / Math.max(1, this.#batchSize),
        closedBy: { ...closedBy },
      }));
    return {
      topic: this.#topic,
      records: partitions.reduce((sum, { records }) => sum + records, 0),
      batches: partitions.reduce((sum, { batches }) => sum + batches, 0),
      partitions,
      lastBatches: this.#lastBatches.slice(-BATCH_COUNT_MAX),
    };
  }
}
