/**
 * Tracks transactions while the cleaner scans a log from its start, like Kafka's
 * CleanedTransactionMetadata. It determines which batches were aborted and which markers still have
 * data before them. It does no I/O.
 *
 * A marker can be removed only in a pass that sees no data of its transaction, because consumers
 * need the marker as long as any data remains, even aborted data. An aborted transaction stays in
 * the transaction index until such a pass.
 */
import type { RecordBatch } from "@naru/protocol";

import type { AbortedTransaction } from "../transaction-index.ts";
import { readTransactionMarker } from "../transaction-marker.ts";

interface OngoingAbortedTransaction {
  readonly transaction: AbortedTransaction;
  hasData: boolean;
}

export class CleanedTransactions {
  /** Aborted transactions that the pass has not reached yet, sorted by descending first offset. */
  #upcoming: AbortedTransaction[] = [];
  readonly #aborted = new Map<number, OngoingAbortedTransaction>();
  /** Producers with data in a non-aborted transaction whose marker has not been reached yet. */
  readonly #committed = new Set<number>();
  readonly #onAbortedKept: (transaction: AbortedTransaction) => void;

  /** `onAbortedKept` is called for each aborted transaction that must stay in the index. */
  constructor(onAbortedKept: (transaction: AbortedTransaction) => void = () => {}) {
    this.#onAbortedKept = onAbortedKept;
  }

  /** Adds the aborted transactions of the next range to scan. Duplicates are allowed. */
  add(aborted: readonly AbortedTransaction[]): void {
    if (aborted.length === 0) return;
    const all = [...this.#upcoming, ...aborted];
    this.#upcoming = all.toSorted((a, b) => b.firstOffset - a.firstOffset);
  }

  /**
   * Processes the next batch of the log. Returns true for aborted data, and for a marker whose
   * transaction has no data left.
   */
  isDiscarded(batch: RecordBatch): boolean {
    this.#advanceTo(batch.lastOffset);
    if (batch.isControl) return this.#isMarkerWithoutData(batch);
    if (!batch.isTransactional) return false;
    const aborted = this.#aborted.get(batch.producerId);
    if (aborted === undefined) {
      this.#committed.add(batch.producerId);
      return false;
    }
    aborted.hasData = true;
    return true;
  }

  #advanceTo(offset: number): void {
    for (;;) {
      const next = this.#upcoming.at(-1);
      if (next === undefined || next.firstOffset > offset) return;
      this.#upcoming.pop();
      if (!this.#aborted.has(next.producerId)) {
        this.#aborted.set(next.producerId, { transaction: next, hasData: false });
      }
    }
  }

  #isMarkerWithoutData(batch: RecordBatch): boolean {
    // An earlier pass removed this marker's record.
    if (batch.count === 0) return true;
    const marker = readTransactionMarker(batch);
    if (marker === undefined) return false;
    if (!marker.isAbort) return !this.#committed.delete(batch.producerId);
    const aborted = this.#aborted.get(batch.producerId);
    this.#aborted.delete(batch.producerId);
    if (aborted === undefined || !aborted.hasData) return true;
    this.#onAbortedKept(aborted.transaction);
    return false;
  }
}
