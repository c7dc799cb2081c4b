import { NO_PRODUCER_EPOCH, NO_SEQUENCE, NO_TIMESTAMP, addToSequence } from "@naru/protocol";
import type { RecordBatch } from "@naru/protocol";

/** A producer may have five requests in flight, so a retry is one of its last five batches. */
export const RECENT_BATCHES_MAX = 5;
const SEQUENCE_MODULUS = 0x8000_0000;
/** The positions of a batch's fields in `batchFields`. */
const [LAST_SEQUENCE, LAST_OFFSET, OFFSET_DELTA, TIMESTAMP, FIELD_COUNT] = [0, 1, 2, 3, 4];
const NO_BATCHES: readonly number[] = [];

/** The sequence numbers and offsets of a batch, which are used to detect duplicates. */
export interface RecentBatch {
  readonly lastSequence: number;
  readonly lastOffset: number;
  readonly offsetDelta: number;
  readonly timestamp: number;
}

/** The state of one producer id in a partition. */
export class ProducerEntry {
  readonly producerId: number;
  producerEpoch = NO_PRODUCER_EPOCH;
  coordinatorEpoch = -1;
  /** The timestamp of the last batch or marker, from which expiration is measured. */
  lastTimestamp = NO_TIMESTAMP;
  /** -1 if no transaction is open. */
  currentTxnFirstOffset = -1;
  /** `recentBatches` as a flat array, which takes a third of the memory. Copies share it. */
  batchFields: readonly number[] = NO_BATCHES;
  /** The search for batches that a snapshot omitted. Undefined until such a batch is retried. */
  earlierBatchesLoad: Promise<void> | undefined;

  constructor(producerId: number) {
    this.producerId = producerId;
  }

  /** Oldest first. Empty after a marker with a new epoch. */
  get recentBatches(): readonly RecentBatch[] {
    const length = this.batchFields.length / FIELD_COUNT;
    return Array.from({ length }, (_, index) => batchAt(this.batchFields, index * FIELD_COUNT));
  }

  set recentBatches(batches: readonly RecentBatch[]) {
    this.batchFields = batches.flatMap(fieldsOf);
  }

  get lastSequence(): number {
    return this.batchFields.at(LAST_SEQUENCE - FIELD_COUNT) ?? NO_SEQUENCE;
  }

  /** The last offset of the last data batch, or -1 if there is none. */
  get lastOffset(): number {
    return this.batchFields.at(LAST_OFFSET - FIELD_COUNT) ?? -1;
  }

  get lastOffsetDelta(): number {
    return this.batchFields.at(OFFSET_DELTA - FIELD_COUNT) ?? 0;
  }

  get isInTransaction(): boolean {
    return this.currentTxnFirstOffset !== -1;
  }

  /** Sets the epoch. A new epoch clears the recent batches, so sequences restart at 0. */
  setEpoch(producerEpoch: number): void {
    if (producerEpoch === this.producerEpoch) return;
    this.producerEpoch = producerEpoch;
    this.batchFields = NO_BATCHES;
  }

  addBatch(batch: RecentBatch): void {
    // Unlike `push`, `concat` allocates no spare capacity.
    const kept = this.batchFields.slice(-(RECENT_BATCHES_MAX - 1) * FIELD_COUNT);
    this.batchFields = kept.concat(fieldsOf(batch));
    this.lastTimestamp = batch.timestamp;
  }

  /** Returns the recent batch with the same epoch and exactly the same sequence range, if any. */
  findDuplicate(
    producerEpoch: number,
    sequences: { readonly first: number; readonly last: number },
  ): RecentBatch | undefined {
    if (producerEpoch !== this.producerEpoch) return undefined;
    for (let at = 0; at < this.batchFields.length; at += FIELD_COUNT) {
      if (this.batchFields[at + LAST_SEQUENCE] !== sequences.last) continue;
      const batch = batchAt(this.batchFields, at);
      if (firstSequence(batch) === sequences.first) return batch;
    }
    return undefined;
  }

  /**
   * Returns whether the batch may be an omitted one: it precedes all of fewer than five known
   * batches.
   */
  mayHaveOmitted({ producerEpoch, baseSequence }: RecordBatch): boolean {
    const { length, 0: oldest } = this.recentBatches;
    if (oldest === undefined || length === RECENT_BATCHES_MAX) return false;
    const distance = (firstSequence(oldest) - baseSequence + SEQUENCE_MODULUS) % SEQUENCE_MODULUS;
    return producerEpoch === this.producerEpoch && distance > 0 && distance < SEQUENCE_MODULUS / 2;
  }

  copy(): ProducerEntry {
    const copy = new ProducerEntry(this.producerId);
    copy.producerEpoch = this.producerEpoch;
    copy.coordinatorEpoch = this.coordinatorEpoch;
    copy.lastTimestamp = this.lastTimestamp;
    copy.currentTxnFirstOffset = this.currentTxnFirstOffset;
    copy.batchFields = this.batchFields;
    return copy;
  }
}

export function recentBatchOf(batch: RecordBatch): RecentBatch {
  const { lastSequence, lastOffset, baseOffset, maxTimestamp } = batch;
  return {
    lastSequence,
    lastOffset,
    offsetDelta: lastOffset - baseOffset,
    timestamp: maxTimestamp,
  };
}

function fieldsOf({ lastSequence, lastOffset, offsetDelta, timestamp }: RecentBatch): number[] {
  return [lastSequence, lastOffset, offsetDelta, timestamp];
}

function batchAt(fields: readonly number[], at: number): RecentBatch {
  return {
    lastSequence: fields[at + LAST_SEQUENCE]!,
    lastOffset: fields[at + LAST_OFFSET]!,
    offsetDelta: fields[at + OFFSET_DELTA]!,
    timestamp: fields[at + TIMESTAMP]!,
  };
}

function firstSequence(batch: RecentBatch): number {
  return addToSequence(batch.lastSequence, SEQUENCE_MODULUS - batch.offsetDelta);
}
