import type { ConsumerBatch } from "@naru/client";
import { Delivery, recordsOf, type BatchMemory, type RawRecord } from "./delivery.ts";

/** The approximate memory of a record and its delivery, excluding the key and value. */
export const DELIVERY_BYTES = 400;

/** Only the consumer's own records have these members. Their size includes the headers. */
type InternalRecord = RawRecord & { readonly sizeBytes?: number; dropCopies?(): void };

/** A batch in a partition's queue. Its deliveries are created on demand. */
export interface QueuedBatch {
  /** The offset after its last record. */
  readonly nextOffset: number;
  readonly memory: BatchMemory;
  /** Returns the next delivery, or undefined after the last. */
  next(): Delivery | undefined;
}

/** Takes over records, and returns a function that yields them one at a time. */
type RecordStore = (records: RawRecord[]) => () => RawRecord | undefined;

/** Drains a batch into a store, and creates a delivery for each record on demand. */
export function queuedRecords(
  batch: ConsumerBatch<RawRecord>,
  store: RecordStore = storeUnpacked,
): QueuedBatch {
  // The batch must not retain its records, because each delivery retains the batch.
  const records = (batch.records as RawRecord[]).splice(0);
  const nextOffset = records.at(-1)!.offset + 1;
  const memory = { bytes: bytesOf(records), deliveryCount: records.length };

  const nextRecord = store(records);
  const next = (): Delivery | undefined => {
    const record = nextRecord();
    return record && new Delivery(record, batch, record.offset + 1);
  };
  return { nextOffset, memory, next };
}

function storeUnpacked(records: RawRecord[]): () => RawRecord | undefined {
  const stack = records.toReversed();
  return () => stack.pop();
}

/** Frees the keys, values and headers that an attempt copied, which `memory` does not count. */
export function dropCopies(delivery: Delivery): void {
  for (const record of recordsOf(delivery)) dropCopiesOf(record);
}

export function dropCopiesOf(record: InternalRecord): void {
  record.dropCopies?.();
}

/** Returns the memory that records count for, with their deliveries. */
export function bytesOf(records: readonly InternalRecord[]): number {
  let bytes = records.length * DELIVERY_BYTES;
  for (const record of records)
    bytes += record.sizeBytes ?? record.serializedKeySize + record.serializedValueSize;
  return bytes;
}
