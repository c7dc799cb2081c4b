import type { TopicPartition } from "@naru/client";
import { encodeOffsetMetadata, METADATA_SPAN } from "@naru/client/parts";
import { assert, Fifo } from "@naru/runtime";
import { keysPerBatch, startKeyBatch, type KeyBatchLimits } from "./key-batch.ts";
import type { OrderingKey } from "../ordering-key.ts";
import { Delivery, recordsOf, type BatchMemory, type RawRecord } from "../delivery/delivery.ts";
import { InheritedRanges } from "./inherited-ranges.ts";
import { Lanes, type Ordering } from "./lanes.ts";
import { MetadataBudget } from "./metadata-budget.ts";
import {
  processedRangesAfter,
  truncatedAt,
  type Progress,
  type StartPosition,
} from "./progress.ts";
import type { QueuedBatch } from "./queued-batch.ts";
import { ReadyDeliveries } from "./ready-deliveries.ts";
import {
  batchMemoryOf,
  dropCopies,
  dropCopiesOf,
  OWN_BUFFER_BYTES,
  RecordMemory,
} from "./record-memory.ts";

export type { Ordering, Progress };

export interface WorkerOptions {
  /** Whether the application may need more records before it completes any, as with a stream. */
  readonly hasOpenRecords?: boolean | undefined;
  readonly orderingKey?: OrderingKey | undefined;
  /** Set if `take` starts key-ordered batches. */
  readonly keyBatches?: KeyBatchLimits | undefined;
}

/**
 * Tracks a listener's records of one partition: which can be processed now, and the progress to
 * commit. It has no clock.
 *
 *   offsets      0 1 2 3 4 5 6 7 8 9      position: 10
 *   unprocessed      2     5 6            progress: offset 2, with metadata for 3-4 and 7-9
 *
 * Only unprocessed deliveries are stored, sorted by offset. All offsets between them are processed.
 * Later records stay in their queued batches until they could be the next to start, except with
 * key-ordered batches, whose selection depends on all queued keys.
 *
 * Invariants:
 *   - a delivery is ready only when the previous one in its lane is processed
 *   - progress never passes an unprocessed delivery
 *   - while records are queued, there is an unprocessed delivery, so progress never passes them
 *   - the offset metadata fits, except with open records. Later deliveries wait if it would not
 */
export class PartitionWorker implements TopicPartition {
  readonly topic: string;
  readonly partition: number;
  readonly keyBatches: KeyBatchLimits | undefined;
  /** While true, no delivery is started. */
  isPaused = false;
  /** The record that stopped the partition, until the partition is resumed. */
  stoppedBy: { readonly offset: number; readonly reason: string } | undefined;
  /** The error of the last fetch, until the partition is fetched again. */
  fetchError: string | undefined;
  /** Whether the partition is in the queue of partitions with ready deliveries. */
  isQueued = false;
  /** The group's last commit, as far as this member knows. */
  committed: Pick<Progress, "offset" | "metadata"> | undefined;
  /** Returns whether another member may own the partition by now. */
  mayHaveMoved = (): boolean => false;
  /** Called when starting a delivery has drained the queue. */
  onDrained = (): void => {};
  readonly #ordering: Ordering;
  readonly #hasOpenRecords: boolean;
  readonly #memory: RecordMemory;
  readonly #queued = new Fifo<QueuedBatch>();
  readonly #ready = new ReadyDeliveries();
  /** Kept apart from first attempts, because retries never wait for offset metadata. */
  readonly #readyRetries = new ReadyDeliveries();
  readonly #lanes: Lanes;
  #inherited = new InheritedRanges();
  #truncatedAt: number | undefined;
  #metadataBudget: MetadataBudget | undefined;
  #first: Delivery | undefined;
  #last: Delivery | undefined;
  /** The offset after the last record that left the queue, and its leader epoch. */
  #position = -1;
  #positionEpoch = -1;
  #deliveryCount = 0;
  #inProgress = 0;
  #isClosed = false;
  /** Callers of `close` that wait for the deliveries in progress. */
  #closeWaiters: (() => void)[] = [];

  constructor(
    { topic, partition }: TopicPartition,
    ordering: Ordering,
    { hasOpenRecords = false, orderingKey, keyBatches }: WorkerOptions = {},
  ) {
    this.topic = topic;
    this.partition = partition;
    this.#ordering = ordering;
    this.#hasOpenRecords = hasOpenRecords;
    this.keyBatches = keyBatches;
    this.#lanes = new Lanes(ordering, orderingKey);
    // The number of open records that fit must not depend on how they were fetched.
    this.#memory = new RecordMemory(hasOpenRecords ? 0 : OWN_BUFFER_BYTES);
  }

