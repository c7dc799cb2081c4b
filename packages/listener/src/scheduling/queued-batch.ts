import type { ConsumerBatch } from "@naru/client";
import { Delivery, type BatchMemory, type RawRecord } from "../delivery/delivery.ts";
import { batchMemoryOf } from "./record-memory.ts";

/** A batch in a partition's queue. Its deliveries are created on demand. */
export interface QueuedBatch {
  /** The offset after its last record. */
  readonly nextOffset: number;
  readonly memory: BatchMemory;
  /** The number of records that have no delivery yet. */
  remainingCount: number;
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
  const memory = batchMemoryOf(records, records.length);

  const nextRecord = store(records);
  const queued: QueuedBatch = {
    nextOffset,
    memory,
    remainingCount: records.length,
    next: () => {
      const record = nextRecord();
      if (record === undefined) return undefined;

      queued.remainingCount -= 1;
      return new Delivery(record, batch, record.offset + 1);
    },
  };
  return queued;
}

function storeUnpacked(records: RawRecord[]): () => RawRecord | undefined {
  const stack = records.toReversed();
  return () => stack.pop();
}
