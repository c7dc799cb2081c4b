/**
 * The delivery state of one partition for one share group (KIP-932). It does no I/O.
 *
 *   available ──fetch──> acquired ──accept──> acknowledged
 *     │   ^               │    └───reject, gap, or a release at the delivery limit──> archived
 *     │   └───release─────┘                                                              ^
 *     └───deleted, compacted or aborted──────────────────────────────────────────────────┘
 *
 * With a dead-letter topic (KIP-1191), a reject or a release at the delivery limit leads to the
 * state `archiving` instead. That state is stored, then the dead letter is written, and then the
 * record is archived. A crash between these steps can repeat a dead letter, but cannot lose it.
 *
 * An acknowledgement takes effect when its write has succeeded. Until then the records stay
 * acquired, so a failed write has nothing to undo. An expired lock is a release that takes effect
 * at once. One write is in flight at a time, and the next one has all changes made meanwhile.
 *
 * Invariants:
 *   a record is locked for at most one member
 *   all records below the start offset are final, and the record at the start offset is not
 *
 * Acquisitions are not stored, so a new leader does not count the deliveries that were in progress.
 */
import type { ApiError } from "@naru/protocol";
import type {
  ShareStateUpdate,
  StateBatch,
  StoredShareState,
} from "../coordinator/share/share-state-persister.ts";
import type { Acknowledgement } from "./acknowledgements.ts";
import {
  Acquisition,
  type AcquiredRange,
  type AcquireLimits,
  type LogRange,
} from "./acquisition.ts";
import {
  deliveryStates,
  isFinal,
  RecordWindow,
  sizeOf,
  undeliveredRun,
  type ArchivingRange,
  type DeadLetterCause,
  type DeliveryState,
  type OffsetRange,
  type RecordRun,
} from "./record-window.ts";

/** The group's settings for delivery. They can change at any time. */
export interface DeliverySettings {
  readonly recordLockDurationMs: number;
  readonly deliveryCountLimit: number;
  readonly partitionMaxRecordLocks: number;
  readonly isRenewEnabled: boolean;
}

/** The part of the state that the share coordinator stores. */
export type StoredState = Omit<StoredShareState, "stateEpoch">;

/** A change of the stored state. */
export type StateWrite = Omit<ShareStateUpdate, "stateEpoch" | "leaderEpoch">;

/** The member that sent a request, and the monotonic time. */
export interface MemberEvent {
  readonly memberId: string;
  readonly nowMs: number;
}

/** Callbacks for records that are rejected or reach the delivery limit. */
export interface UnprocessedRecordHandler {
  usesDeadLetters(): boolean;
  /** Called if dead letters are disabled. It precedes the state write, which may fail or hang. */
  onExhausted(range: OffsetRange): void;
}

/** The record states, locks and delivery counts of a share partition. */
export class SharePartitionState {
  readonly #window: RecordWindow;
  readonly #settings: () => DeliverySettings;
  readonly #unprocessed: UnprocessedRecordHandler | undefined;
  /** The batches of the next write. If it is empty, the write stores only the start offset. */
  #unwritten: StateBatch[] | undefined;
  #nextWriteId = 0;

  constructor(
    { startOffset, stateBatches }: StoredState,
    settings: () => DeliverySettings,
    unprocessed?: UnprocessedRecordHandler,
  ) {
    this.#unprocessed = unprocessed;
    this.#window = new RecordWindow(startOffset);
    this.#settings = settings;

    for (const [run, batch] of this.#window.select(stateBatches)) {
      run.state = batch.deliveryState < deliveryStates.acknowledged ? "available" : "archived";
      if (batch.deliveryState === deliveryStates.archiving) {
        run.state = "archiving";
        // The cause is not stored. Kafka infers it in the same way.
        run.cause = batch.deliveryCount < settings().deliveryCountLimit ? "rejected" : "exhausted";
      }
      run.deliveryCount = batch.deliveryCount;
      run.firstDeliverySize = sizeOf(batch);
    }

    this.#window.compact();
  }

  get window(): Pick<RecordWindow, "startOffset" | "endOffset" | "runs"> {
    return this.#window;
  }

  /** When `expireLocks` must be called next. Infinity if no lock can expire. */
  get nextExpiryMs(): number {
    return this.#window.runs.reduce((ms, run) => Math.min(ms, expiryOf(run)), Infinity);
  }

  /** Returns the offset range of the next available records, or undefined if there are none. */
  nextRead(maxRecords: number): OffsetRange | undefined {
    const available = this.#availableRuns();
    if (available.length === 0) return undefined;
    let lastOffset = -1;
    let remainingCount = maxRecords;
    for (const run of available) {
      const count = Math.min(
        remainingCount,
        run.lastOffset === Infinity ? this.#freeCount() : sizeOf(run),
      );
      if (count > 0) lastOffset = run.firstOffset + count - 1;
      remainingCount -= count;
    }
    return { firstOffset: available[0]!.firstOffset, lastOffset };
  }

