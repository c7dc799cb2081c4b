import { NO_PRODUCER_EPOCH, NO_SEQUENCE, NO_TIMESTAMP, addToSequence } from "@naru/protocol";
import type { RecordBatch } from "@naru/protocol";

/** A producer may have five requests in flight, so a retry is one of its last five batches. */
export const RECENT_BATCHES_MAX = 5;
const SEQUENCES = 0x8000_0000;
/** The positions of a batch's fields in `batchFields`. */
const [LAST_SEQUENCE, LAST_OFFSET, OFFSET_DELTA, TIMESTAMP, FIELD_COUNT] = [0, 1, 2, 3, 4];
const NO_BATCHES: readonly number[] = [];

/** The sequences and offsets of a batch, by which a duplicate is recognised. */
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
  /** Of the last batch or marker; expiry counts from it. */
  lastTimestamp = NO_TIMESTAMP;
  /** -1 outside a transaction. */
  currentTxnFirstOffset = -1;
  /** `recentBatches` as a flat array, which takes a third of the memory. Copies share it. */
  batchFields: readonly number[] = NO_BATCHES;
  /** The search for the batches that a snapshot left out; undefined until one is repeated. */
  recalled: Promise<void> | undefined;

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

  /** The last data batch's end; -1 where none is known. */
  get lastOffset(): number {
    return this.batchFields.at(LAST_OFFSET - FIELD_COUNT) ?? -1;
  }

  get lastOffsetDelta(): number {
    return this.batchFields.at(OFFSET_DELTA - FIELD_COUNT) ?? 0;
  }

  get isInTransaction(): boolean {
    return this.currentTxnFirstOffset !== -1;
  }

  /** The state with a new epoch, which begins with sequence 0 and without earlier batches. */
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

  /** The batch that was appended with exactly these sequences, in this epoch. */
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

  /** Whether the batch comes before all recent ones, though there are fewer than five of them. */
  mayLack({ producerEpoch, baseSequence }: RecordBatch): boolean {
    const { length, 0: oldest } = this.recentBatches;
    if (oldest === undefined || length === RECENT_BATCHES_MAX) return false;
    const behind = (firstSequence(oldest) - baseSequence + SEQUENCES) % SEQUENCES;
    return producerEpoch === this.producerEpoch && behind > 0 && behind < SEQUENCES / 2;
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
  return addToSequence(batch.lastSequence, SEQUENCES - batch.offsetDelta);
}
