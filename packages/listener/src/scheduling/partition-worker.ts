import type { TopicPartition } from "@naru/client";
import { assert, Fifo } from "@naru/runtime";
import type { BatchMemory, Delivery } from "../delivery/delivery.ts";
import type { Work } from "../delivery/running-batch.ts";
import type { Ordering, OrderingKey } from "../ordering-key.ts";
import type { Completions } from "../delivery/completions.ts";
import type { DelayedRecords } from "./delayed-records.ts";
import { IsolatedKeys } from "./hot-keys/isolated-keys.ts";
import { keysPerBatch, startMembers, type KeyBatch, type KeyBatchLimits } from "./key-batch.ts";
import { Lanes } from "./lanes.ts";
import { OutageProbes } from "./outage-probes.ts";
import { PartitionOffsets } from "./partition-offsets.ts";
import { NO_SOURCE, type PartitionSource } from "./partition-source.ts";
import type { PublishedWaits } from "./published-waits.ts";
import type { QueuedBatch } from "./queued-batch.ts";
import { ReadyDeliveries } from "./ready-deliveries.ts";
import {
  batchMemoryOf,
  dropCopies,
  dropCopiesOf,
  OWN_BUFFER_BYTES,
  RecordMemory,
} from "./record-memory.ts";

export interface WorkerOptions {
  readonly source?: PartitionSource;
  /** Whether the application may need more records before it completes any, as with a stream. */
  readonly hasOpenRecords?: boolean | undefined;
  readonly orderingKey?: OrderingKey | undefined;
  /** Set if records start as the members of batches. */
  readonly keyBatches?: KeyBatchLimits | undefined;
  /** Set with `keyBatches`. The partitions of a topic share their probes. */
  readonly probes?: OutageProbes | undefined;
  readonly completions?: Completions | undefined;
  readonly delayed?: DelayedRecords | undefined;
  /** The number of consecutive retries after which a first attempt goes first. */
  readonly retryStreakMax?: number | undefined;
}

/**
 * Decides which of a partition's records may start next. It has no clock, and leaves what may be
 * committed to `offsets`.
 *
 * Records stay in their queued batches until they could be the next to start, except with
 * key-ordered batches, whose selection depends on all queued keys.
 *
 * Invariants:
 *   - a delivery is ready only when the previous one in its lane is processed
 *   - while records are queued, there is an unprocessed delivery, so progress never passes them
 *   - a first attempt waits for space in the offset metadata, except with open records
 *   - each delivery is either in `offsets` or in `isolatedKeys`
 */
export class PartitionWorker implements TopicPartition {
  readonly topic: string;
  readonly partition: number;
  readonly source: PartitionSource;
  readonly keyBatches: KeyBatchLimits | undefined;
  readonly offsets: PartitionOffsets;
  readonly lanes: Lanes;
  /** Set with `keyBatches`. */
  readonly probes: OutageProbes | undefined;
  /** Set with `delayMs`. Its records have not been received yet, but use the partition's memory. */
  readonly delayed: DelayedRecords | undefined;
  /** Set with `delayMs`, and once a record has been held. */
  waits: PublishedWaits | undefined;
  /** Set by `openIsolatedKeys`. */
  isolatedKeys: IsolatedKeys | undefined;
  /** While true, no delivery is started. */
  isPaused = false;
  /** The record that stopped the partition, until the partition is resumed. */
  stoppedBy: { readonly offset: number; readonly reason: string } | undefined;
  /** The error of the last fetch, until the partition is fetched again. */
  fetchError: PartitionWorker["stoppedBy"];
  /** Whether the partition is in the queue of partitions with ready deliveries. */
  isQueued = false;
  readonly #ordering: Ordering;
  readonly #memory: RecordMemory;
  readonly #queued = new Fifo<QueuedBatch>();
  readonly #ready = new ReadyDeliveries();
  /** Kept apart from first attempts, because retries never wait for offset metadata. */
  readonly #readyRetries = new ReadyDeliveries<Work<PartitionWorker>>();
  readonly #completions: Completions | undefined;
  readonly #retryStreakMax: number;
  #retryStreak = 0;
  #inProgress = 0;
  #lastQueuedMs = 0;
  #isClosed = false;
  /** Set if `close` waits for deliveries in progress. A closed worker starts no others. */
  #drained: PromiseWithResolvers<void> | undefined;

