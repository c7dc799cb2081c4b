/**
 * The write-ahead journal: group commit across partitions.
 *
 * Logs that wait for a sync copy their unsynced bytes into one frame, and one sync of the journal
 * makes all of them durable. A checkpoint later syncs their segments and frees the frames.
 *
 *   request -> waiting -> frame written -> journal synced -> committed
 *                     \-> the log syncs its own segment, if that is cheaper or the journal is full
 *
 * A frame may include staged bytes, which are written to their segments while the journal syncs.
 * If such a write fails, its entry is cancelled in place, and the journal is synced again.
 *
 * Invariants:
 *   an entry is committed only after its segment file has the same bytes
 *   a log accepts no append until the cancellation of its entry is durable
 *   one sync of the journal is in flight at a time, so only the last frame can be torn
 *   a frame is freed only after the segments of all its entries are synced
 *   after any failure, nothing is committed or freed, and the file stays for the next start
 */
import { DiskError, isDiskError, type Runtime } from "@naru/runtime";
import type { DiskReserve } from "../disk-reserve.ts";
import { forEachConcurrently } from "../for-each-concurrently.ts";
import { Semaphore } from "../semaphore.ts";
import type { WriteScheduler } from "../write-scheduler.ts";
import { FrameBuilder, type SegmentRange } from "./frame-builder.ts";
import { JournalFile, type JournalPosition } from "./journal-file.ts";
import { cancelEntry, JOURNAL_FILE } from "./journal-format.ts";
import type { JournalMarker } from "./journal-marker.ts";
import type { SyncObserver } from "../sync-observer.ts";

/** A smaller journal would hold too few frames to save any sync. */
export const JOURNAL_BYTES_MIN = 65_536;
/** The journal is used for this many rounds after the syncs of two logs have overlapped. */
const SHARED_ROUND_COUNT = 32;
const DERIVED_KEYS_MAX = 1_000_000;
/**
 * Overwriting a few blocks of the journal syncs faster than growing a segment, so even a single log
 * uses the journal after a run of small writes. Occasional writes would not repay its creation.
 */
const SMALL_WRITE_BYTES_MAX = 32_768;
const SMALL_ROUND_COUNT_MIN = 32;
/** Node has four threads for files, and the journal's own sync must find one free. */
const CHECKPOINT_CONCURRENCY = 2;
/** A segment sync of several megabytes would delay the journal's syncs, which share the disk. */
const CHECKPOINT_BYTES_PER_LOG = 262_144;
const CHECKPOINT_BYTES_MIN = 2_097_152;
const CREATE_RETRY_MS = 60_000;

/** The interface that a log implements for the journal. */
export interface JournalClient {
  /** The size of the written and staged bytes that are not durable yet. */
  readonly unsyncedBytes: number;
  /** Returns the bytes that are not durable yet, or undefined if the log must sync them itself. */
  unsyncedRange(): SegmentRange | undefined;
  /** Starts to create the log's marker, unless it has one. */
  ensureMarker(): void;
  /** Called when a range is in a frame. The log's waiters now wait for that frame. */
  onAddedToFrame(range: SegmentRange): void;
  /** Writes the staged bytes of that range to the segment. */
  write(): void;
  /** Whether that write failed, so that the range must never be replayed. */
  readonly isCancelling: boolean;
  /** Called when that frame is durable, with or without the range. */
  onFrameSynced(): void;
  /** Serves the waiters with a sync of the segment, and calls `done` when that has ended. */
  syncWithoutJournal(done: () => void): void;
  /** Resolves when the segments hold all committed ranges durably, or the log is deleted. */
  checkpoint(): Promise<void>;
  fail(error: DiskError): void;
}

interface FrameEntry {
  readonly log: JournalClient;
  readonly range: SegmentRange;
  readonly positionInFrame: number;
}

export interface JournalOptions {
  readonly runtime: Pick<Runtime, "clock" | "disk" | "random">;
  readonly dataDir: string;
  /** `naru.journal.bytes` */
  readonly bytesMax: number;
  readonly reserve?: DiskReserve | undefined;
  readonly writeScheduler: WriteScheduler;
  readonly onSync?: SyncObserver | undefined;
  onDiskFailure(error: DiskError): void;
}

/** The journal of one data directory. Its file is created when it is first needed. */
export class Journal {
  readonly #options: JournalOptions;
  readonly #path: string;
  readonly #frame: FrameBuilder;
  #file: JournalFile | undefined;
  #creation: Promise<void> | undefined;
  #createAfterMs = 0;
  #waiting: JournalClient[] = [];
  /** The logs with entries since the last checkpoint began, and those of a running checkpoint. */
  #dirty = new Set<JournalClient>();
  #checkpointing = new Set<JournalClient>();
  #checkpoint: Promise<void> | undefined;
  /** One operation uses the file at a time. */
  readonly #lock = new Semaphore(1);
  #isScheduled = false;
  #directSyncCount = 0;
  #sharedRoundCount = 0;
  #smallRoundCount = 0;
  #keyCount = 0;
  readonly #derivedKeys = new Set<number>();
  #state: "open" | "draining" | "stopped" = "open";

