import {
  recordsOf,
  type BatchMemory,
  type Delivery,
  type RawRecord,
} from "../delivery/delivery.ts";

/** The approximate memory of a record and its delivery, excluding the key and value. */
export const DELIVERY_BYTES = 400;
/** The approximate memory that a record's own buffer adds to that. */
export const OWN_BUFFER_BYTES = 400;
/** The usual size of the lengths and deltas of a record. */
const FRAMING_BYTES = 10;

export const NO_BATCH: Delivery["batch"] = { records: [] };

/** Only the consumer's own records have these members. Their size includes the headers. */
type InternalRecord = RawRecord & {
  readonly sizeBytes?: number;
  dropCopies?(): void;
  moveToOwnBuffer?(): void;
};

/**
 * Counts the memory of a partition's records. Those of a batch share their buffers, so the batch
 * counts as a whole until each record is processed or has moved to its own buffer.
 */
export class RecordMemory {
  bytes = 0;
  readonly #ownBufferBytes: number;

  constructor(ownBufferBytes: number) {
    this.#ownBufferBytes = ownBufferBytes;
  }

  /** Returns the memory of a delivery that has its own buffer. */
  bytesAlone({ record }: Delivery): number {
    return bytesOf(record) + this.#ownBufferBytes;
  }

  /** Moves a delivery that is not counted to its own buffer, and counts it. Returns its memory. */
  holdAlone(delivery: Delivery): number {
    const bytes = this.bytesAlone(delivery);
    moveToOwnBuffer(delivery);
    this.bytes += bytes;
    return bytes;
  }

  /** Releases the memory of a processed delivery. */
  release(delivery: Delivery): void {
    const { memory, record } = delivery;
    if (memory === undefined) {
      this.bytes -= this.bytesAlone(delivery);
      return;
    }

    memory.deliveryCount -= 1;
    memory.unprocessedBytes -= bytesOf(record);
    if (memory.deliveryCount === 0) this.bytes -= memory.bytes;
  }

  /**
   * Moves a batch's unprocessed records to their own buffers, if that frees memory. `delivery` is
   * any of them. The records of a batch that is processed at an even pace are thus rarely copied.
   */
  compact(delivery: Delivery | undefined): void {
    const memory = delivery?.memory;
    if (memory?.isCompactable !== true) return;

    const compactedBytes = memory.unprocessedBytes + memory.deliveryCount * this.#ownBufferBytes;
    if (compactedBytes >= memory.bytes) return;

    let each = delivery;
    while (each?.previous?.memory === memory) each = each.previous;
    for (; each?.memory === memory; each = each.next) moveToOwnBuffer(each);
    this.bytes += compactedBytes - memory.bytes;
  }
}

function moveToOwnBuffer(delivery: Delivery): void {
  (delivery.record as InternalRecord).moveToOwnBuffer?.();
  delivery.memory = undefined;
  // Even a drained batch retains its first and last record.
  delivery.batch = NO_BATCH;
}

export function batchMemoryOf(records: readonly RawRecord[], deliveryCount: number): BatchMemory {
  let bytes = 0;
  for (const record of records) bytes += bytesOf(record);
  return { bytes, deliveryCount, unprocessedBytes: bytes, isCompactable: false };
}

/** Frees the keys, values and headers that an attempt copied, which are not counted. */
export function dropCopies(delivery: Delivery): void {
  for (const record of recordsOf(delivery)) dropCopiesOf(record);
}

export function dropCopiesOf(record: InternalRecord): void {
  record.dropCopies?.();
}

/** Returns the approximate size of a record in an uncompressed record batch. */
export function wireBytesOf(record: RawRecord): number {
  return bytesOf(record) - DELIVERY_BYTES + FRAMING_BYTES;
}

function bytesOf(record: InternalRecord): number {
  const sizeBytes = record.sizeBytes ?? record.serializedKeySize + record.serializedValueSize;
  return sizeBytes + DELIVERY_BYTES;
}
