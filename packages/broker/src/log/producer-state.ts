/**
 * The producers of one partition: their sequences, epochs and open transactions. Pure: batches in,
 * verdicts out; the log decides when, and keeps snapshots.
 *
 * Invariants:
 *   - `check` never changes anything; `update` is called for every batch of the log, in order, live
 *     and at start-up alike
 *   - an open transaction is in `#open` under its first offset exactly while its producer's entry
 *     says so
 *   - the first unstable offset is the first offset of the oldest transaction that is open, or that
 *     has ended with a marker which the high watermark has not passed
 */
import type { ErrorName, RecordBatch } from "@naru/protocol";

import { checkData, checkEpoch, checkMarker, isOngoing } from "./append-rules/producer-rules.ts";
import type {
  AppendClaim,
  DataHeader,
  MarkerHeader,
  ProducerVerdict,
} from "./append-rules/producer-rules.ts";
import { ProducerEntry, recentBatchOf } from "./producer-entry.ts";
import type { ProducerLimit } from "./producer-limit.ts";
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

export class ProducerState {
  readonly #producers = new Map<number, ProducerEntry>();
  /** Open transactions: first offset -> producer id, oldest first. */
  readonly #open = new Map<number, number>();
  /** Transactions that have ended with a marker above the high watermark. */
  #unreplicated: CompletedTransaction[] = [];
  /** Entries as they were before the staged batches, for a rollback. */
  #before = new Map<number, ProducerEntry | undefined>();
  /** The same for the batches of a background write, which precede the other staged ones. */
  #beforeSetAside: ReadonlyMap<number, ProducerEntry | undefined> | undefined;
  readonly #verifications = new VerificationStates();
  #limit: ProducerLimit | undefined;
  /** One past the last batch that was seen. */
  endOffset = 0;

  get entries(): Iterable<ProducerEntry> {
    return this.#producers.values();
  }

  get count(): number {
    return this.#producers.size;
  }

  /** Counts the entries toward `limit` from now on, and no longer toward the previous one. */
  setLimit(limit: ProducerLimit | undefined): void {
    this.#limit?.add(-this.count);
    this.#limit = limit;
    limit?.add(this.count);
  }

  entry(producerId: number): ProducerEntry | undefined {
    return this.#producers.get(producerId);
  }

  /**
   * The first offset of the oldest transaction that is open or not yet below the high watermark;
   * undefined when there is none.
   */
  get firstUnstableOffset(): number | undefined {
    let first: number | undefined;
    for (const offset of this.#open.keys()) {
      first = offset;
      break;
    }
    for (const { firstOffset } of this.#unreplicated) {
      if (first === undefined || firstOffset < first) first = firstOffset;
    }
    return first;
  }

  /**
   * A producer wants to write its first batch of a transaction: the guard to append it with, or
   * NO_GUARD when the transaction is open here already.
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
  check(batch: RecordBatch, claim: AppendClaim): ProducerVerdict {
    if (!batch.isControl) return this.checkData(batch, claim);
    const marker = readTransactionMarker(batch);
    if (marker === undefined) return checkEpoch(batch, this.#producers.get(batch.producerId));
    const { producerId, producerEpoch } = batch;
    const { coordinatorEpoch } = marker;
    return this.checkMarker({ producerId, producerEpoch, coordinatorEpoch }, claim);
  }

  checkData(batch: DataHeader, claim: AppendClaim): ProducerVerdict {
    const entry = this.#producers.get(batch.producerId);
    const verification = this.#verifications.find(batch.producerId);
    const isNew = entry === undefined && claim.origin === "client";
    const rejection = isNew ? this.#limit?.check(batch) : undefined;
    return rejection ?? checkData(batch, claim, { entry, verification });
  }

  checkMarker(marker: MarkerHeader, claim: AppendClaim): ProducerVerdict {
    return checkMarker(marker, claim, this.#producers.get(marker.producerId));
  }

  /** Updates the state with a batch of the log. Returns the transaction that the batch ends. */
  update(batch: RecordBatch): CompletedTransaction | undefined {
    this.endOffset = batch.nextOffset;
    if (!batch.hasProducerId) return undefined;
    if (batch.isTransactional) this.#verifications.appended(batch);
    if (!batch.isControl) {
      this.#addData(this.#entryToChange(batch.producerId), batch);
      return undefined;
    }
    const marker = readTransactionMarker(batch);
    return marker === undefined ? undefined : this.#endTransaction(batch, marker);
  }