  constructor(options: JournalOptions) {
    this.#options = options;
    this.#path = `${options.dataDir}/${JOURNAL_FILE}`;
    this.#frame = new FrameBuilder(options.bytesMax);
  }

  get usedBytes(): number {
    return this.#file?.usedBytes ?? 0;
  }

  get bytesMax(): number {
    return this.#options.bytesMax;
  }

  /** Whether the next round will probably write a frame. */
  get isInUse(): boolean {
    return this.#state === "open" && (this.#sharedRoundCount > 1 || this.#hasSmallWrites);
  }

  /** Adds a log to the next round. The log is called back through one of its methods. */
  requestSync(log: JournalClient): void {
    this.#waiting.push(log);
    this.#schedule();
  }

  /** Returns a new marker for a log that joins the journal. No key is used twice. */
  newMarker(derivedKey?: number): JournalMarker {
    const used = this.#derivedKeys;
    const isFree =
      derivedKey !== undefined && !used.has(derivedKey) && used.size < DERIVED_KEYS_MAX;
    if (isFree) used.add(derivedKey);

    const key = isFree ? derivedKey : (this.#keyCount += 1);
    return { journalId: this.#file!.journalId, key, generation: 0 };
  }

  /** Returns whether a replay would find entries of this log. */
  hasEntriesOf(log: JournalClient): boolean {
    return this.#dirty.has(log) || this.#checkpointing.has(log);
  }

  /** Syncs the segments of all present entries, and frees them. Failures go to `onDiskFailure`. */
  async checkpoint(): Promise<void> {
    // A running checkpoint may not cover the latest frames.
    await this.#checkpoint;
    await this.#startCheckpoint();
  }

  /** Empties the journal for a clean stop. Logs sync their own segments from now on. */
  async drain(): Promise<void> {
    if (this.#state === "open") this.#state = "draining";
    await this.#creation;
    await this.checkpoint();
  }

  /** Stops all use of the journal, and leaves its file to the next start. */
  stop(): void {
    this.#state = "stopped";
    this.#file?.close();
  }

  /** Removes the file if the journal was drained. Call it when the logs are closed. */
  async close(): Promise<void> {
    const isDrained = this.#state === "draining" && this.#file !== undefined;
    this.stop();
    await this.#creation;
    await this.#runExclusive(() => {});
    if (isDrained) await this.#options.runtime.disk.unlink(this.#path);
  }

  #schedule(): void {
    if (this.#isScheduled || this.#waiting.length === 0) return;
    this.#isScheduled = true;
    this.#options.writeScheduler.beforeWrites(
      () => void this.#runExclusive(() => this.#runRound()),
    );
  }

  async #runRound(): Promise<void> {
    const logs = this.#waiting;
    this.#waiting = [];

    try {
      await this.#commit(logs);
    } catch (error) {
      const failure = this.#fail(error);
      for (const log of logs) log.fail(failure);
    }

    this.#isScheduled = false;
    this.#schedule();
  }

  async #commit(logs: readonly JournalClient[]): Promise<void> {
    const file = this.#fileFor(logs);
    if (file === undefined) return this.#syncDirectly(logs);

    const entries = this.#buildFrame(logs);
    if (entries.length === 0) return;

    if (!file.write(this.#frame.buffer, this.#frame.lengthBytes)) {
      void this.#startCheckpoint();
      return this.#syncDirectly(entries.map(({ log }) => log));
    }
    for (const { log, range } of entries) {
      this.#dirty.add(log);
      log.onAddedToFrame(range);
    }
    if (file.usedBytes >= this.#checkpointBytes()) void this.#startCheckpoint();

    const sync = file.sync();
    this.#options.onSync?.("journal", sync);
    let wasRewritten: boolean;
    try {
      wasRewritten = this.#writeSegments(file, entries);
    } finally {
      await sync;
    }

    if (wasRewritten) await file.sync();
    for (const { log } of entries) log.onFrameSynced();
  }

  /** Writes the staged bytes of the last frame. Returns whether an entry had to be cancelled. */
  #writeSegments(file: JournalFile, entries: readonly FrameEntry[]): boolean {
    const staged = entries.filter(({ range }) => range.stagedBytes > 0);
    if (staged.length > 0) this.#options.writeScheduler.write(staged.map(({ log }) => log));

    const failed = staged.filter(({ log }) => log.isCancelling);
    if (failed.length === 0) return false;

    for (const { positionInFrame } of failed) cancelEntry(this.#frame.buffer, positionInFrame);
    file.writeLast(this.#frame.buffer, this.#frame.lengthBytes);
    return true;
  }

  #checkpointBytes(): number {
    const bytes = Math.max(CHECKPOINT_BYTES_MIN, this.#dirty.size * CHECKPOINT_BYTES_PER_LOG);
    return Math.min(bytes, this.#options.bytesMax / 2);
  }

  get #hasSmallWrites(): boolean {
    return this.#smallRoundCount >= SMALL_ROUND_COUNT_MIN;
  }

  /** Returns the file if a round of these logs should use it. */
  #fileFor(logs: readonly JournalClient[]): JournalFile | undefined {
    const isShared = logs.length + this.#directSyncCount > 1;
    const isSmall = logs.every((log) => log.unsyncedBytes <= SMALL_WRITE_BYTES_MAX);
    this.#sharedRoundCount = isShared ? SHARED_ROUND_COUNT : this.#sharedRoundCount - 1;
    this.#smallRoundCount = isSmall ? this.#smallRoundCount + 1 : 0;

    const isCheaper = this.#sharedRoundCount > 0 || this.#hasSmallWrites;
    if (this.#state !== "open" || !isCheaper) return undefined;

    const isDue = this.#options.runtime.clock.monotonicMs() >= this.#createAfterMs;
    if (isDue) this.#creation = this.#create();
    return this.#file;
  }

  #buildFrame(logs: readonly JournalClient[]): FrameEntry[] {
    const entries: FrameEntry[] = [];
    this.#frame.begin();

    for (const log of logs) {
      const range = log.unsyncedRange();
      const positionInFrame = this.#frame.lengthBytes;
      if (range === undefined) {
        log.ensureMarker();
        this.#syncDirectly([log]);
      } else if (this.#frame.add(range)) entries.push({ log, range, positionInFrame });
      else if (entries.length > 0) this.#waiting.push(log);
      else this.#syncDirectly([log]);
    }

    return entries;
  }

  #syncDirectly(logs: readonly JournalClient[]): void {
    this.#directSyncCount += logs.length;
    for (const log of logs) log.syncWithoutJournal(this.#onDirectSyncEnd);
  }

  readonly #onDirectSyncEnd = (): void => {
    this.#directSyncCount -= 1;
  };

  async #create(): Promise<void> {
    const { runtime, bytesMax, reserve } = this.#options;
    const { clock, disk, random } = runtime;
    const journalId = Buffer.from(random.bytes(new Uint8Array(6))).readUIntBE(0, 6) + 1;

    this.#createAfterMs = Infinity;
    try {
      this.#file = await JournalFile.create(disk, {
        path: this.#path,
        journalId,
        bytesMax,
        reserve,
      });
      if (this.#file === undefined) this.#createAfterMs = clock.monotonicMs() + CREATE_RETRY_MS;
      if (this.#state === "stopped") this.#file?.close();
    } catch (error) {
      this.#fail(error);
    }
  }

  #startCheckpoint(): Promise<void> {
    this.#checkpoint ??= this.#runCheckpoint()
      .catch((error: unknown) => void this.#fail(error))
      .finally(() => (this.#checkpoint = undefined));
    return this.#checkpoint;
  }

  async #runCheckpoint(): Promise<void> {
    const file = this.#file;
    if (file === undefined || this.#state === "stopped") return;

    // Between two rounds, every entry in the file is committed.
    const end = await this.#runExclusive((): JournalPosition => {
      this.#checkpointing = this.#dirty;
      this.#dirty = new Set();
      return file.end;
    });
    if (this.#checkpointing.size === 0) return;

    await forEachConcurrently(this.#checkpointing, CHECKPOINT_CONCURRENCY, (log) =>
      log.checkpoint(),
    );

    // This fails if the journal was stopped meanwhile, because its file is closed then.
    await this.#runExclusive(() => file.free(end));
    this.#checkpointing = new Set();
  }

  /** Starts synchronously if the file is idle, so that a round precedes the segment writes. */
  async #runExclusive<Result>(work: () => Result | Promise<Result>): Promise<Result> {
    const queued = this.#lock.acquire();
    if (queued !== undefined) await queued;
    try {
      return await work();
    } catch (error) {
      throw this.#fail(error);
    } finally {
      this.#lock.release();
    }
  }

  #fail(cause: unknown): DiskError {
    const path = this.#path;
    const message = `${path}: the journal failed: ${String(cause)}.`;
    const error = isDiskError(cause)
      ? cause
      : new DiskError(message, { code: "OTHER", path, cause });

    const wasStopped = this.#state === "stopped";
    this.stop();
    if (!wasStopped) this.#options.onDiskFailure(error);
    return error;
  }
}
