import { assert, DiskError, isDiskError } from "@naru/runtime";
import { RecordBatch } from "@naru/protocol";

import { acceptedAppend, rejectedAppend } from "./append-result.ts";
import type { AppendResult, ValidAppend } from "./append-result.ts";
import { areMarkers, checkFollowerOffsets } from "./append-rules/follower-batches.ts";
import { validateInternalBatches } from "./append-rules/internal-batches.ts";
import { validateAppend } from "./append-rules/validate-append.ts";
import { appendContextOf } from "./append-validation.ts";
import { BackgroundWrite } from "./background-write.ts";
import { RESERVE_REACHED } from "./disk-reserve.ts";
import type { LogCore } from "./log-core.ts";
import type { EpochEntry } from "./leader-epoch-cache.ts";
import type { AppendMetadata, ProducerVerdict } from "./append-rules/producer-rules.ts";
import type { AbortedTransaction } from "./transaction-index.ts";
import { RELATIVE_OFFSET_MAX } from "./offset-index.ts";
import { shouldRoll } from "./roll.ts";
import { stampBatch, type LeaderHeaderFields } from "./stamp-batch.ts";
import type { StagedLog, WriteScheduler } from "./write-scheduler.ts";

/**
 * Staged bytes are written as soon as they reach this size, instead of at the end of the iteration.
 */
const STAGED_BYTES_MAX = 1_048_576;

/**
 * Whether an append reached the file. KAFKA_STORAGE_ERROR means that the disk is full or failed.
 */
export type WriteOutcome = "NONE" | "KAFKA_STORAGE_ERROR";

export interface AppendOptions extends AppendMetadata {
  readonly leaderEpoch: number;
  readonly origin: "client" | "coordinator" | "raft";
  /** The Produce request's version. Versions below 7 do not allow zstd. */
  readonly produceVersion?: number | undefined;
  /** The result of `validateOffLoop`, so that the records are not validated again. */
  readonly valid?: ValidAppend | undefined;
  onWritten(outcome: WriteOutcome): void;
}

export interface FollowerAppendOptions {
  onWritten(outcome: WriteOutcome): void;
}

/**
 * Appends batches to a log. It validates them, stages them in the hot tail and writes them to the
 * active segment. If the write fails, it rolls them back.
 */
export class LogWriter implements StagedLog {
  readonly #core: LogCore;
  readonly #scheduler: WriteScheduler;
  #isScheduled = false;
  /**
   * Set after a failed write. Later appends in the same event-loop iteration are rejected, because
   * they would leave a gap.
   */
  #isRejecting = false;
  /** Callbacks of pending appends, oldest first. The first `#outcomes.length` have an outcome. */
  #callbacks: Pick<AppendOptions, "onWritten">[] = [];
  #outcomes: WriteOutcome[] = [];
  /** Ensures that a full disk is logged once instead of on every append. */
  #isDiskFull = false;
  #abortedTransactions: AbortedTransaction[] = [];
  #epochsBefore: readonly EpochEntry[] | undefined;
  #backgroundWrite: BackgroundWrite | undefined;

  constructor(core: LogCore, scheduler: WriteScheduler) {
    this.#core = core;
    this.#scheduler = scheduler;
  }

  append(records: Uint8Array, options: AppendOptions): AppendResult {
    const core = this.#core;
    if (this.#hasFailed()) return this.#reject({ error: "KAFKA_STORAGE_ERROR" });

    const context = appendContextOf(core, options);
    const valid = options.valid ?? validateAppend(records, core.config, context);
    if (valid.error !== "NONE") return this.#reject(valid);

    const duplicateOrRejection = this.#checkProducers(valid.batches, options);
    if (duplicateOrRejection !== undefined) return duplicateOrRejection;

    const result = this.#appendIfSpace(valid, options, context.nowMs);
    if (result.error !== "NONE") core.parts.producers.rejected.add(valid.batches, context.nowMs);
    return result;
  }

  #appendIfSpace(valid: ValidAppend, options: AppendOptions, nowMs: number): AppendResult {
    const core = this.#core;
    if (this.#isRollingBack()) return this.#reject({ error: "KAFKA_STORAGE_ERROR" });

    const kind = options.origin === "client" ? "produce" : "internal";
    if (core.parts.reserve?.claim(kind, valid.batches.length) === false)
      return this.#rejectAtReserve();

    const hasAppendTime =
      core.config.messageTimestampType === "LogAppendTime" && options.origin !== "raft";
    const appendTimeMs = hasAppendTime ? nowMs : undefined;
    const offsets = this.#stage(valid.batches, options, {
      leaderEpoch: options.leaderEpoch,
      appendTimeMs,
      maxTimestamp: valid.maxTimestamp,
    });
    if (offsets === undefined) return this.#reject({ error: "KAFKA_STORAGE_ERROR" });

