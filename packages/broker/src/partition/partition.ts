import { assert, isDiskError, isErrorNamed, type Clock } from "@naru/runtime";
import type { ErrorName } from "@naru/protocol";
import { rejectedAppend } from "../log/append-result.ts";
import type {
  AbortedTransactionView,
  AppendResult,
  Log,
  ReadOptions,
  ReadResult,
  WriteOutcome,
} from "../log/log.ts";
import { lostReplicas, type PartitionImage } from "../metadata/partition-image.ts";
import { ACKS_ALL, type AppendRequest } from "./append-request.ts";
import { InSyncReplicas, type FollowerFetch } from "./in-sync-replicas.ts";
import type { AcksAllFlush, PartitionOptions } from "./partition-options.ts";
import { PendingAcks } from "./pending-acks.ts";
import { ValidationQueue, type ValidatedAppend } from "./validation-queue.ts";
import type { TopicCounters } from "./topic-counters.ts";

/**
 * A delayed Fetch or another reader that waits on a partition. It is notified when the readable
 * offsets, the leader or the ISR change.
 */
export interface PartitionWaiter {
  onPartitionChange(partition: Partition): void;
}

/**
 * This broker's replica of one partition. It applies the leader and follower rules, and mediates
 * access to the log.
 *
 * Invariants:
 *   - highWatermark <= writtenEndOffset <= logEndOffset
 *   - with followers and flush = "disk", highWatermark <= syncedEndOffset for any acks, so that a
 *     leader cannot lose records in a power loss that consumers have already read
 *   - an acks=all append, even a duplicate, is acknowledged only when highWatermark > its last
 *     offset and, with flush = "disk", syncedEndOffset > its last offset
 *   - fewer than flush.messages records are acknowledged but unsynced, for any acks
 *   - highWatermark <= baseOffset of the first batch that is waiting for a sync
 */
export class Partition {
  readonly topic: string;
  readonly index: number;
  readonly topicId: string;
  readonly log: Log;
  /** Shared by the partitions of the topic. undefined when metrics are disabled. */
  readonly counters: TopicCounters | undefined;
  leaderId = -1;
  leaderEpoch = -1;
  partitionEpoch = -1;
  isr: readonly number[] = [];
  replicas: readonly number[] = [];
  /** Replicas that their brokers have taken offline. They cannot join the ISR. */
  lostReplicas: readonly number[] = [];
  /** The leader's state for the followers and the ISR. */
  readonly inSync: InSyncReplicas;
  /**
   * An approximate running total of the bytes below the high watermark. A delayed Fetch uses its
   * increase to check `minBytes`.
   */
  readableBytes = 0;
  /** A running total of the written bytes, which delayed follower fetches use instead. */
  writtenBytes = 0;
  #appendedBytes = 0;
  readonly #clock: Clock;
  readonly #nodeId: number;
  readonly #acksAllFlush: AcksAllFlush;
  readonly #onDiskFailure: (error: unknown) => void;
  readonly #onCaughtUp: (() => void) | undefined;
  readonly #pendingAcks = new PendingAcks();
  readonly #validations: ValidationQueue;
  readonly #waiters = new Set<PartitionWaiter>();
  #isSyncing = false;