  constructor(
    { topic, partition }: TopicPartition,
    ordering: Ordering,
    options: WorkerOptions = {},
  ) {
    const { source = NO_SOURCE, hasOpenRecords = false, keyBatches } = options;
    this.topic = topic;
    this.partition = partition;
    this.source = source;
    this.#ordering = ordering;
    this.keyBatches = keyBatches;
    this.#completions = options.completions;
    this.delayed = options.delayed;
    this.#retryStreakMax = options.retryStreakMax ?? Infinity;
    this.probes = keyBatches && (options.probes ?? new OutageProbes());
    this.offsets = new PartitionOffsets({
      limitsMetadata: ordering !== "partition" && !hasOpenRecords,
    });
    this.lanes = new Lanes(ordering, options.orderingKey);
    // The number of open records that fit must not depend on how they were fetched.
    this.#memory = new RecordMemory(hasOpenRecords ? 0 : OWN_BUFFER_BYTES);
  }

  /** The offset after the last received record. */
  get position(): number {
    return this.#queued.last()?.nextOffset ?? this.offsets.position;
  }

  /** The memory that the deliveries and queued batches use, in bytes. */
  get bytes(): number {
    return this.#memory.bytes + (this.delayed?.bytes ?? 0);
  }

  /** Whether all records have left the queue, although later ones could start before them. */
  get isDrained(): boolean {
    if (this.keyBatches !== undefined && this.#ready.size > 0) return false;
    return this.#ordering !== "partition" && this.#queued.size === 0;
  }

  /** Whether the next first attempt waits for space in the offset metadata. */
  get isLimitedByMetadata(): boolean {
    if (this.#ready.size === 0) return this.#queued.size > 0 && !this.#maySkipIsolated();
    return !this.offsets.hasMetadataSpace(this.#ready.peek()!);
  }

  /** The number of unprocessed deliveries. */
  get deliveryCount(): number {
    return this.offsets.size + (this.isolatedKeys?.deliveryCount ?? 0);
  }

  /** The number of records that have no delivery yet. */
  get queuedCount(): number {
    const delayedCount = this.delayed?.count ?? 0;
    return [...this.#queued].reduce((sum, each) => sum + each.remainingCount, delayedCount);
  }

  /** The number of deliveries that a handler is processing. */
  get inProgress(): number {
    return this.#inProgress;
  }

  /** Whether all received records are processed. */
  get isDone(): boolean {
    return this.offsets.size === 0 && !this.hasIsolatedKeys;
  }

  get hasIsolatedKeys(): boolean {
    return this.isolatedKeys !== undefined && this.isolatedKeys.size > 0;
  }

  get hasReady(): boolean {
    return this.#nextReady() !== undefined;
  }

  /** Whether the next ready delivery has had no attempt yet. */
  get hasFirstAttempt(): boolean {
    return this.#nextReady() === this.#ready;
  }

  /** Whether the next ready delivery has been in a handler call that failed. */
  get hasRedelivery(): boolean {
    const ready = this.#nextReady();
    return ready === this.#ready ? this.#ready.peek()!.history.isSuspect : ready !== undefined;
  }

  /** When the oldest first attempt that may start was queued, or Infinity if there is none. */
  get oldestReadyMs(): number {
    return this.hasFirstAttempt ? this.#ready.peek()!.queuedMs : Infinity;
  }

  /** Counts the records that could join a batch now, until `countMax` is reached. */
  countReady(countMax: number): number {
    let count = 0;
    for (const { lane } of this.hasFirstAttempt ? this.#ready.values() : []) {
      count += 1 + (lane?.waiting.size ?? 0);
      if (count >= countMax) break;
    }
    return count;
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** Returns the unprocessed deliveries in offset order. Queued records have none yet. */
  unprocessed(): Iterable<Delivery> {
    if (this.isolatedKeys === undefined) return this.offsets.unprocessed();

    const all = [...this.offsets.unprocessed(), ...this.isolatedKeys.deliveries()];
    return all.sort((one, other) => one.nextOffset - other.nextOffset);
  }

  /** Returns the isolated keys, which only a partition that needs them has. */
  openIsolatedKeys(): IsolatedKeys {
    return (this.isolatedKeys ??= new IsolatedKeys({
      offsets: this.offsets,
      memory: this.#memory,
      lanes: this.lanes,
      callSize: this.keyBatches?.recordCountMax ?? 1,
      onReady: (delivery) => this.#ready.push(delivery),
    }));
  }

  /** Adds the deliveries of one batch, except those that the previous member processed. */
  add(deliveries: readonly Delivery[]): void {
    const memory = batchMemoryOf(deliveries[0]?.batch.records ?? [], deliveries.length);

    this.#memory.bytes += memory.bytes;
    for (const delivery of deliveries) this.#track(delivery, memory);
  }

  /** Like `add`, but creates the deliveries on demand. A worker uses only one of the two. */
  enqueue(batch: QueuedBatch, nowMs = 0): void {
    this.#lastQueuedMs = nowMs;
    this.#queued.push(batch);
    this.#memory.bytes += batch.memory.bytes;
    this.readAhead();
  }

  /** Marks the next ready work as in progress. A batch's first attempts use `startMembers`. */
  take(): Work<PartitionWorker> | undefined {
    const ready = this.#nextReady();
    const work = ready?.shift();
    if (work === undefined) return undefined;

    this.#retryStreak = ready === this.#ready ? 0 : this.#retryStreak + 1;

    // Mark: retries share a batch
    if (work.members !== undefined) for (const member of work.members) this.#start(member);
    else this.#start(work);

    if (this.keyBatches === undefined) {
      if (this.#queued.size === 0) return work;
      this.readAhead();
    }
    if (this.isDrained) this.source.onDrained();
    return work;
  }

  /** Marks the first attempts that join a batch as in progress, and returns them. */
  startMembers(batch: KeyBatch): Delivery[] {
    const first = this.#ready.peek();
    if (first === undefined || this.isPaused || this.#isClosed) return [];
    // Mark: a record of a failed batch runs as a probe
    if (batch.size === 0 && this.probes!.start(first)) batch.sizeMax = 1;

    const keyCount = this.lanes.size + (this.isolatedKeys?.size ?? 0);
    const counts = { recordCount: this.deliveryCount, keyCount };
    const members = startMembers(batch, {
      ready: this.#ready,
      keyCountMax: keysPerBatch(counts, this.keyBatches!),
      mayStart: (each) => this.offsets.hasMetadataSpace(each),
      start: (each) => this.#start(each),
    });

    if (members.length > 0) this.#retryStreak = 0;
    if (members.length > 0 && this.isDrained) this.source.onDrained();
    return members;
  }

  /** Parks a delivery until its next attempt. Later deliveries in its lane wait too. */
  park(delivery: Delivery): void {
    dropCopies(delivery);
    this.#completions?.onFailed(delivery);
    this.#endInProgress(delivery);
  }

  /** Makes a parked delivery, or a batch of them, ready for its next attempt. */
  requeue(work: Work<PartitionWorker>): void {
    this.#readyRetries.push(work);
  }

  /** Makes a parked member ready again, like a record that has had no attempt. */
  redeliver(delivery: Delivery): void {
    this.#ready.push(delivery);
  }

  /**
   * Removes the ready members of failed batches, until `requeue` makes them ready again. An outage
   * explains why their batches threw, so they and their lanes may form full batches again.
   */
  parkSuspects(): Delivery[] {
    if (!this.#ready.values().some(isSuspect)) return [];

    // Mark: the records of failed batches wait for an outage to end
    const ready = Array.from({ length: this.#ready.size }, () => this.#ready.shift()!);
    for (const each of ready) if (!isSuspect(each)) this.#ready.push(each);

    const suspects = ready.filter(isSuspect);
    for (const each of suspects.flatMap((first) => [first, ...(first.lane?.waiting ?? [])]))
      each.history = each.history.afterOutage();
    return suspects;
  }

  /** Marks a delivery as processed, by its handler or by forwarding it to another topic. */
  finish(delivery: Delivery): void {
    // The batch may retain this record, whose copies would survive each garbage collection.
    dropCopiesOf(delivery.record);
    this.#completions?.add(delivery);

    if (this.isolatedKeys?.has(delivery)) this.isolatedKeys.finish(delivery);
    else this.#remove(delivery);
    this.readAhead();
    this.#endInProgress(delivery);
  }

  /**
   * Replaces a batch with its unprocessed parts, which are processed one at a time, in order. The
   * first takes the batch's place as in progress.
   */
  split(batch: Delivery, remaining: readonly Delivery[]): void {
    // Mark: a polled batch is split after a failure
    const { lane, memory } = batch;
    dropCopies(batch);
    for (const each of remaining) Object.assign(each, { lane, memory });
    memory!.deliveryCount += remaining.length - 1;
    this.offsets.replace(batch, remaining);

    const [first, ...others] = remaining;
    first!.isInProgress = true;
    if (lane === undefined) return;

    const later = lane.waiting;
    lane.waiting = new Fifo();
    for (const each of [...others, ...later]) lane.waiting.push(each);
  }

  /** Drops waiting deliveries and starts no more. Resolves when none is in progress. */
  close(): Promise<void> {
    this.#isClosed = true;
    this.delayed?.close();
    for (const delivery of this.unprocessed()) delivery.retryTimer?.cancel();

    if (this.#inProgress === 0) return Promise.resolve();
    return (this.#drained ??= Promise.withResolvers()).promise;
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

  /** Takes deliveries from the queue until no later one could be the next to start. */
  readAhead(): void {
    while (this.#queued.size > 0 && this.#needsDelivery()) {
      const batch = this.#queued.peek()!;
      const delivery = batch.next();
      if (delivery === undefined) this.#dequeueBatch();
      else this.#track(delivery, batch.memory);
    }
    assert(this.#queued.size === 0 || this.offsets.size > 0, "progress passes no queued record");
  }

  #start(delivery: Delivery): void {
    assert(!delivery.isInProgress, "a delivery is in one call at a time");
    if (!this.isolatedKeys?.has(delivery)) this.offsets.reserveMetadataSpace(delivery);
    delivery.isInProgress = true;
    this.#inProgress += 1;
  }

  #dequeueBatch(): void {
    this.#queued.shift()!.memory.isCompactable = this.#ordering !== "partition";
    this.#memory.compact(this.offsets.last);
  }

  #needsDelivery(): boolean {
    // Any later record may have the key that could not be determined.
    if (this.offsets.last?.orderingKeyError !== undefined) return false;
    // Records that the previous member processed must free their memory immediately.
    if (this.offsets.hasInheritedRanges || this.offsets.size === 0) return true;
    if (this.keyBatches !== undefined) return this.#maySkipIsolated();
    return this.#ordering !== "partition" && this.#ready.size === 0 && this.#maySkipIsolated();
  }

  /** The next record may be of an isolated key, and then adds a range as a processed one does. */
  #maySkipIsolated(): boolean {
    return !this.hasIsolatedKeys || this.offsets.maySkipRecord;
  }

  #track(delivery: Delivery, memory: BatchMemory): void {
    delivery.memory = memory;
    delivery.queuedMs = this.#lastQueuedMs;
    const isUnprocessed = this.offsets.add(delivery);
    if (this.isolatedKeys?.intercept(delivery)) return;
    if (!isUnprocessed) return this.#memory.release(delivery);

    const isReady = this.lanes.add(delivery);
    if (isReady) this.#ready.push(delivery);
    // The copy of the key retains a block of Node's buffer pool.
    if (!isReady || this.keyBatches !== undefined) dropCopiesOf(delivery.record);
  }

  #remove(delivery: Delivery): void {
    const { previous, next, memory, lane } = delivery;
    this.#memory.release(delivery);

    const follower = lane && this.lanes.advance(lane);
    // A member of the same batch is finished or parked next.
    if (follower?.isInProgress === false) this.#ready.push(follower);

    this.offsets.remove(delivery);
    this.#memory.compact(previous?.memory === memory ? previous : next);
  }

  #endInProgress(delivery: Delivery): void {
    assert(delivery.isInProgress, "each call of a delivery has one outcome");
    delivery.isInProgress = false;
    this.#inProgress -= 1;
    if (this.#inProgress === 0) this.#drained?.resolve();
  }

  /** Returns the heap whose delivery starts next, which normally has the lowest offset. */
  #nextReady(): ReadyDeliveries<Work<PartitionWorker>> | undefined {
    if (this.isPaused || this.#isClosed) return undefined;

    const next = this.#ready.peek();
    const retry = this.#readyRetries.peek();
    const isNextFirst =
      next !== undefined &&
      (next.nextOffset < (retry?.nextOffset ?? Infinity) || this.#precedesRetries(next));
    const mayStart = isNextFirst && this.offsets.hasMetadataSpace(next);
    return mayStart ? this.#ready : retry && this.#readyRetries;
  }

  #precedesRetries(next: Delivery): boolean {
    return this.#retryStreak >= this.#retryStreakMax || this.probes?.precedesRetries(next) === true;
  }
}

function isSuspect({ history }: Delivery): boolean {
  return history.isSuspect;
}
