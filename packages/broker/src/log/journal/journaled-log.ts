/**
 * Makes one log durable, through the journal where possible and through its flusher otherwise.
 *
 * Invariants:
 *   an entry starts where the durable part of the active segment ends, so the log has no gap
 *   entries exist only for a segment that was synced once, with its name and all earlier segments
 *   entries exist only while the log's marker is durable
 *   `syncAndInvalidateEntries` has resolved before any segment is truncated, replaced or deleted
 */
import { isDiskError, type Disk } from "@naru/runtime";
import type { Flusher, FlushableLog } from "../flusher.ts";
import type { LogTail } from "../log-tail.ts";
import type { SegmentRange } from "./frame-builder.ts";
import { derivedKey, markerName, type JournalMarker } from "./journal-marker.ts";
import type { Journal, JournalClient } from "./journal.ts";

/** A larger range is synced in its segment, because writing it twice costs more than one sync. */
const RANGE_BYTES_MAX = 131_072;

/** The parts of the journal that a log uses. */
type SharedJournal = Pick<Journal, "isInUse" | "hasEntriesOf" | "requestSync" | "newMarker">;

interface Waiter {
  readonly callback: (syncedEndOffset: number) => void;
  readonly onError: ((error: unknown) => void) | undefined;
}

/** Writes a log's staged bytes to its segment. */
export interface StagedWriter {
  /** Whether the write would run on the event loop, so that its outcome is known immediately. */
  readonly writesSynchronously: boolean;
  writeStaged(): void;
}

export interface JournaledLogOptions {
  readonly log: FlushableLog & {
    readonly isTruncating: boolean;
    readonly logEndOffset: number;
    readonly tail: LogTail;
  };
  readonly flusher: Flusher;
  /** Without a journal, every sync goes to the flusher. */
  readonly journal: SharedJournal | undefined;
  readonly disk: Disk;
  readonly directory: string;
  readonly topicId: string;
}

export class JournaledLog implements JournalClient {
  readonly #options: JournaledLogOptions;
  readonly #log: JournaledLogOptions["log"];
  readonly #flusher: Flusher;
  /** Waiters for the journal's next round, and for the frame that is being synced. */
  #waiters: Waiter[] = [];
  #frameWaiters: Waiter[] = [];
  #marker: JournalMarker | undefined;
  #isMarkerDurable = false;
  /** The last range that the journal has committed. */
  #committedRange: SegmentRange | undefined;
  /** The range in the frame that is being synced. */
  #framedRange: SegmentRange | undefined;
  /** Set from `expectSync` until the journal's next round. */
  #stagedWriter: StagedWriter | undefined;
  #isCancelling = false;
  #isRequested = false;
  #isInvalidating = false;
  #isStopped = false;
  /** The time at which `stalledMs` first observed the current waiters. */
  #firstObservedMs: number | undefined;

  constructor(options: JournaledLogOptions) {
    this.#options = options;
    this.#log = options.log;
    this.#flusher = options.flusher;
  }

