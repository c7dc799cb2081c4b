/**
 * The producer state of one partition: sequence numbers, epochs and open transactions. It does no
 * I/O. The log passes batches to it and manages its snapshots.
 *
 * Invariants:
 *   - `check` never modifies a producer's entry
 *   - `update` is called for every batch in log order, both at runtime and during recovery
 *   - `#openTransactions` has a transaction exactly while its producer's entry marks it as open
 *   - the first unstable offset is the first offset of the oldest transaction that is open, or
 *     whose marker the high watermark has not passed
 */
import type { ErrorName, RecordBatch } from "@naru/protocol";

import { checkData, checkEpoch, checkMarker, isOngoing } from "./append-rules/producer-rules.ts";
import type {
  AppendMetadata,
  DataHeader,
  MarkerHeader,
  ProducerVerdict,
} from "./append-rules/producer-rules.ts";
import { ProducerEntry, recentBatchOf } from "./producer-entry.ts";
import type { ProducerLimit } from "./producer-limit.ts";
import { RejectedBatches } from "./rejected-batches.ts";
import { readTransactionMarker } from "./transaction-marker.ts";
import type { TransactionMarker } from "./transaction-marker.ts";
import { NO_GUARD, VerificationStates } from "./verification-states.ts";
import type { TransactionBegin } from "./verification-states.ts";

export interface CompletedTransaction {
  readonly producerId: number;
  readonly firstOffset: number;
  readonly lastOffset: number;
  readonly isAborted: boolean;
}

const BEHIND_REJECTED_BATCH: ProducerVerdict = {
  kind: "refused",
  error: "KAFKA_STORAGE_ERROR",
  message: "An earlier batch was rejected for lack of disk space, and must be retried first.",
};

export class ProducerState {
  readonly rejected: RejectedBatches = new RejectedBatches();
  readonly #producers = new Map<number, ProducerEntry>();
  /** Open transactions: first offset -> producer id, oldest first. */
  readonly #openTransactions = new Map<number, number>();
  /** Completed transactions whose markers the high watermark has not passed yet. */
  #unreplicated: CompletedTransaction[] = [];
  /** Entries as they were before the staged batches, for a rollback. */
  #undoEntries = new Map<number, ProducerEntry | undefined>();
  /**
   * Like `#undoEntries`, for the batches of a background write, which precede the other staged
   * ones.
   */
  #backgroundUndoEntries: ReadonlyMap<number, ProducerEntry | undefined> | undefined;
  readonly #verifications = new VerificationStates();
  #limit: ProducerLimit | undefined;
  /** The offset after the last batch that was applied. */
  endOffset = 0;

  get entries(): Iterable<ProducerEntry> {
    return this.#producers.values();
  }

  get count(): number {
    return this.#producers.size;
  }

  /** Moves this partition's entry count from the previous limit to `limit`. */
  setLimit(limit: ProducerLimit | undefined): void {
    this.#limit?.add(-this.count);
    this.#limit = limit;
    limit?.add(this.count);
  }

  entry(producerId: number): ProducerEntry | undefined {
    return this.#producers.get(producerId);
  }

  /**
   * The first offset of the oldest transaction that is open or whose marker is not yet below the
   * high watermark. Undefined if there is none.
   */
  get firstUnstableOffset(): number | undefined {
    let first: number | undefined;
    for (const offset of this.#openTransactions.keys()) {
      first = offset;
      break;
    }
    for (const { firstOffset } of this.#unreplicated) {
      if (first === undefined || firstOffset < first) first = firstOffset;
    }
    return first;
  }

  /**
   * Starts verification of a transaction's first batch. Returns the verification guard for the
   * append, or NO_GUARD if the transaction is already open in this partition.
   */
  beginTransaction(begin: TransactionBegin, nowMs: number): number | ErrorName {
    const entry = this.#producers.get(begin.producerId);
    if (entry !== undefined && begin.producerEpoch < entry.producerEpoch) {
      return "INVALID_PRODUCER_EPOCH";
    }
    if (isOngoing(entry, begin.producerEpoch)) return NO_GUARD;
    return this.#verifications.begin(begin, nowMs);
  }

