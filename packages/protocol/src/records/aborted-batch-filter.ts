import { producerIdOf, type ProducerId } from "../producer-id.ts";
import { controlRecordType } from "./control-batch.ts";
import type { RecordBatch } from "./record-batch.ts";
import { RecordReader } from "./record-reader.ts";

/** An aborted transaction, as a Fetch response lists it. */
export interface AbortedRange {
  readonly producerId: number;
  readonly exactProducerId?: bigint;
  readonly firstOffset: number;
}

/**
 * Identifies the batches that `read_committed` skips: those of an aborted transaction's producer,
 * from the transaction's first offset to its ABORT marker.
 */
export class AbortedBatchFilter {
  /** The transactions that have not begun yet, sorted by descending first offset. */
  readonly #upcoming: AbortedRange[];
  readonly #producerIds = new Set<ProducerId>();

  constructor(transactions: readonly AbortedRange[]) {
    this.#upcoming = transactions.toSorted((a, b) => b.firstOffset - a.firstOffset);
  }

  /** Returns whether a batch holds aborted records. Pass every batch in order, markers included. */
  isAborted(batch: RecordBatch): boolean {
    if (!batch.isTransactional) return false;
    while ((this.#upcoming.at(-1)?.firstOffset ?? Infinity) <= batch.lastOffset)
      this.#producerIds.add(producerIdOf(this.#upcoming.pop()!));
    const producerId = producerIdOf(batch);
    if (!this.#producerIds.has(producerId)) return false;
    if (batch.isControl && isAbortMarker(batch)) this.#producerIds.delete(producerId);
    return !batch.isControl;
  }
}

function isAbortMarker(batch: RecordBatch): boolean {
  const reader = new RecordReader(batch);
  return reader.next() && controlRecordType(reader.key) === "ABORT";
}
