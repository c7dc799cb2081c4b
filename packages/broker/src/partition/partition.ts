import { assert, isDiskError, type Clock } from "@naru/runtime";
import type { ErrorName } from "@naru/protocol";
import { refusedAppend } from "../log/append-result.ts";
import type {
  AbortedTransactionView,
  AppendResult,
  Log,
  ReadOptions,
  ReadResult,
  WriteOutcome,
} from "../log/log.ts";
import { lostReplicas, type PartitionImage } from "../metadata/partition-image.ts";
import type { AppendRequest } from "./append-request.ts";
import { InSyncReplicas, type FollowerFetch } from "./in-sync-replicas.ts";
import { PendingAcks } from "./pending-acks.ts";
import { ValidationQueue } from "./validation-queue.ts";
import type { ValidatedAppend } from "./validation-queue.ts";
import type { TopicCounters } from "./topic-counters.ts";

/**
 * When an acks=all append is answered: once it is synced, or, like in Kafka, once it is in the page
 * cache.
 */
export type AcksAllFlush = "disk" | "page-cache";

/**
 * A Fetch that waits for this partition. It is called whenever there is more to read, or the leader
 * changes.
 */
export interface PartitionWaiter {
  progressed(partition: Partition): void;
}

/**
 * This broker's replica of one partition: the shell around the rules of leader and follower, and
 * the only gate to its log.
 *
 * Invariants:
 *   highWatermark <= writtenEndOffset <= logEndOffset
 *   with followers and flush = "disk", highWatermark <= syncedEndOffset, whatever acks said: else a
 *   leader that loses power could come back without what readers have seen
 *   an acks=all response leaves only when highWatermark > its last offset and, with flush = "disk",
 *   syncedEndOffset > its last offset, also for a duplicate
 *   fewer than flush.messages records are answered and not synced, whatever their acks
 *   highWatermark <= baseOffset of the first batch that waits for a sync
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
  /** Replicas that their brokers have taken offline. They do not join the ISR. */
  lostReplicas: readonly number[] = [];
  /** What the leader knows of the followers. */
  readonly inSync: InSyncReplicas;
  /**
   * The approximate number of bytes below the high watermark, from which a waiting Fetch learns how
   * many arrived.
   */
  readableBytes = 0;
  /** The same up to the end of the log, for followers. */
  appendedBytes = 0;
  readonly #clock: Clock;
  readonly #nodeId: number;
  readonly #flush: AcksAllFlush;
  readonly #onDiskFailure: (error: unknown) => void;
  readonly #onCaughtUp: (partition: Partition) => void;
  readonly #pending = new PendingAcks();
  readonly #validations: ValidationQueue;
  readonly #waiters = new Set<PartitionWaiter>();
  #isSyncing = false;

  constructor(options: PartitionOptions) {
    this.topic = options.topic;
    this.index = options.index;
    this.topicId = options.topicId;
    this.log = options.log;
    this.counters = options.counters;
    this.#nodeId = options.nodeId;
    this.#clock = options.clock;
    this.inSync = new InSyncReplicas(options.nodeId);
    this.#flush = options.acksAllFlush;
    this.#onDiskFailure = (error) => options.onDiskFailure(error);
    this.#onCaughtUp = (partition) => options.onCaughtUp?.(partition);
    this.#validations = new ValidationQueue({
      log: this.log,
      append: (request) => {
        if (this.isLeader) return this.#append(request);
        const { logStartOffset } = this.log;
        const refused = refusedAppend({ error: "NOT_LEADER_OR_FOLLOWER" }, logStartOffset);
        request.done("NOT_LEADER_OR_FOLLOWER", refused);
      },
    });
  }

  get isLeader(): boolean {
    return this.leaderId === this.#nodeId;
  }

  /** Whether another broker leads it now. */
  get isFollower(): boolean {
    return this.leaderId >= 0 && !this.isLeader;
  }

  get isFollowerInSync(): boolean {
    return this.isFollower && this.isr.includes(this.#nodeId);
  }

  get highWatermark(): number {
    return this.log.highWatermark;
  }

  /** The end for readers: the high watermark, or with read_committed the last stable offset. */
  endFor(isolation: "read_uncommitted" | "read_committed"): number {
    return isolation === "read_committed" ? this.log.lastStableOffset : this.log.highWatermark;
  }

  /** Applies the partition's metadata. An image with an older partition epoch is ignored. */
  become(image: PartitionImage, minInsyncReplicas: number): void {
    if (image.partitionEpoch < this.partitionEpoch) return;
    const { leaderEpoch } = image;
    // AlterPartition's answer may have come first, and the next change may be under way already.
    const isKnown = image.partitionEpoch === this.partitionEpoch && this.inSync.isChanging;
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
    this.inSync.setMinInsync(minInsyncReplicas);
    this.inSync.setAdding(image);
    if (this.isLeader) {
      const startOffset = this.log.logEndOffset;
      // Like Kafka, also an epoch without records is noted, because followers ask for its end.
      if (isNewEpoch) this.log.assignEpochStart(this.leaderEpoch, startOffset);
      const epoch = isNewEpoch ? { startOffset, nowMs: this.#clock.monotonicMs() } : undefined;
      if (isNewEpoch || !isKnown) this.inSync.take(image, epoch);
      this.#syncIfNeeded();
      this.#advance();
    } else if (!this.#isLastHolder) {
      this.#pending.failAll("NOT_LEADER_OR_FOLLOWER");
    }
    this.#notify();
  }

  /** A replica outside the ISR would keep deleted and aborted records if it missed their end. */
  #setIsr(isr: readonly number[]): void {
    this.isr = isr;
    this.log.keepsTombstones = this.replicas.some((id) => !isr.includes(id));
  }

  setMinInsyncReplicas(count: number): void {
    this.inSync.setMinInsync(count);
    this.#advance();
  }

  /** A follower has fetched: what all have may be more now, or it may be in sync again. */
  followerFetched(fetch: FollowerFetch): void {
    this.inSync.fetched(fetch, this.countedEndOffset);
    // Most partitions of a fetch are idle, and their high watermark cannot rise.
    if (fetch.offset > this.highWatermark) this.#advance();
    if (!this.isr.includes(fetch.replicaId)) this.#onCaughtUp(this);
  }

  /** The controller has written down this ISR. */
  isrChanged(change: { readonly isr: readonly number[]; readonly partitionEpoch: number }): void {
    // The metadata may have been faster.
    if (change.partitionEpoch <= this.partitionEpoch) return;
    this.partitionEpoch = change.partitionEpoch;
    this.#setIsr(change.isr);
    this.inSync.take(this);
    this.#advance();
  }

  /** The high watermark may wait for other followers than before. */
  followersJudged(): void {
    this.#advance();
  }

  /** The controller did not change the ISR. */
  isrRefused(): void {
    this.inSync.refused();
    this.#advance();
  }

  /**
   * Appends one batch as the leader; `request.done` is called once, before or after this returns.
   * With acks=all it is refused when too few replicas are in sync.
   */
  append(request: AppendRequest): void {
    assert(this.isLeader, `${this.topic}-${this.index} appends only where it leads`);
    if (request.requiredAcks === -1 && !this.inSync.isEnough && request.awaitsReplicas !== true) {
      const result = refusedAppend({ error: "NOT_ENOUGH_REPLICAS" }, this.log.logStartOffset);
      this.counters?.appended(result, 0);
      request.done(result.error, result);
      return;
    }
    if (!this.#validations.delays(request)) this.#append(request);
  }

  #append(request: ValidatedAppend): void {
    const needsAll = request.requiredAcks === -1;
    let waits = false;
    const result = this.#appendToLog(request, (outcome) => {
      if (waits) this.#written(result.firstOffset, outcome);
      else {
        if (outcome === "NONE") this.#wentOn();
        request.done(outcome, result);
      }
    });
    if (result.error === "OUT_OF_ORDER_SEQUENCE_NUMBER" && this.#validations.recalls(request))
      return;
    this.counters?.appended(result, request.bytes.length);
    if (result.error !== "NONE") return request.done(result.error, result);
    this.appendedBytes += result.storedBytes;
    const { highWatermark, syncedEndOffset } = this.log;
    const syncOffset = this.#syncOffsetOf(result.lastOffset, needsAll);
    if (syncOffset > syncedEndOffset || this.#countsSynced) this.log.expectSync();
    waits = syncOffset > syncedEndOffset || (needsAll && result.lastOffset >= highWatermark);
    if (waits) {
      this.#pending.add(result, syncOffset, (error, appended) => request.done(error, appended));
      // A duplicate waits until the first append is synced. With acks=1 no sync has begun, so it
      // begins here.
      if (result.duplicate) this.#syncIfNeeded();
    } else if (result.duplicate) request.done("NONE", result);
  }

  /**
   * Appends what the leader has sent, as it is, and takes over its high watermark and log start.
   * Resolves when the records count: when they are synced, or with the page cache, written.
   */
  async appendAsFollower(records: Uint8Array, leader: LeaderOffsets): Promise<ErrorName> {
    if (records.length > 0) {
      const outcome = await new Promise<ErrorName>((resolve) => {
        const { error } = this.log.appendAsFollower(records, { onWritten: resolve });
        if (error !== "NONE") resolve(error);
        else if (this.#flush === "disk") this.log.expectSync();
      });
      if (outcome !== "NONE") return outcome;
      if (this.counters !== undefined) this.counters.replicationBytesIn += records.length;
      if (!this.isAllCounted) await this.log.sync();
    }
    const before = this.highWatermark;
    this.log.updateHighWatermark(leader.highWatermark);
    if (this.highWatermark > before) this.#notify();
    if (leader.logStartOffset > this.log.logStartOffset) {
      this.log.raiseLogStartOffset(leader.logStartOffset);
      // The next fetch reports this offset, and the leader then responds to DeleteRecords.
      await this.log.syncLogStartOffset();
    }
    return "NONE";
  }

  /**
   * Reads for a Fetch. When the disk cannot be read, this throws or rejects, and the broker stops.
   */
  read(options: ReadOptions): ReadResult | Promise<ReadResult> {
    try {
      const read = this.log.read(options);
      if (!(read instanceof Promise)) return read;
      return read.catch((error: unknown) => this.#readFailed(error));
    } catch (error) {
      return this.#readFailed(error);
    }
  }

  /** The aborted transactions in a range of offsets. Fails like `read`. */
  abortedTransactions(startOffset: number, endOffset: number): AbortedTransactionView[] {
    try {
      return this.log.abortedTransactions(startOffset, endOffset);
    } catch (error) {
      return this.#readFailed(error);
    }
  }

  /** Runs a search in the log for an offset. Fails like `read`. */
  async lookUp<Found>(find: (log: Log) => Promise<Found>): Promise<Found> {
    try {
      return await find(this.log);
    } catch (error) {
      return this.#readFailed(error);
    }
  }

  /** The error that a request gets for an exception of `read` or `lookUp`. */
  errorOf(exception: unknown): ErrorName {
    if (!this.isLeader) return "NOT_LEADER_OR_FOLLOWER";
    return isDiskError(exception) ? "KAFKA_STORAGE_ERROR" : "UNKNOWN_SERVER_ERROR";
  }

  /** Resolves when the high watermark has reached this offset, or this broker leads no more. */
  highWatermarkAt(offset: number): Promise<void> {
    const isThere = (): boolean => this.highWatermark >= offset || !this.isLeader;
    if (isThere()) return Promise.resolve();
    return new Promise((resolve) => {
      const waiter = {
        progressed: () => {
          if (!isThere()) return;
          this.removeWaiter(waiter);
          resolve();
        },
      };
      this.addWaiter(waiter);
    });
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
    this.#pending.failAll("NOT_LEADER_OR_FOLLOWER");
    this.#notify();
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
      // A failed write is reported by `onWritten`. Here the append had to read the log, and could
      // not.
      if (!isDiskError(error)) throw error;
      this.#onDiskFailure(error);
      return refusedAppend({ error: "KAFKA_STORAGE_ERROR" }, this.log.logStartOffset);
    }
  }

  #written(baseOffset: number, outcome: ErrorName): void {
    if (outcome !== "NONE") {
      this.#pending.fail(baseOffset, outcome);
      return;
    }
    this.#wentOn();
  }

  /** The log has more than before. */
  #wentOn(): void {
    this.#syncIfNeeded();
    this.#advance();
    // Followers read beyond the high watermark.
    if (!this.inSync.isAlone) this.#notify();
  }

  /**
   * The partition has no leader and this is its only replica in sync: so it is after a controlled
   * shutdown. Appended batches are kept, so waiting appends succeed, and their producers do not
   * send them again.
   */
  get #isLastHolder(): boolean {
    return this.leaderId === -1 && this.isr.length === 1 && this.isr[0] === this.#nodeId;
  }

  /** How far the log must be synced before an append that ends with `lastOffset` is answered. */
  #syncOffsetOf(lastOffset: number, needsAll: boolean): number {
    const endOffset = lastOffset + 1;
    if (needsAll && this.#flush === "disk") return endOffset;
    // With flush.messages=1 all of it, with 10 all but the last 9 records.
    return endOffset - (this.log.config.flushMessages - 1);
  }

  #syncIfNeeded(): void {
    // One sync is in flight at a time. The next one covers everything that is written meanwhile.
    const { syncedEndOffset, writtenEndOffset } = this.log;
    const isBehind = this.#countsSynced && syncedEndOffset < writtenEndOffset;
    if (this.#isSyncing || !(isBehind || this.#pending.needSync(this.log))) return;
    this.#isSyncing = true;
    this.log.syncSoon(this.#synced);
  }

  readonly #synced = (): void => {
    this.#isSyncing = false;
    this.#advance();
    this.#syncIfNeeded();
  };

  /** With followers, only what is synced counts, unless the page cache is enough. */
  get #countsSynced(): boolean {
    return this.#flush === "disk" && this.isLeader && !this.inSync.isAlone;
  }

  /** Whether a follower may tell its leader that it has its whole log. */
  get isAllCounted(): boolean {
    const { syncedEndOffset, writtenEndOffset, logEndOffset } = this.log;
    // flush.messages binds followers, too: any of them may lead after a power cut.
    const syncOffset = this.#syncOffsetOf(logEndOffset - 1, true);
    return writtenEndOffset >= logEndOffset && syncedEndOffset >= syncOffset;
  }

  /** How far this replica has everything, by what counts here. */
  get countedEndOffset(): number {
    const end = this.#pending.barrier(this.log);
    return this.#countsSynced ? Math.min(end, this.log.syncedEndOffset) : end;
  }

  /** Raises the high watermark as far as the rules allow, and answers the appends below it. */
  #advance(): void {
    if (!this.isLeader && !this.#isLastHolder) return;
    const before = this.log.highWatermark;
    const own = this.countedEndOffset;
    const limit = this.isLeader ? (this.inSync.highWatermark(own) ?? before) : own;
    if (limit > before) {
      this.#countReadable(before, limit);
      this.log.updateHighWatermark(limit);
    }
    this.#pending.complete(this.log.highWatermark, this.log.syncedEndOffset);
    if (limit > before) this.#notify();
  }

  /** Exact when the high watermark is the end of the log, and estimated otherwise. */
  #countReadable(from: number, to: number): void {
    const hiddenBytes = this.appendedBytes - this.readableBytes;
    const share = (to - from) / (this.log.logEndOffset - from);
    this.readableBytes += Math.ceil(hiddenBytes * share);
  }

  #readFailed(error: unknown): never {
    // A reader may still use a removed replica or a removed segment, which is closed then.
    const isFailure = isDiskError(error) && error.code !== "CLOSED";
    if (this.isLeader && isFailure) this.#onDiskFailure(error);
    throw error;
  }

  #notify(): void {
    for (const waiter of this.#waiters) waiter.progressed(this);
  }
}

/** What a leader tells its followers beside the records. */
export interface LeaderOffsets {
  readonly highWatermark: number;
  readonly logStartOffset: number;
}

export interface PartitionOptions {
  readonly topic: string;
  readonly index: number;
  readonly topicId: string;
  readonly log: Log;
  readonly clock: Clock;
  readonly nodeId: number;
  readonly acksAllFlush: AcksAllFlush;
  readonly counters?: TopicCounters | undefined;
  /** The disk cannot be read. The broker stops, because an empty response would be wrong. */
  onDiskFailure(error: unknown): void;
  /** A follower that is not in sync has fetched: it may be let in. */
  onCaughtUp?(partition: Partition): void;
}