  /** Makes all batches so far final: a rollback stops here. */
  commit(): void {
    if (this.#before.size > 0) this.#before.clear();
    this.#beforeSetAside = undefined;
  }

  /** Sets the batches so far aside, so that they can be made final without the later ones. */
  setAside(): void {
    this.#beforeSetAside = this.#before;
    this.#before = new Map();
  }

  commitSetAside(): void {
    this.#beforeSetAside = undefined;
  }

  /** Undoes the batches since the last `commit`. The log ends at `endOffset` again. */
  rollback(endOffset: number): void {
    const { count } = this;
    for (const [producerId, entry] of [...this.#before, ...(this.#beforeSetAside ?? [])]) {
      if (entry === undefined) this.#producers.delete(producerId);
      else this.#producers.set(producerId, entry);
    }
    this.#limit?.add(this.count - count);
    this.commit();
    this.#unreplicated = this.#unreplicated.filter(({ lastOffset }) => lastOffset < endOffset);
    this.#findOpen();
    this.endOffset = endOffset;
  }

  /** Where the log's last stable offset stands once `completed` counts as ended. */
  lastStableOffsetAfter(completed: CompletedTransaction): number {
    for (const [firstOffset, producerId] of this.#open) {
      if (producerId !== completed.producerId) return firstOffset;
    }
    return completed.lastOffset + 1;
  }

  highWatermarkMoved(highWatermark: number): void {
    if (this.#unreplicated.length === 0) return;
    this.#unreplicated = this.#unreplicated.filter(({ lastOffset }) => lastOffset >= highWatermark);
  }

  /** Drops ended transactions below the new log start offset. */
  logStartMoved(logStartOffset: number): void {
    if (this.#unreplicated.length === 0) return;
    this.#unreplicated = this.#unreplicated.filter(
      ({ lastOffset }) => lastOffset >= logStartOffset,
    );
  }

  /** Forgets producers that were silent for `expirationMs` and have no open transaction. */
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

  /** Starts again from a snapshot, or from nothing, at `endOffset`. */
  reset(endOffset: number, entries: Iterable<ProducerEntry> = []): void {
    this.#limit?.add(-this.count);
    this.#producers.clear();
    this.#before.clear();
    this.#unreplicated = [];
    for (const entry of entries) this.#producers.set(entry.producerId, entry);
    this.#limit?.add(this.count);
    this.#findOpen();
    this.endOffset = endOffset;
  }

  #addData(entry: ProducerEntry, batch: RecordBatch): void {
    entry.setEpoch(batch.producerEpoch);
    entry.addBatch(recentBatchOf(batch));
    if (batch.isTransactional && !entry.isInTransaction) {
      entry.currentTxnFirstOffset = batch.baseOffset;
      this.#open.set(batch.baseOffset, entry.producerId);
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
    this.#open.delete(firstOffset);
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
    if (!this.#before.has(producerId)) this.#before.set(producerId, entry?.copy());
    if (entry === undefined) {
      entry = new ProducerEntry(producerId);
      this.#producers.set(producerId, entry);
      this.#limit?.add(1);
    }
    return entry;
  }

  #findOpen(): void {
    this.#open.clear();
    const inTransaction = Array.from(this.#producers.values()).filter((e) => e.isInTransaction);
    inTransaction.sort((a, b) => a.currentTxnFirstOffset - b.currentTxnFirstOffset);
    for (const entry of inTransaction)
      this.#open.set(entry.currentTxnFirstOffset, entry.producerId);
  }
}