  constructor(options: PartitionOptions) {
    this.topic = options.topic;
    this.index = options.index;
    this.topicId = options.topicId;
    this.log = options.log;
    this.log.onBoundsMoved = () => this.#notifyWaiters();
    this.counters = options.counters;
    this.#nodeId = options.nodeId;
    this.#clock = options.clock;
    this.inSync = new InSyncReplicas(options.nodeId);
    this.#acksAllFlush = options.acksAllFlush;
    this.#onDiskFailure = options.onDiskFailure;
    this.#onCaughtUp = options.onCaughtUp;

    this.#validations = new ValidationQueue(this.log, (request) => {
      if (this.isLeader) return this.#append(request);
      const { logStartOffset } = this.log;
      const result = rejectedAppend({ error: "NOT_LEADER_OR_FOLLOWER" }, logStartOffset);
      request.done("NOT_LEADER_OR_FOLLOWER", result);
    });
  }

  get isLeader(): boolean {
    return this.leaderId === this.#nodeId;
  }

  /** Whether another broker is the leader. */
  get isFollower(): boolean {
    return this.leaderId >= 0 && !this.isLeader;
  }

  get isFollowerInSync(): boolean {
    return this.isFollower && this.isr.includes(this.#nodeId);
  }

  get highWatermark(): number {
    return this.log.highWatermark;
  }

  /**
   * Returns a consumer's end offset: the high watermark, or the last stable offset for
   * read_committed.
   */
  readableEndOffset(isolation: "read_uncommitted" | "read_committed"): number {
    return isolation === "read_committed" ? this.log.lastStableOffset : this.log.highWatermark;
  }

  /** Applies the partition's metadata. An image with an older partition epoch is ignored. */
  applyMetadata(image: PartitionImage, minInsyncReplicas: number): void {
    if (image.partitionEpoch < this.partitionEpoch) return;

    const { leaderEpoch } = image;
    // The AlterPartition response may have arrived first, and the next change may be in flight.
    const isAlreadyApplied =
      image.partitionEpoch === this.partitionEpoch && this.inSync.hasProposal;
    const isNewEpoch = leaderEpoch > this.leaderEpoch;
    assert(
      isNewEpoch || leaderEpoch === this.leaderEpoch,
      `${this.topic}-${this.index}: leader epoch ${leaderEpoch} comes after ${this.leaderEpoch}`,
    );

    this.leaderId = image.leader;
    this.leaderEpoch = image.leaderEpoch;
    this.partitionEpoch = image.partitionEpoch;
    this.replicas = image.replicas;
    this.lostReplicas = lostReplicas(image);
    this.#setIsr(image.isr);
    this.inSync.setMinIsr(minInsyncReplicas);
    this.inSync.setAddingReplicas(image);

    if (this.isLeader) {
      const startOffset = this.log.logEndOffset;
      // Like Kafka, record the epoch even before it has records, because followers request its end.
      if (isNewEpoch) this.log.assignEpochStart(this.leaderEpoch, startOffset);
      const epoch = isNewEpoch ? { startOffset, nowMs: this.#clock.monotonicMs() } : undefined;
      if (isNewEpoch || !isAlreadyApplied) this.inSync.applyMetadata(image, epoch);

      this.#syncIfNeeded();
      this.#advanceHighWatermark();
    } else if (!this.#isLastInSyncReplica) {
      this.#pendingAcks.failAll("NOT_LEADER_OR_FOLLOWER");
    }

    this.#notifyWaiters();
  }

  /**
   * Keeps tombstones and markers while a replica is outside the ISR. If it missed them, it would
   * retain deleted and aborted records.
   */
  #setIsr(isr: readonly number[]): void {
    this.isr = isr;
    this.log.keepsTombstones = this.replicas.some((id) => !isr.includes(id));
  }

  setMinInsyncReplicas(count: number): void {
    this.inSync.setMinIsr(count);
    this.#advanceHighWatermark();
  }

  /** Records a follower's fetch, which may advance the high watermark or expand the ISR. */
  onFollowerFetch(fetch: FollowerFetch): void {
    // A request from another session replaces the follower's state, so its session must read again.
    if (this.inSync.isIdle(fetch.replicaId)) this.#notifyWaiters();

    this.inSync.recordFetch(fetch, this.effectiveEndOffset);
    if (fetch.offset > this.highWatermark) this.#advanceHighWatermark();
    if (!this.isr.includes(fetch.replicaId)) this.#onCaughtUp?.();
  }

  /** Applies an ISR that the controller has committed. */
  onIsrChanged(change: { readonly isr: readonly number[]; readonly partitionEpoch: number }): void {
    // The metadata update may have arrived first.
    if (change.partitionEpoch <= this.partitionEpoch) return;

    this.partitionEpoch = change.partitionEpoch;
    this.#setIsr(change.isr);
    this.inSync.applyMetadata(this);

    this.#advanceHighWatermark();
    this.#notifyWaiters();
  }

  /**
   * Recomputes the high watermark after an ISR evaluation, which may change the followers it waits
   * for.
   */
  onIsrEvaluated(): void {
    this.#advanceHighWatermark();
  }

  /** Handles the controller's rejection of an ISR change. */
  onIsrRejected(): void {
    this.inSync.clearProposal();
    this.#advanceHighWatermark();
  }

  /**
   * Appends one batch as the leader. `request.done` is called exactly once, possibly synchronously.
   * An acks=all append is rejected if too few replicas are in sync.
   */
  append(request: AppendRequest): void {
    assert(this.isLeader, `${this.topic}-${this.index} appends only as the leader`);

    const needsMinIsr = request.requiredAcks === ACKS_ALL && request.awaitsReplicas !== true;
    if (needsMinIsr && this.inSync.isUnderMinIsr) {
      const result = rejectedAppend({ error: "NOT_ENOUGH_REPLICAS" }, this.log.logStartOffset);
      this.counters?.recordAppend(result, 0);
      request.done(result.error, result);
      return;
    }

    if (!this.#validations.intercept(request)) this.#append(request);
  }

  #append(request: ValidatedAppend): void {
    // Set below. The log calls back later, at the end of the event-loop iteration.
    let isPending = false;
    const result = this.#appendToLog(request, (outcome) => {
      if (outcome === "NONE") {
        this.writtenBytes += result.storedBytes;
        this.#onAppendWritten();
      }
      if (!isPending) request.done(outcome, result);
      else if (outcome !== "NONE") this.#pendingAcks.fail(result.firstOffset, outcome);
    });

    const isOutOfOrder = result.error === "OUT_OF_ORDER_SEQUENCE_NUMBER";
    if (isOutOfOrder && this.#validations.retryAsDuplicate(request)) return;

    this.counters?.recordAppend(result, request.bytes.length);
    if (result.error !== "NONE") return request.done(result.error, result);
    this.#appendedBytes += result.storedBytes;

    const { highWatermark, syncedEndOffset } = this.log;
    const isAcksAll = request.requiredAcks === ACKS_ALL;
    const syncOffset = this.#syncOffsetOf(result, request);
    if (syncOffset > syncedEndOffset || this.#requiresSync) this.log.expectSync();

    isPending = syncOffset > syncedEndOffset || (isAcksAll && result.lastOffset >= highWatermark);
    if (isPending) {
      this.#pendingAcks.add(result, syncOffset, (error, appended) => request.done(error, appended));
      // A duplicate waits until the original is synced. If the original had acks=1, no sync has
      // been requested yet.
      if (result.duplicate) this.#syncIfNeeded();
    } else if (result.duplicate) request.done("NONE", result);
  }

  /**
   * Appends batches fetched from the leader, and adopts its high watermark and log start offset.
   * A full disk does not prevent the latter, because retention and DeleteRecords depend on both.
   * Resolves when the records are synced, or with flush = "page-cache", written.
   */
  async appendAsFollower(records: Uint8Array, leader: LeaderOffsets): Promise<ErrorName> {
    let outcome: ErrorName = "NONE";
    if (records.length > 0) {
      outcome = await new Promise<ErrorName>((resolve) => {
        const { error } = this.log.appendAsFollower(records, { onWritten: resolve });
        if (error !== "NONE") resolve(error);
        else if (this.#acksAllFlush === "disk") this.log.expectSync();
      });
      if (outcome !== "NONE" && outcome !== "KAFKA_STORAGE_ERROR") return outcome;

      if (outcome === "NONE" && this.counters !== undefined)
        this.counters.replicationBytesIn += records.length;
      if (!this.meetsFlushPolicy) await this.log.sync();
    }

    const previousHighWatermark = this.highWatermark;
    this.log.updateHighWatermark(leader.highWatermark);
    if (this.highWatermark > previousHighWatermark) this.#notifyWaiters();

    if (leader.logStartOffset > this.log.logStartOffset) {
      this.log.raiseLogStartOffset(leader.logStartOffset);
      // The next fetch reports this offset, and the leader then responds to DeleteRecords.
      await this.log.syncLogStartOffset();
    }

    return outcome;
  }

  /**
   * Reads from the log for a Fetch. On a disk error, it throws or rejects and the broker shuts
   * down.
   */
  read(options: ReadOptions): ReadResult | Promise<ReadResult> {
    try {
      const read = this.log.read(options);
      if (!(read instanceof Promise)) return read;
      return read.catch((error: unknown) => this.#throwReadError(error));
    } catch (error) {
      return this.#throwReadError(error);
    }
  }

  /** Returns the aborted transactions in an offset range. Handles errors like `read`. */
  abortedTransactions(startOffset: number, endOffset: number): AbortedTransactionView[] {
    try {
      return this.log.abortedTransactions(startOffset, endOffset);
    } catch (error) {
      return this.#throwReadError(error);
    }
  }

  /** Runs an offset lookup on the log. Handles errors like `read`. */
  async lookUp<Found>(find: (log: Log) => Promise<Found>): Promise<Found> {
    try {
      return await find(this.log);
    } catch (error) {
      return this.#throwReadError(error);
    }
  }

  /** Maps an exception from `read` or `lookUp` to a protocol error. */
  errorOf(exception: unknown): ErrorName {
    if (!this.isLeader) return "NOT_LEADER_OR_FOLLOWER";
    if (isErrorNamed(exception, "CorruptLogError")) return "CORRUPT_MESSAGE";
    return isDiskError(exception) ? "KAFKA_STORAGE_ERROR" : "UNKNOWN_SERVER_ERROR";
  }

  addWaiter(waiter: PartitionWaiter): void {
    this.#waiters.add(waiter);
  }

  removeWaiter(waiter: PartitionWaiter): void {
    this.#waiters.delete(waiter);
  }

  /** Called when this broker no longer has the partition: fails all waiting appends and fetches. */
  retire(): void {
    this.leaderId = -1;
    this.isr = [];
    this.#pendingAcks.failAll("NOT_LEADER_OR_FOLLOWER");
    this.#notifyWaiters();
  }

  #appendToLog(request: ValidatedAppend, onWritten: (outcome: WriteOutcome) => void): AppendResult {
    const { leaderEpoch } = this;
    const { bytes, origin, produceVersion, valid } = request;
    const { verificationGuard, transactionVersion } = request;

    try {
      return this.log.append(bytes, {
        leaderEpoch,
        origin,
        produceVersion,
        valid,
        verificationGuard,
        transactionVersion,
        onWritten,
      });
    } catch (error) {
      // Write errors are reported through `onWritten`, so a disk error here comes from a read.
      if (!isDiskError(error)) throw error;
      this.#onDiskFailure(error);
      return rejectedAppend({ error: "KAFKA_STORAGE_ERROR" }, this.log.logStartOffset);
    }
  }

  #onAppendWritten(): void {
    this.#syncIfNeeded();
    this.#advanceHighWatermark();
    // Wake follower fetches, which read beyond the high watermark.
    if (this.inSync.hasFollowers) this.#notifyWaiters();
  }

  /**
   * Whether the partition has no leader and this is its only in-sync replica, as after a controlled
   * shutdown. Appended batches cannot be truncated then, so pending appends may succeed, and
   * producers need not retry them.
   */
  get #isLastInSyncReplica(): boolean {
    return this.leaderId === -1 && this.isr.length === 1 && this.isr[0] === this.#nodeId;
  }

  /** Returns the offset up to which the log must be synced before an append is acknowledged. */
  #syncOffsetOf({ lastOffset }: AppendResult, { requiredAcks }: AppendRequest): number {
    const endOffset = lastOffset + 1;
    return requiredAcks === ACKS_ALL
      ? this.#acksAllSyncOffset(endOffset)
      : this.#flushMessagesSyncOffset(endOffset);
  }

  #acksAllSyncOffset(endOffset: number): number {
    return this.#acksAllFlush === "disk" ? endOffset : this.#flushMessagesSyncOffset(endOffset);
  }

  /** Up to flush.messages - 1 records may remain unsynced. */
  #flushMessagesSyncOffset(endOffset: number): number {
    return endOffset - (this.log.config.flushMessages - 1);
  }

  #syncIfNeeded(): void {
    // One sync is in flight at a time. The next one covers everything that is written meanwhile.
    const { syncedEndOffset, writtenEndOffset } = this.log;
    const isBehind = this.#requiresSync && syncedEndOffset < writtenEndOffset;
    if (this.#isSyncing || !(isBehind || this.#pendingAcks.needsSync(this.log))) return;

    this.#isSyncing = true;
    this.log.requestSync(this.#onSynced);
  }

  readonly #onSynced = (): void => {
    this.#isSyncing = false;
    this.#advanceHighWatermark();
    this.#syncIfNeeded();
  };

  /** Whether the high watermark is limited to synced records: with followers and flush = "disk". */
  get #requiresSync(): boolean {
    return this.#acksAllFlush === "disk" && this.isLeader && this.inSync.hasFollowers;
  }

  /** Whether the log is written and synced as configured, so that a follower may report its end. */
  get meetsFlushPolicy(): boolean {
    const { syncedEndOffset, writtenEndOffset, logEndOffset } = this.log;
    // flush.messages also applies to followers, because any of them may lead after a power loss.
    const syncOffset = this.#acksAllSyncOffset(logEndOffset);
    return writtenEndOffset >= logEndOffset && syncedEndOffset >= syncOffset;
  }

  /**
   * This replica's end offset for the high watermark and ISR. Excludes records that await a sync.
   */
  get effectiveEndOffset(): number {
    const end = this.#pendingAcks.highWatermarkLimit(this.log);
    return this.#requiresSync ? Math.min(end, this.log.syncedEndOffset) : end;
  }

  /** Advances the high watermark as far as possible, and acknowledges the appends below it. */
  #advanceHighWatermark(): void {
    if (!this.isLeader && !this.#isLastInSyncReplica) return;

    const previous = this.log.highWatermark;
    const endOffset = this.effectiveEndOffset;
    const limit = this.isLeader
      ? (this.inSync.highWatermarkLimit(endOffset) ?? previous)
      : endOffset;
    if (limit > previous) {
      this.#countReadableBytes(previous, limit);
      this.log.updateHighWatermark(limit);
    }

    this.#pendingAcks.complete(this.log.highWatermark, this.log.syncedEndOffset);
    if (limit > previous) this.#notifyWaiters();
  }

  /** Updates `readableBytes`. Exact if `to` is the log end offset, and estimated otherwise. */
  #countReadableBytes(from: number, to: number): void {
    const uncommittedBytes = this.#appendedBytes - this.readableBytes;
    const fraction = (to - from) / (this.log.logEndOffset - from);
    this.readableBytes += Math.ceil(uncommittedBytes * fraction);
  }

  #throwReadError(error: unknown): never {
    // CLOSED is not a disk failure. A read may overlap the removal of a replica or segment.
    const isFailure = isDiskError(error) && error.code !== "CLOSED";
    if (this.isLeader && isFailure) this.#onDiskFailure(error);
    throw error;
  }

  #notifyWaiters(): void {
    for (const waiter of this.#waiters) waiter.onPartitionChange(this);
  }
}

/** The leader's offsets in a Fetch response to a follower. */
export interface LeaderOffsets {
  readonly highWatermark: number;
  readonly logStartOffset: number;
}