    return acceptedAppend(offsets, {
      logAppendTimeMs: appendTimeMs ?? -1,
      logStartOffset: core.logStartOffset,
      duplicate: false,
      storedBytes: valid.batches.length,
    });
  }

  /** Appends batches fetched from the leader, keeping their offsets and leader epochs. */
  appendAsFollower(records: Uint8Array, options: FollowerAppendOptions): AppendResult {
    const core = this.#core;
    if (this.#hasFailed() || this.#isRollingBack())
      return this.#reject({ error: "KAFKA_STORAGE_ERROR" });

    const valid = validateInternalBatches(records);
    if (valid.error !== "NONE") return this.#reject(valid);
    const bytes = valid.batches;
    const offsetError = checkFollowerOffsets(bytes, core.logEndOffset);
    if (offsetError !== undefined) return this.#reject(offsetError);

    const kind = core.parts.isInternal || areMarkers(bytes) ? "internal" : "replicate";
    if (core.parts.reserve?.claim(kind, bytes.length) === false) return this.#rejectAtReserve();

    const offsets = this.#stage(bytes, options);
    if (offsets === undefined) return this.#reject({ error: "KAFKA_STORAGE_ERROR" });

    return acceptedAppend(offsets, {
      logAppendTimeMs: -1,
      logStartOffset: core.logStartOffset,
      duplicate: false,
      storedBytes: bytes.length,
    });
  }

  /** False after a full disk, so that each retry does not have to cancel a journal entry. */
  get writesSynchronously(): boolean {
    return (
      this.#backgroundWrite === undefined && !this.#isDiskFull && !this.#mayWriteInBackground()
    );
  }

  get backgroundWrite(): BackgroundWrite | undefined {
    return this.#backgroundWrite;
  }

  /** Returns how long a background write has been in flight. */
  stalledMs(nowMs: number): number {
    return nowMs - (this.#backgroundWrite?.startedMs ?? nowMs);
  }

  /** Resolves when no write is in flight. Call `writeStaged` first, so that no new one starts. */
  async awaitBackgroundWrite(): Promise<void> {
    await this.#backgroundWrite?.completion;
  }

  write(): void {
    const { tail } = this.#core;
    if (tail.stagedBytes === 0) return;

    // Blocking the event loop is the backpressure of last resort, for example with acks=0.
    if (tail.isOverBudget) this.writeStaged();
    else if (this.#backgroundWrite !== undefined) return;
    else if (this.#mayWriteInBackground()) this.#startBackgroundWrite();
    else this.writeStaged();
  }

  /** Writes all staged bytes before it returns. */
  writeStaged(): void {
    const core = this.#core;
    const { tail, activeSegment } = core;
    if (tail.stagedBytes === 0) return;

    if (this.#backgroundWrite !== undefined) this.#backgroundWrite.state = "superseded";
    try {
      for (const entry of this.#abortedTransactions) activeSegment.transactionIndex.append(entry);
      activeSegment.write(tail.staged());
    } catch (error) {
      if (!isDiskError(error)) throw error;
      this.#rollBack(error);
      return;
    }

    core.writtenEndOffset = core.logEndOffset;
    tail.markWritten();
    core.parts.producers.commit();
    this.#abortedTransactions = [];
    this.#epochsBefore = undefined;
    this.#onWritten(this.#unwrittenCount);
  }

  completeAppends(): void {
    const callbacks = this.#callbacks;
    const outcomes = this.#outcomes;
    // Another log's callback may have appended here since the write. Keep those appends for the
    // next round of writes.
    this.#callbacks = callbacks.splice(outcomes.length);
    this.#outcomes = [];

    this.#isScheduled = false;
    if (this.#callbacks.length > 0 && this.#backgroundWrite === undefined) this.#scheduleWrite();
    this.#isRejecting = false;

    for (let index = 0; index < callbacks.length; index += 1)
      callbacks[index]!.onWritten(outcomes[index]!);
  }

  /** Rolls to a new segment. Returns false if the disk is full or has failed. */
  roll(baseOffset = this.#core.logEndOffset, { writesIndexes = true } = {}): boolean {
    this.writeStaged();
    if (this.#isRollingBack()) return false;

    const core = this.#core;
    const old = core.activeSegment;
    if (old.baseOffset === baseOffset) return true;

    try {
      core.startSegment(baseOffset, { writesIndexes });
      return true;
    } catch (error) {
      if (!isDiskError(error)) throw error;
      if (error.code !== "ENOSPC") core.fail(error);
      else {
        this.#reportDiskFull("a new segment could not be created");
        old.reopen();
      }
      return false;
    }
  }

  /** Like `roll`, for a segment that is about to be deleted. It needs no free disk blocks. */
  rollForDeletion(): boolean {
    return this.roll(this.#core.logEndOffset, { writesIndexes: false });
  }

  #hasFailed(): boolean {
    assert(!this.#core.isTruncating, "nothing is appended to a log while it is truncated");
    return this.#core.failure !== undefined;
  }

  /** Whether the batches of a failed write could still reach the file, or be replayed into it. */
  #isRollingBack(): boolean {
    const isAbandoned = this.#backgroundWrite?.state === "abandoned";
    return this.#isRejecting || isAbandoned || this.#core.journaled.isCancelling;
  }

  #reject(rejection: Parameters<typeof rejectedAppend>[0]): AppendResult {
    return rejectedAppend(rejection, this.#core.logStartOffset);
  }

  #rejectAtReserve(): AppendResult {
    this.#core.parts.onUnwritable(RESERVE_REACHED);
    return this.#reject({
      error: "KAFKA_STORAGE_ERROR",
      message: `The broker's ${RESERVE_REACHED}.`,
    });
  }

  /**
   * Checks producer state. Returns a result for a rejected or duplicate batch, otherwise undefined.
   */
  #checkProducers(bytes: Uint8Array, metadata: AppendMetadata): AppendResult | undefined {
    const { producers } = this.#core.parts;
    for (let position = 0; position < bytes.length;) {
      const batch = RecordBatch.at(bytes, position);
      if (batch.hasProducerId) {
        const verdict = producers.check(batch, metadata);
        if (verdict.kind === "refused") return this.#reject(verdict);
        if (verdict.kind === "duplicate") return this.#acceptDuplicate(verdict);
      }
      position = batch.endPosition;
    }
    return undefined;
  }

  #acceptDuplicate(verdict: Extract<ProducerVerdict, { kind: "duplicate" }>): AppendResult {
    const core = this.#core;
    const { lastOffset, offsetDelta, timestamp } = verdict.of;

    // The original batch may still be staged, and must be written before it is acknowledged.
    if (lastOffset >= core.writtenEndOffset) this.writeStaged();
    if (lastOffset >= core.writtenEndOffset) return this.#reject({ error: "KAFKA_STORAGE_ERROR" });

    return acceptedAppend(
      { first: lastOffset - offsetDelta, last: lastOffset },
      {
        // Like Kafka, a duplicate returns the largest timestamp of the first append, also with
        // CreateTime.
        logAppendTimeMs: timestamp,
        logStartOffset: core.logStartOffset,
        duplicate: true,
        storedBytes: 0,
      },
    );
  }

  /**
   * Copies batches into the tail. Returns undefined if they need a new segment and the roll fails.
   */
  #stage(
    bytes: Uint8Array,
    options: { onWritten(outcome: WriteOutcome): void },
    stamp?: LeaderHeaderFields,
  ): { first: number; last: number } | undefined {
    const core = this.#core;
    let first = core.logEndOffset;
    let last = first - 1;
    core.beforeChange();
    this.#scheduleWrite();

    for (let position = 0; position < bytes.length;) {
      const source = RecordBatch.at(bytes, position);
      const baseOffset = stamp === undefined ? source.baseOffset : core.logEndOffset;
      if (!this.#rollIfNeeded(source, baseOffset, stamp)) return undefined;
      this.#stageBatch(source, baseOffset, stamp);
      if (position === 0) first = baseOffset;
      last = core.logEndOffset - 1;
      position = source.endPosition;
    }

    this.#callbacks.push(options);
    if (core.tail.stagedBytes >= STAGED_BYTES_MAX) this.write();
    return { first, last };
  }

  #scheduleWrite(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    this.#scheduler.stage(this);
  }

  #stageBatch(
    source: RecordBatch,
    baseOffset: number,
    stamp: LeaderHeaderFields | undefined,
  ): void {
    const core = this.#core;
    const { producers, epochs } = core.parts;

    const { chunk, position } = core.tail.stage(source.batchBytes, baseOffset);
    const batch = RecordBatch.at(chunk.buffer, position);
    if (stamp !== undefined) stampBatch(batch, baseOffset, stamp);

    this.#epochsBefore ??= epochs.entries;
    epochs.assign(batch.partitionLeaderEpoch, baseOffset);
    core.logEndOffset = batch.nextOffset;

    const completed = producers.update(batch);
    if (completed === undefined || !completed.isAborted) return;
    const { producerId, firstOffset, lastOffset } = completed;
    const lastStableOffset = producers.lastStableOffsetAfter(completed);
    this.#abortedTransactions.push({ producerId, firstOffset, lastOffset, lastStableOffset });
  }

  #rollIfNeeded(
    batch: RecordBatch,
    baseOffset: number,
    stamp: LeaderHeaderFields | undefined,
  ): boolean {
    const { activeSegment, config, segmentBytesMax, parts, tail } = this.#core;
    const next = {
      lengthBytes: batch.lengthBytes,
      lastOffset: baseOffset + batch.lastOffsetDelta,
      maxTimestamp: stamp?.appendTimeMs ?? batch.maxTimestamp,
    };
    const { clock } = parts.runtime;
    const context = { config, segmentBytesMax, clock, stagedBytes: tail.stagedBytes };
    if (!shouldRoll(activeSegment, next, context)) return true;

    // Start the new segment at the log end offset if possible. A follower of a compacted log then
    // has no gaps between segments, so recovery can treat a gap as the result of a crash.
    const { logEndOffset } = this.#core;
    return this.roll(
      next.lastOffset - logEndOffset > RELATIVE_OFFSET_MAX ? baseOffset : logEndOffset,
    );
  }

  /** Rolls back the staged batches after a failed write, restoring the log's previous state. */
  #rollBack(error: DiskError): void {
    const core = this.#core;
    const { producers, epochs, runtime } = core.parts;
    const stagedBytes = core.tail.stagedBytes;

    if (this.#backgroundWrite !== undefined) this.#backgroundWrite.state = "abandoned";
    for (const batches of core.tail.staged())
      producers.rejected.add(batches, runtime.clock.nowMs());
    core.tail.dropStaged();
    core.logEndOffset = core.writtenEndOffset;
    producers.rollback(core.writtenEndOffset);
    if (this.#epochsBefore !== undefined) epochs.restore(this.#epochsBefore);
    this.#epochsBefore = undefined;

    this.#isRejecting = true;
    this.#setOutcomes("KAFKA_STORAGE_ERROR");

    try {
      if (this.#abortedTransactions.length > 0) {
        core.activeSegment.transactionIndex.truncateTo(core.writtenEndOffset);
      }
    } catch (truncationError) {
      core.fail(truncationError);
    }
    this.#abortedTransactions = [];

    if (error.code === "ENOSPC") this.#reportDiskFull(`${stagedBytes} bytes were not appended`);
    else core.fail(error);
  }

  #reportDiskFull(consequence: string): void {
    const { logEndOffset, parts } = this.#core;
    if (!this.#isDiskFull) {
      parts.logger.error(
        `${parts.name}: the disk is full: ${consequence} (KAFKA_STORAGE_ERROR). The log ends at ` +
          `offset ${logEndOffset} and can be read. Free disk space; no restart is needed.`,
      );
    }
    this.#isDiskFull = true;
    parts.onUnwritable("the disk is full");
  }

  #mayWriteInBackground(): boolean {
    const { tail, activeSegment, flusher, writtenEndOffset } = this.#core;
    const { backgroundBytesMin } = this.#scheduler;
    // An aborted transaction must be in the transaction index before its marker counts as written.
    if (tail.stagedBytes < backgroundBytesMin || this.#abortedTransactions.length > 0) return false;

    // Writeback cannot hold the lock of a file that has no unsynced data.
    const isClean = flusher.isIdle && flusher.syncedEndOffset >= writtenEndOffset;
    return activeSegment.canAppendInBackground && (!isClean || backgroundBytesMin === 0);
  }

  #startBackgroundWrite(): void {
    const write = (this.#backgroundWrite = new BackgroundWrite(this.#core, this.#unwrittenCount));
    this.#core.parts.producers.beginBackgroundWrite();

    write.start((isWritten) => {
      this.#backgroundWrite = undefined;
      this.#scheduleWrite();
      if (write.state !== "running") return;
      // After a failure, retry synchronously, which either succeeds or reports the error.
      if (isWritten) this.#onWrittenInBackground(write);
      else this.writeStaged();
    });
  }

  #onWrittenInBackground(write: BackgroundWrite): void {
    const core = this.#core;
    write.segment.indexWritten(write.views);
    core.writtenEndOffset = write.endOffset;
    core.tail.markWritten(write.bytes);
    core.parts.producers.commitBackgroundWrite();
    this.#epochsBefore = core.tail.stagedBytes > 0 ? write.epochs : undefined;
    this.#onWritten(write.appendCount);
  }

  #onWritten(appendCount: number): void {
    const core = this.#core;
    try {
      core.checkOffsets();
    } catch (error) {
      core.fail(error);
      this.#setOutcomes("KAFKA_STORAGE_ERROR");
      return;
    }

    this.#setOutcomes("NONE", appendCount);
    if (!this.#isDiskFull) return;
    this.#isDiskFull = false;
    core.parts.logger.info(`${core.parts.name}: disk space is available again; accepting writes.`);
  }

  get #unwrittenCount(): number {
    return this.#callbacks.length - this.#outcomes.length;
  }

  #setOutcomes(outcome: WriteOutcome, count = this.#unwrittenCount): void {
    for (let index = 0; index < count; index += 1) this.#outcomes.push(outcome);
    this.#scheduleWrite();
  }
}