  /** Locks available records in the given log ranges, and archives offsets that have no record. */
  acquire(log: readonly LogRange[], limits: AcquireLimits, event: MemberEvent): AcquiredRange[] {
    const window = this.#window;
    const { acquired, skipped } = new Acquisition(limits, {
      endOffset: window.endOffset,
      freeCount: this.#freeCount(),
      deliveryCountLimit: this.#settings().deliveryCountLimit,
    }).choose(this.#availableRuns(), log);
    const lock = this.#newLock(event);
    for (const [run, range] of window.select(acquired)) {
      if (run.deliveryCount === 0) run.firstDeliverySize = sizeOf(range);
      run.state = "acquired";
      run.deliveryCount = range.deliveryCount;
      run.lock = lock;
    }
    for (const [run] of window.select(skipped)) this.#changeNow(run, "archived");
    window.compact();
    return acquired;
  }

  /** Applies all acknowledgements or none. With "pending", the next write decides the result. */
  acknowledge(
    ranges: readonly Acknowledgement[],
    event: MemberEvent,
  ): ApiError | "done" | "pending" {
    const window = this.#window;
    const rangeError = this.#checkRanges(ranges);
    if (rangeError !== undefined) return rangeError;
    const selected = window.select(ranges);
    const notHeld = selected.find(([run]) => !isLockedFor(run, event));
    const error = notHeld && notAcquiredError(notHeld[0].firstOffset);
    if (error === undefined) this.#apply(selected, event);
    window.compact();
    if (error !== undefined) return error;
    if (ranges.every(({ type }) => type === "renew")) return "done";
    // Offsets below the start offset need a write, too: the start offset may not be stored yet.
    this.#unwritten ??= [];
    return "pending";
  }

  /** Releases the records whose locks have expired, and returns their number. */
  expireLocks(nowMs: number): number {
    let count = 0;
    for (const run of this.#window.runs) {
      if (expiryOf(run) > nowMs) continue;
      count += sizeOf(run);
      this.#changeNow(run, this.#release(run));
    }
    this.#window.compact();
    return count;
  }

  /** Releases a member's records. Those with a pending write expire if the write fails. */
  releaseMember(memberId: string): void {
    for (const run of this.#window.runs) {
      if (run.lock?.memberId === memberId) run.lock = { memberId, expiresMs: -Infinity };
    }
    this.expireLocks(-Infinity);
  }

  /** Returns the records whose `archiving` state is durable, which are ready for dead letters. */
  archivingRanges(): ArchivingRange[] {
    return this.#window.runs
      .filter(({ state, pending }) => state === "archiving" && pending === undefined)
      .map(({ firstOffset, lastOffset, deliveryCount, cause }) => {
        return { firstOffset, lastOffset, deliveryCount, cause };
      });
  }

  /** Archives records whose dead letters were written or abandoned. */
  finishArchiving(ranges: readonly OffsetRange[]): void {
    for (const [run] of this.#window.select(ranges)) this.#changeNow(run, "archived");
    this.#window.compact();
  }

  /** Archives the records that the log no longer has, unless they still need dead letters. */
  advanceTo(logStartOffset: number): void {
    if (logStartOffset <= this.#window.startOffset) return;
    const deleted = { firstOffset: 0, lastOffset: logStartOffset - 1 };
    for (const [run] of this.#window.select([deleted])) {
      if (isFinal(run.state) || (run.pending ?? run).state === "archiving") continue;
      unlock(run, "archived");
      this.#unwritten ??= [];
    }
    this.#window.compact();
  }

  /**
   * Schedules a write if the stored summary implies a different lag than the loaded state. This
   * happens when a timed-out write was applied, and the next write's count omitted its records.
   */
  checkSummary({ startOffset, deliveryCompleteCount }: Omit<StateWrite, "stateBatches">): void {
    const finishedCount = this.#window.startOffset + this.#completeCount();
    if (startOffset + deliveryCompleteCount !== finishedCount) this.#unwritten ??= [];
  }

  /** Returns the changes since the last write, if any. `completeWrite` must follow each write. */
  takeWrite(): StateWrite | undefined {
    if (this.#unwritten === undefined) return undefined;
    const { startOffset } = this.#window;
    const stateBatches = this.#unwritten.filter(({ lastOffset }) => lastOffset >= startOffset);
    this.#unwritten = undefined;
    this.#nextWriteId += 1;
    return { startOffset, stateBatches, deliveryCompleteCount: this.#completeCount() };
  }

  /** Commits or rolls back the acknowledgements of the write in flight. */
  completeWrite(outcome: "stored" | "failed"): void {
    for (const run of this.#window.runs) {
      if (run.pending?.writeId !== this.#nextWriteId - 1) continue;
      if (outcome === "stored") unlock(run, run.pending.state);
      else if (run.state === "archiving") this.#changeNow(run, "archiving");
      else run.pending = undefined;
    }
    // Records may have been archived without waiting for the write, so store the start offset
    // again.
    if (outcome === "failed") this.#unwritten ??= [];
    this.#window.compact();
  }

  #completeCount(): number {
    let count = 0;
    for (const run of this.#window.runs) {
      if (isFinal((run.pending ?? run).state)) count += sizeOf(run);
    }
    // The field is an int32, and a gap in a compacted log can be larger.
    return Math.min(count, 2 ** 31 - 1);
  }

  #checkRanges(ranges: readonly Acknowledgement[]): ApiError | undefined {
    if (!this.#settings().isRenewEnabled && ranges.some(({ type }) => type === "renew")) {
      const message = "Lock renewal is disabled for this group (share.renew.acknowledge.enable).";
      return { error: "INVALID_RECORD_STATE", message };
    }
    const lastOffset = ranges.at(-1)?.lastOffset ?? -1;
    if (lastOffset < this.#window.endOffset) return undefined;
    if (this.#window.runs.length === 0) return notAcquiredError(lastOffset);
    return { error: "INVALID_REQUEST", message: `Offset ${lastOffset} has not been delivered.` };
  }

  #apply(selected: readonly [RecordRun, Acknowledgement][], event: MemberEvent): void {
    const renewedLock = this.#newLock(event);
    for (const [run, { type }] of selected) {
      if (type === "renew") {
        run.lock = renewedLock;
        continue;
      }
      let state: DeliveryState = type === "accept" ? "acknowledged" : "archived";
      if (type === "release") state = this.#release(run);
      else if (type === "reject") state = this.#archive(run, "rejected");
      run.pending = { state, writeId: this.#nextWriteId };
      this.#queueWrite(run, state);
    }
  }

  /** Returns the available runs, followed by the rest of the log if the window is not full. */
  #availableRuns(): RecordRun[] {
    const available = this.#window.runs.filter(({ state }) => state === "available");
    if (this.#freeCount() > 0) available.push(undeliveredRun(this.#window.endOffset, Infinity));
    return available;
  }

  #freeCount(): number {
    const { startOffset, endOffset } = this.#window;
    return this.#settings().partitionMaxRecordLocks - (endOffset - startOffset);
  }

  #newLock({ memberId, nowMs }: MemberEvent): RecordRun["lock"] {
    return { memberId, expiresMs: nowMs + this.#settings().recordLockDurationMs };
  }

  /** Returns the state that a release leads to. */
  #release(run: RecordRun): DeliveryState {
    if (run.deliveryCount < this.#settings().deliveryCountLimit) return "available";
    return this.#archive(run, "exhausted");
  }

  /** Returns the next state of unprocessed records that will not be redelivered. */
  #archive(run: RecordRun, cause: DeadLetterCause): DeliveryState {
    run.cause = cause;
    if (this.#unprocessed?.usesDeadLetters() === true) return "archiving";
    if (cause === "exhausted") this.#unprocessed?.onExhausted(run);
    return "archived";
  }

  #changeNow(run: RecordRun, state: DeliveryState): void {
    unlock(run, state);
    if (state === "archiving") run.pending = { state, writeId: this.#nextWriteId };
    this.#queueWrite(run, state);
  }

  #queueWrite({ firstOffset, lastOffset, deliveryCount }: RecordRun, state: DeliveryState): void {
    const deliveryState = deliveryStates[state];
    (this.#unwritten ??= []).push({ firstOffset, lastOffset, deliveryState, deliveryCount });
  }
}

/** Returns the error for acknowledging a record that the member does not hold. */
export function notAcquiredError(offset: number): ApiError {
  const message = `The record at offset ${offset} is not acquired by this member. Its lock may have expired.`;
  return { error: "INVALID_RECORD_STATE", message };
}

function unlock(run: RecordRun, state: DeliveryState): void {
  run.state = state;
  run.lock = undefined;
  run.pending = undefined;
}

function expiryOf({ lock, pending }: RecordRun): number {
  return lock === undefined || pending !== undefined ? Infinity : lock.expiresMs;
}

function isLockedFor({ lock, pending }: RecordRun, { memberId, nowMs }: MemberEvent): boolean {
  return lock?.memberId === memberId && lock.expiresMs > nowMs && pending === undefined;
}