  /** Checks a batch with a producer id, as a leader does in Kafka. */
  check(batch: RecordBatch, metadata: AppendMetadata): ProducerVerdict {
    if (!batch.isControl) return this.checkData(batch, metadata);
    const marker = readTransactionMarker(batch);
    if (marker === undefined) return checkEpoch(batch, this.#producers.get(batch.producerId));
    const { producerId, producerEpoch } = batch;
    const { coordinatorEpoch } = marker;
    return this.checkMarker({ producerId, producerEpoch, coordinatorEpoch }, metadata);
  }

  checkData(batch: DataHeader, metadata: AppendMetadata): ProducerVerdict {
    const entry = this.#producers.get(batch.producerId);
    if (metadata.origin === "client" && this.rejected.rejectIfBehindGap(batch, entry))
      return BEHIND_REJECTED_BATCH;

    const verification = this.#verifications.find(batch.producerId);
    const isNew = entry === undefined && metadata.origin === "client";
    const rejection = isNew ? this.#limit?.check(batch) : undefined;
    return rejection ?? checkData(batch, metadata, { entry, verification });
  }

  checkMarker(marker: MarkerHeader, metadata: AppendMetadata): ProducerVerdict {
    return checkMarker(marker, metadata, this.#producers.get(marker.producerId));
  }

  /** Applies a batch from the log. Returns the transaction that it completes, if any. */
  update(batch: RecordBatch): CompletedTransaction | undefined {
    this.endOffset = batch.nextOffset;
    if (!batch.hasProducerId) return undefined;
    if (batch.isTransactional) this.#verifications.onAppended(batch);
    if (!batch.isControl) {
      this.#addData(this.#entryToChange(batch.producerId), batch);
      return undefined;
    }
    const marker = readTransactionMarker(batch);
    return marker === undefined ? undefined : this.#endTransaction(batch, marker);
  }

  /** Commits all applied batches, so that `rollback` no longer undoes them. */
  commit(): void {
    if (this.#undoEntries.size > 0) this.#undoEntries.clear();
    this.#backgroundUndoEntries = undefined;
  }

  /** Separates the batches applied so far, so that they can be committed without later ones. */
  beginBackgroundWrite(): void {
    this.#backgroundUndoEntries = this.#undoEntries;
    this.#undoEntries = new Map();
  }

  commitBackgroundWrite(): void {
    this.#backgroundUndoEntries = undefined;
  }

  /** Undoes all batches since the last `commit`, and resets the end offset. */
  rollback(endOffset: number): void {
    const { count } = this;
    for (const [producerId, entry] of [
      ...this.#undoEntries,
      ...(this.#backgroundUndoEntries ?? []),
    ]) {
      if (entry === undefined) this.#producers.delete(producerId);
      else this.#producers.set(producerId, entry);
    }
    this.#limit?.add(this.count - count);
    this.commit();
    this.#unreplicated = this.#unreplicated.filter(({ lastOffset }) => lastOffset < endOffset);
    this.#rebuildOpenTransactions();
    this.endOffset = endOffset;
  }

  /** Returns the log's last stable offset after `completed` has ended. */
  lastStableOffsetAfter(completed: CompletedTransaction): number {
    for (const [firstOffset, producerId] of this.#openTransactions) {
      if (producerId !== completed.producerId) return firstOffset;
    }
    return completed.lastOffset + 1;
  }

  onHighWatermarkUpdated(highWatermark: number): void {
    if (this.#unreplicated.length === 0) return;
    this.#unreplicated = this.#unreplicated.filter(({ lastOffset }) => lastOffset >= highWatermark);
  }

  /** Drops ended transactions below the new log start offset. */
  onLogStartUpdated(logStartOffset: number): void {
    if (this.#unreplicated.length === 0) return;
    this.#unreplicated = this.#unreplicated.filter(
      ({ lastOffset }) => lastOffset >= logStartOffset,
    );
  }

  /** Expires producers that have been idle for `expirationMs` and have no open transaction. */
  expire(nowMs: number, expirationMs: number): number {
    let expired = 0;
    for (const entry of this.#producers.values()) {
      if (entry.isInTransaction || nowMs - entry.lastTimestamp < expirationMs) continue;
      this.#producers.delete(entry.producerId);
      expired += 1;
    }
    this.#limit?.add(-expired);
    this.#verifications.expire(nowMs, expirationMs);
    return expired;
  }

  /** Replaces the state with a snapshot's entries, or with an empty state, at `endOffset`. */
  reset(endOffset: number, entries: Iterable<ProducerEntry> = []): void {
    this.#limit?.add(-this.count);
    this.#producers.clear();
    this.#undoEntries.clear();
    this.#unreplicated = [];
    for (const entry of entries) this.#producers.set(entry.producerId, entry);
    this.#limit?.add(this.count);
    this.#rebuildOpenTransactions();
    this.endOffset = endOffset;
  }

  #addData(entry: ProducerEntry, batch: RecordBatch): void {
    entry.setEpoch(batch.producerEpoch);
    entry.addBatch(recentBatchOf(batch));
    if (batch.isTransactional && !entry.isInTransaction) {
      entry.currentTxnFirstOffset = batch.baseOffset;
      this.#openTransactions.set(batch.baseOffset, entry.producerId);
    }
  }

  #endTransaction(batch: RecordBatch, marker: TransactionMarker): CompletedTransaction | undefined {
    const entry = this.#entryToChange(batch.producerId);
    const firstOffset = entry.currentTxnFirstOffset;
    entry.setEpoch(batch.producerEpoch);
    entry.coordinatorEpoch = marker.coordinatorEpoch;
    entry.lastTimestamp = marker.timestamp;
    if (firstOffset === -1) return undefined;
    entry.currentTxnFirstOffset = -1;
    this.#openTransactions.delete(firstOffset);
    const completed = {
      producerId: batch.producerId,
      firstOffset,
      lastOffset: batch.lastOffset,
      isAborted: marker.isAbort,
    };
    this.#unreplicated.push(completed);
    return completed;
  }

  #entryToChange(producerId: number): ProducerEntry {
    let entry = this.#producers.get(producerId);
    if (!this.#undoEntries.has(producerId)) this.#undoEntries.set(producerId, entry?.copy());
    if (entry === undefined) {
      entry = new ProducerEntry(producerId);
      this.#producers.set(producerId, entry);
      this.#limit?.add(1);
    }
    return entry;
  }

  #rebuildOpenTransactions(): void {
    this.#openTransactions.clear();
    const inTransaction = Array.from(this.#producers.values()).filter((e) => e.isInTransaction);
    inTransaction.sort((a, b) => a.currentTxnFirstOffset - b.currentTxnFirstOffset);
    for (const entry of inTransaction)
      this.#openTransactions.set(entry.currentTxnFirstOffset, entry.producerId);
  }
}