  /** Sets the start position. The partition has no progress before this call. */
  startAt({ offset, leaderEpoch = -1, done, doneEpoch }: StartPosition): void {
    this.#position = offset;
    this.#positionEpoch = leaderEpoch;
    this.#inherited = new InheritedRanges(done, doneEpoch);
    if (this.#ordering !== "partition" && !this.#hasOpenRecords)
      this.#metadataBudget = new MetadataBudget(offset, done);
  }

  get hasPosition(): boolean {
    return this.#position >= 0;
  }

  /** The offset after the last received record. */
  get position(): number {
    return this.#queued.last()?.nextOffset ?? this.#position;
  }

  /** The memory that the deliveries and queued batches use, in bytes. */
  get bytes(): number {
    return this.#memory.bytes;
  }

  /** Whether all records have left the queue, although later ones could start before them. */
  get isDrained(): boolean {
    if (this.keyBatches !== undefined && this.#ready.size > 0) return false;
    return this.#ordering !== "partition" && this.#queued.size === 0;
  }

  /** Whether the next first attempt waits for space in the offset metadata. */
  get isLimitedByMetadata(): boolean {
    return this.#ready.size > 0 && !this.#mayStart(this.#ready.peek()!);
  }

  /** The number of records that have no delivery yet. */
  get queuedCount(): number {
    return [...this.#queued].reduce((sum, { remainingCount }) => sum + remainingCount, 0);
  }

  /** The number of deliveries that a handler is processing. */
  get inProgress(): number {
    return this.#inProgress;
  }

  /** Whether all received records are processed. */
  get isDone(): boolean {
    return this.#first === undefined;
  }

  get hasReady(): boolean {
    return this.#nextReady() !== undefined;
  }

  /** Whether the next ready delivery has had no attempt yet. */
  get hasFirstAttempt(): boolean {
    return this.#nextReady() === this.#ready;
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** Yields the unprocessed deliveries in offset order. Queued records have none yet. */
  *unprocessed(): Iterable<Delivery> {
    for (let each = this.#first; each !== undefined; each = each.next) yield each;
  }

  /**
   * Returns one delivery for all records of a batch. The batch is split around records that the
   * previous member processed, and where offset metadata could not describe a partial result.
   */
  batchDeliveries(batch: Delivery["batch"]): Delivery[] {
    const runs: RawRecord[][] = [];
    let wasDone: boolean | undefined;

    for (const record of batch.records) {
      const isDone = this.#inherited.includes(record);
      const run = runs.at(-1);
      const fitsMetadataSpan = run !== undefined && record.offset - run[0]!.offset < METADATA_SPAN;
      if (fitsMetadataSpan && isDone === wasDone) run.push(record);
      else runs.push([record]);
      wasDone = isDone;
    }

    return runs.map((run) => new Delivery(run[0]!, batch, run.at(-1)!.offset + 1));
  }

  /** Adds the deliveries of one batch, except those that the previous member processed. */
  add(deliveries: readonly Delivery[]): void {
    const memory = batchMemoryOf(deliveries[0]?.batch.records ?? [], deliveries.length);

    this.#memory.bytes += memory.bytes;
    for (const delivery of deliveries) this.#track(delivery, memory);
  }

  /** Like `add`, but creates the deliveries on demand. A worker uses only one of the two. */
  enqueue(batch: QueuedBatch): void {
    this.#queued.push(batch);
    this.#memory.bytes += batch.memory.bytes;
    this.#readAhead();
  }

  /** Returns the next ready delivery, and marks it and any members of its batch as in progress. */
  take(): Delivery | undefined {
    const ready = this.#nextReady();
    const delivery = ready?.shift();
    if (delivery === undefined) return undefined;

    this.#start(delivery);
    if (this.keyBatches !== undefined) {
      if (ready === this.#ready && !delivery.runsAlone) this.#startMembers(delivery);
      else for (const member of delivery.members?.slice(1) ?? []) this.#start(member);
    } else if (this.#queued.size > 0) this.#readAhead();
    else return delivery;

    if (this.isDrained) this.onDrained();
    return delivery;
  }

  /** Parks a delivery until its next attempt. Later deliveries in its lane wait too. */
  park(delivery: Delivery): void {
    dropCopies(delivery);
    this.#endInProgress(delivery);
  }

  /** Makes a parked delivery ready for its next attempt. */
  requeue(delivery: Delivery): void {
    this.#readyRetries.push(delivery);
  }

  /** Marks a delivery as processed, by its handler or by forwarding it to another topic. */
  finish(delivery: Delivery): void {
    // The batch may retain this record, whose copies would survive each garbage collection.
    dropCopiesOf(delivery.record);
    this.#memory.release(delivery);

    const next = delivery.lane && this.#lanes.advance(delivery.lane);
    // A member of the same batch is finished or parked next.
    if (next?.isInProgress === false) this.#ready.push(next);
    this.#remove(delivery);
    this.#readAhead();
    this.#endInProgress(delivery);
  }

  /**
   * Replaces a batch with its unprocessed records, which are processed one at a time, in order. The
   * first takes the batch's place as in progress.
   */
  split(batch: Delivery, remaining: readonly Delivery[]): void {
    const { previous, next, lane, memory } = batch;
    dropCopies(batch);

    let before = previous;
    for (const each of remaining) {
      each.lane = lane;
      each.memory = memory;
      this.#link(before, each);
      before = each;
    }
    this.#link(before, next);
    memory!.deliveryCount += remaining.length - 1;
    this.#deliveryCount += remaining.length - 1;

    const [first, ...others] = remaining;
    first!.isInProgress = true;
    if (lane === undefined) return;

    const later = lane.waiting;
    lane.waiting = new Fifo();
    for (const each of [...others, ...later]) lane.waiting.push(each);
  }

  /** Returns the progress. The position may be past the last record, after markers or aborts. */
  progress(position = this.#position, metadataLengthMax?: number): Progress {
    return this.#progressOf([...this.unprocessed()], position, metadataLengthMax);
  }

  /** Returns the progress once only `remaining` of this delivery is unprocessed. */
  progressAfter(delivery: Delivery, remaining: readonly Delivery[]): Progress {
    const unprocessed = [...this.unprocessed()].flatMap((each) =>
      each === delivery ? remaining : [each],
    );
    return this.#progressOf(unprocessed, this.#position);
  }

  /** Returns where another worker continues, given the consumer's position. */
  restartPosition(position: number): Required<StartPosition> {
    return this.#restartOf([...this.unprocessed()], position);
  }

  /** Removes the offsets that the log has lost from the progress. `close` must follow. */
  truncate(offset: number): void {
    this.#truncatedAt = Math.min(offset, this.#truncatedAt ?? offset);
  }

  /** Drops waiting deliveries and starts no more. Resolves when none is in progress. */
  close(): Promise<void> {
    this.#isClosed = true;
    for (const delivery of this.unprocessed()) delivery.retryTimer?.cancel();

    if (this.#inProgress === 0) return Promise.resolve();
    return new Promise((resolve) => {
      this.#closeWaiters.push(resolve);
    });
  }

  /** Stops waiting for the deliveries in progress and returns them. They stay unprocessed. */
  abandon(): Delivery[] {
    const inProgress = [...this.unprocessed()].filter(({ isInProgress }) => isInProgress);
    for (const delivery of inProgress) {
      delivery.isAbandoned = true;
      this.#endInProgress(delivery);
    }
    return inProgress;
  }

  #start(delivery: Delivery): void {
    this.#metadataBudget?.reserve(delivery.previousEnd, delivery.nextOffset);
    delivery.isInProgress = true;
    this.#inProgress += 1;
  }

  #startMembers(first: Delivery): void {
    const limits = this.keyBatches!;
    const counts = { recordCount: this.#deliveryCount, keyCount: this.#lanes.size };

    const members = startKeyBatch(first, limits.recordCountMax, {
      ready: this.#ready,
      keyCountMax: keysPerBatch(counts, limits),
      mayStart: (each) => this.#mayStart(each),
      start: (each) => this.#start(each),
    });
    if (members.length > 1) first.members = members;
  }

  /** Takes deliveries from the queue until no later one could be the next to start. */
  #readAhead(): void {
    while (this.#queued.size > 0 && this.#needsDelivery()) {
      const batch = this.#queued.peek()!;
      const delivery = batch.next();
      if (delivery === undefined) this.#dequeueBatch();
      else this.#track(delivery, batch.memory);
    }
  }

  #dequeueBatch(): void {
    this.#queued.shift()!.memory.isCompactable = this.#ordering !== "partition";
    this.#memory.compact(this.#last);
  }

  #needsDelivery(): boolean {
    // Any later record may have the key that could not be determined.
    if (this.#last?.orderingKeyError !== undefined) return false;
    // Records that the previous member processed must free their memory immediately.
    if (!this.#inherited.isEmpty || this.keyBatches !== undefined) return true;
    return this.#ordering === "partition" ? this.#first === undefined : this.#ready.size === 0;
  }

  #track(delivery: Delivery, memory: BatchMemory): void {
    const { record, nextOffset } = delivery;
    assert(record.offset >= this.#position, "records of a partition arrive in order");
    delivery.previousEnd = this.#position;
    delivery.previousEpoch = this.#positionEpoch;
    delivery.memory = memory;

    this.#position = nextOffset;
    const isSingleRecord = nextOffset === record.offset + 1;
    this.#positionEpoch = (isSingleRecord ? record : recordsOf(delivery).at(-1)!).leaderEpoch;

    const isDone =
      !this.#inherited.isEmpty &&
      this.#inherited.pass({ from: record.offset, to: nextOffset }, this.#positionEpoch);
    if (!isDone) return this.#append(delivery);
    this.#memory.release(delivery);
    this.#metadataBudget?.release(this.#last?.nextOffset, nextOffset);
  }

  #append(delivery: Delivery): void {
    this.#link(this.#last, delivery);
    this.#last = delivery;
    this.#deliveryCount += 1;

    const isReady = this.#lanes.add(delivery);
    if (isReady) this.#ready.push(delivery);
    // The copy of the key retains a block of Node's buffer pool.
    if (!isReady || this.keyBatches !== undefined) dropCopiesOf(delivery.record);
  }

  #remove(delivery: Delivery): void {
    const { previous, next } = delivery;
    this.#link(previous, next);
    // Unlink, so that a retained delivery does not keep its neighbours in memory.
    delivery.previous = undefined;
    delivery.next = undefined;
    this.#deliveryCount -= 1;

    this.#metadataBudget?.release(previous?.nextOffset, next?.previousEnd ?? this.#position);
    this.#memory.compact(previous?.memory === delivery.memory ? previous : next);
  }

  #link(previous: Delivery | undefined, next: Delivery | undefined): void {
    if (previous === undefined) this.#first = next;
    else previous.next = next;
    if (next === undefined) this.#last = previous;
    else next.previous = previous;
  }

  #endInProgress(delivery: Delivery): void {
    delivery.isInProgress = false;
    this.#inProgress -= 1;
    if (this.#inProgress > 0 || this.#closeWaiters.length === 0) return;

    for (const resolve of this.#closeWaiters) resolve();
    this.#closeWaiters = [];
  }

  /** Returns the heap with the lowest offset that may start now. */
  #nextReady(): ReadyDeliveries | undefined {
    if (this.isPaused || this.#isClosed) return undefined;

    const next = this.#ready.peek();
    const retry = this.#readyRetries.peek();
    const isNextLowest = next !== undefined && next.nextOffset < (retry?.nextOffset ?? Infinity);
    return isNextLowest && this.#mayStart(next) ? this.#ready : retry && this.#readyRetries;
  }

  /** The first delivery may always start, because processing it shortens the offset metadata. */
  #mayStart({ previous, previousEnd, nextOffset }: Delivery): boolean {
    if (previous === undefined || this.#metadataBudget === undefined) return true;
    return this.#metadataBudget.allows(previousEnd, nextOffset, this.#first!.record.offset);
  }

  /** Returns the progress if exactly these deliveries are unprocessed. */
  #progressOf(
    unprocessed: readonly Delivery[],
    position: number,
    metadataLengthMax?: number,
  ): Progress {
    const { offset, leaderEpoch, done, doneEpoch } = this.#restartOf(unprocessed, position);
    const metadata = encodeOffsetMetadata(offset, done, metadataLengthMax, doneEpoch);
    return { offset, leaderEpoch, metadata };
  }

  #restartOf(unprocessed: readonly Delivery[], position: number): Required<StartPosition> {
    const [first] = unprocessed;
    const inherited = this.#inherited;
    const offset = first?.record.offset ?? Math.max(position, this.#position);
    const lastEpoch = offset > this.#position ? -1 : this.#positionEpoch;

    const restart = {
      offset,
      leaderEpoch: first === undefined ? lastEpoch : epochToCommit(first),
      done: processedRangesAfter(offset, {
        unprocessed,
        position: this.#position,
        inherited: inherited.remaining,
      }),
      doneEpoch: inherited.isEmpty ? this.#positionEpoch : inherited.leaderEpoch,
    };
    return this.#truncatedAt === undefined ? restart : truncatedAt(this.#truncatedAt, restart);
  }
}

/** A gap can hide a leader change, and the epoch before the gap would then look like truncation. */
function epochToCommit({ record, previousEnd, previousEpoch }: Delivery): number {
  return previousEnd === record.offset ? previousEpoch : record.leaderEpoch;
}