  /** One past the last record that survives a power loss, in a segment or in the journal. */
  get syncedEndOffset(): number {
    return Math.max(this.#flusher.syncedEndOffset, this.#committedRange?.endOffset ?? 0);
  }

  get unsyncedBytes(): number {
    const { activeSegment, tail } = this.#log;
    return activeSegment.sizeBytes + tail.stagedBytes - (this.#durablePosition() ?? 0);
  }

  get hasMarker(): boolean {
    return this.#marker !== undefined;
  }

  get isInJournal(): boolean {
    return this.#options.journal?.hasEntriesOf(this) === true;
  }

  /** Whether a rolled-back entry could still be replayed. Appends are rejected until it cannot. */
  get isCancelling(): boolean {
    return this.#isCancelling;
  }

  /** Returns how long the current sync has been in flight. Call it periodically. */
  stalledMs(nowMs: number): number {
    const isWaiting = this.#waiters.length + this.#frameWaiters.length > 0;
    this.#firstObservedMs = isWaiting ? (this.#firstObservedMs ?? nowMs) : undefined;
    return Math.max(nowMs - (this.#firstObservedMs ?? nowMs), this.#flusher.stalledMs(nowMs));
  }

  /** Calls `callback` once all data written so far is durable, or `onError` if the sync fails. */
  requestSync(
    callback: (syncedEndOffset: number) => void,
    onError?: (error: unknown) => void,
  ): void {
    const { journal } = this.#options;
    if (journal === undefined || this.#mustSyncSegments() || this.#isTooLargeForJournal()) {
      this.#flusher.requestSync(callback, onError);
      return;
    }

    if (this.#isCoveredByFrame()) this.#frameWaiters.push({ callback, onError });
    else {
      this.#waiters.push({ callback, onError });
      this.#request(journal);
    }
  }

  /** Announces a `requestSync` for the staged bytes, so that their sync can overlap their write. */
  expectSync(writer: StagedWriter): void {
    const { journal } = this.#options;
    if (journal?.isInUse !== true || !this.#isMarkerDurable || !writer.writesSynchronously) return;

    this.#stagedWriter = writer;
    this.#request(journal);
  }

  /**
   * Syncs the segments, and invalidates this log's journal entries so that they are never replayed.
   */
  async syncAndInvalidateEntries(): Promise<void> {
    if (this.isInJournal || this.#waiters.length > 0) {
      this.#isInvalidating = true;
      this.#moveWaitersToFlusher();
      await this.#flusher.sync();
      await this.#renewMarker();
      this.#isInvalidating = false;
    }
    this.#committedRange = undefined;
  }

  /** Removes the marker at a clean stop, unless the journal has failed before it was drained. */
  async removeMarker(): Promise<void> {
    if (this.#marker === undefined || this.isInJournal) return;
    await this.#options.disk.unlink(this.#pathOf(this.#marker));
  }

  /** Called when the log closes. Fails all waiters. */
  stop(reason: unknown): void {
    this.#isStopped = true;
    this.#flusher.stop(reason);
    for (const { onError } of [...this.#frameWaiters.splice(0), ...this.#waiters.splice(0)]) {
      onError?.(reason);
    }
  }

  unsyncedRange(): SegmentRange | undefined {
    const marker = this.#marker;
    if (marker === undefined || !this.#isMarkerDurable) return;
    if (this.#mustSyncSegments() || this.#isTooLargeForJournal()) return;

    const position = this.#durablePosition();
    const stagedBytes = this.#includableStagedBytes();
    if (position === undefined || (this.#waiters.length === 0 && stagedBytes === 0)) return;

    const { activeSegment: segment, writtenEndOffset, logEndOffset, tail } = this.#log;
    return {
      key: marker.key,
      generation: marker.generation,
      baseOffset: segment.baseOffset,
      endOffset: stagedBytes > 0 ? logEndOffset : writtenEndOffset,
      position,
      lengthBytes: segment.sizeBytes + stagedBytes - position,
      stagedBytes,
      segment,
      tail,
    };
  }

  ensureMarker(): void {
    if (this.#marker === undefined && !this.#isStopped) void this.#createMarker();
  }

  onAddedToFrame(range: SegmentRange): void {
    this.#isRequested = false;
    this.#framedRange = range;
    this.#frameWaiters = this.#waiters;
    this.#waiters = [];
    if (range.stagedBytes === 0) this.#stagedWriter = undefined;
  }

  write(): void {
    const writer = this.#stagedWriter!;
    const range = this.#framedRange!;
    this.#stagedWriter = undefined;
    writer.writeStaged();
    if (this.#log.writtenEndOffset >= range.endOffset) return;

    this.#isCancelling = true;
    this.#framedRange = undefined;
    // The entry may also hold earlier bytes, which have waiters.
    this.#moveWaitersToFlusher(this.#frameWaiters);
  }

  onFrameSynced(): void {
    if (this.#isFrameCurrent()) this.#committedRange = this.#framedRange;
    this.#framedRange = undefined;
    this.#isCancelling = false;
    this.#firstObservedMs = undefined;

    for (const { callback } of this.#frameWaiters.splice(0)) {
      try {
        callback(this.syncedEndOffset);
      } catch (error) {
        this.#log.fail(error);
      }
    }
  }

  syncWithoutJournal(done: () => void): void {
    this.#isRequested = false;
    this.#stagedWriter = undefined;
    if (this.#waiters.length === 0) return done();

    this.#waiters.push({ callback: done, onError: done });
    this.#firstObservedMs = undefined;
    this.#moveWaitersToFlusher();
  }

  async checkpoint(): Promise<void> {
    if (this.#flusher.syncedEndOffset >= this.syncedEndOffset) return;

    try {
      await this.#flusher.sync();
    } catch (error) {
      // A stopped log has been deleted, because otherwise the journal is stopped before its logs
      // close.
      if (!this.#isStopped) throw error;
    }
  }

  fail(error: unknown): void {
    this.#log.fail(error);
    this.stop(error);
  }

  #request(journal: SharedJournal): void {
    if (this.#isRequested) return;
    this.#isRequested = true;
    journal.requestSync(this);
  }

  /**
   * After `syncAndInvalidateEntries`, the segment has the frame's range, and may have been
   * truncated since.
   */
  #isFrameCurrent(): boolean {
    return (
      this.#framedRange !== undefined && this.#framedRange.generation === this.#marker?.generation
    );
  }

  #isCoveredByFrame(): boolean {
    return this.#isFrameCurrent() && this.#framedRange!.endOffset >= this.#log.writtenEndOffset;
  }

  /** Returns the staged bytes if a frame may include them, and otherwise 0. */
  #includableStagedBytes(): number {
    const { stagedBytes } = this.#log.tail;
    const mayInclude =
      this.#stagedWriter?.writesSynchronously === true && !this.#isTooLargeForJournal(stagedBytes);
    return mayInclude ? stagedBytes : 0;
  }

  #mustSyncSegments(): boolean {
    const { isTruncating, epochsAreWritten } = this.#log;
    const isChanging = this.#isInvalidating || this.#isStopped || isTruncating;
    return isChanging || !epochsAreWritten || this.#flusher.hasFailed;
  }

  #isTooLargeForJournal(stagedBytes = 0): boolean {
    const { sizeBytes } = this.#log.activeSegment;
    return sizeBytes + stagedBytes - (this.#durablePosition() ?? sizeBytes) > RANGE_BYTES_MAX;
  }

  /** Returns the durable size of the active segment, or undefined if it was not synced yet. */
  #durablePosition(): number | undefined {
    const segment = this.#log.activeSegment;
    const synced = this.#flusher.syncedSegment;
    if (synced?.segment !== segment) return undefined;

    const last = this.#committedRange;
    const journaled = last?.segment === segment ? last.position + last.lengthBytes : 0;
    return Math.max(synced.sizeBytes, journaled);
  }

  /** Passes the waiters to the flusher, so that one sync of the segment serves all of them. */
  #moveWaitersToFlusher(waiters = this.#waiters): void {
    for (const { callback, onError } of waiters.splice(0)) {
      this.#flusher.requestSync(callback, onError);
    }
  }

  async #createMarker(): Promise<void> {
    const { journal, disk, topicId, directory } = this.#options;
    const marker = journal!.newMarker(derivedKey(topicId, directory));
    try {
      disk.open(this.#pathOf(marker), { mode: "any" }).close();
      this.#marker = marker;
      await this.#log.syncDirectory();
      this.#isMarkerDurable = true;
    } catch (error) {
      // On a full disk, the log keeps syncing its own segment.
      if (!isDiskError(error) || error.code !== "ENOSPC") this.#log.fail(error);
    }
  }

  async #renewMarker(): Promise<void> {
    const old = this.#marker;
    if (old === undefined || !this.#isMarkerDurable) return;

    this.#marker = { ...old, generation: old.generation + 1 };
    await this.#options.disk.renameWhenFree(this.#pathOf(old), this.#pathOf(this.#marker));
    await this.#log.syncDirectory();
  }

  #pathOf(marker: JournalMarker): string {
    return `${this.#options.directory}/${markerName(marker)}`;
  }
}
