import {
  batchBaseOffset,
  batchLastOffset,
  batchLengthBytes,
  batchMaxTimestamp,
} from "@naru/protocol";
import { DiskError } from "@naru/runtime";
import type { Clock, Disk, DiskFile, Random } from "@naru/runtime";

import type { BufferPool } from "./buffer-pool.ts";
import {
  DELETED_SUFFIX,
  INDEX_SUFFIX,
  LOG_SUFFIX,
  TIME_INDEX_SUFFIX,
  TRANSACTION_INDEX_SUFFIX,
  offsetFileName,
} from "./file-names.ts";
import type { FileLimits } from "./file-limits.ts";
import type { IndexFile } from "./index-file.ts";
import { OffsetIndex, RELATIVE_OFFSET_MAX } from "./offset-index.ts";
import type { LogConfig } from "./log-config.ts";
import type { OpenSegments } from "./open-segments.ts";
import type { OffsetPosition } from "./offset-index.ts";
import { renameSegmentFiles } from "./rename-segment-files.ts";
import { endOfBatches, findBatch, scanBatches, walkHeaders } from "./segment-scan.ts";
import type { FoundBatch } from "./segment-scan.ts";
import { TimeIndex } from "./time-index.ts";
import type { TimestampOffset } from "./time-index.ts";
import { TransactionIndex } from "./transaction-index.ts";
import type { SyncObserver } from "./sync-observer.ts";

/** The part of a log that its segments use. */
export interface SegmentContext {
  readonly disk: Disk;
  readonly clock: Clock;
  readonly random: Random;
  readonly directory: string;
  readonly pool: BufferPool;
  readonly fileLimits: FileLimits;
  /** Returns the current configuration, which can change while the log is open. */
  readonly config: () => LogConfig;
  readonly warn: (message: string) => void;
  readonly onSync?: SyncObserver | undefined;
}

/** The sizes of a segment's files at load time. A missing file's size is undefined. */
export interface SegmentFiles {
  readonly logBytes: number;
  readonly indexBytes: number | undefined;
  readonly timeIndexBytes: number | undefined;
  readonly transactionIndexBytes: number | undefined;
}

/** One segment: a file of record batches, and the indexes into it. */
export class Segment {
  readonly baseOffset: number;
  readonly offsetIndex: OffsetIndex;
  readonly timeIndex: TimeIndex;
  readonly transactionIndex: TransactionIndex;
  /** The size of the log file, without staged bytes. */
  sizeBytes: number;
  /** The largest timestamp (-1 if there is none), and the last offset of the batch that has it. */
  maxTime: TimestampOffset;
  readonly createdMs: number;
  /**
   * A random value below `segment.jitter.ms`, so that segments created together roll at different
   * times.
   */
  readonly jitterMs: number;
  /** Whether the files were renamed to `.deleted` or removed. */
  isDeleted = false;
  /** Whether the offset index pointed past the end of the log file when it was loaded. */
  hadIndexPastEnd = false;
  hasLoggedCorruption = false;
  readonly #context: SegmentContext;
  #path: string;
  #file: DiskFile | undefined;
  /** The cache that may close the files. Undefined while the segment is active. */
  #cache: OpenSegments | undefined;
  #isClosed = false;
  #bytesSinceIndexEntry = 0;
  #firstTimestamp: number | undefined;

  /** `fileSuffix` is a temporary file name suffix, such as `.cleaned`. */
  constructor(context: SegmentContext, baseOffset: number, files?: SegmentFiles, fileSuffix = "") {
    const pathOf = (suffix: string): string =>
      `${context.directory}/${offsetFileName(baseOffset, suffix)}${fileSuffix}`;
    this.#context = context;
    this.#path = pathOf(LOG_SUFFIX);
    this.baseOffset = baseOffset;
    this.sizeBytes = files?.logBytes ?? 0;
    const jitterMs = Math.min(context.config().segmentJitterMs, context.config().segmentMs);
    this.jitterMs = jitterMs > 0 ? Math.floor(context.random.next() * jitterMs) : 0;
    this.createdMs = context.clock.nowMs();
    this.maxTime = { timestamp: -1, offset: baseOffset };
    this.offsetIndex = new OffsetIndex(context.disk, pathOf(INDEX_SUFFIX), baseOffset);
    this.timeIndex = new TimeIndex(context.disk, pathOf(TIME_INDEX_SUFFIX), baseOffset);
    this.transactionIndex = new TransactionIndex(
      context.disk,
      pathOf(TRANSACTION_INDEX_SUFFIX),
      files?.transactionIndexBytes ?? 0,
    );
  }

  /** Creates an empty segment. Its name is durable once the directory has been synced. */
  static create(context: SegmentContext, baseOffset: number, fileSuffix = ""): Segment {
    const segment = new Segment(context, baseOffset, undefined, fileSuffix);
    segment.#file = context.disk.open(segment.#path, { mode: "any" });
    // Discard a stale file that a crash left under the same name.
    if (segment.#file.bytes > 0) segment.#file.truncate(0);
    segment.startIndexes();
    return segment;
  }

  /**
   * Loads the indexes. Returns an error message if one is corrupt, so that both must be rebuilt.
   */
  loadIndexes(files: SegmentFiles): string | undefined {
    if (files.indexBytes === undefined) return `${this.offsetIndex.file.path} is missing`;
    if (files.timeIndexBytes === undefined) return `${this.timeIndex.file.path} is missing`;
    const offsetIndexError = this.offsetIndex.load(files.indexBytes);
    if (offsetIndexError !== undefined) return `${this.offsetIndex.file.path} ${offsetIndexError}`;
    const timeIndexError = this.timeIndex.load(files.timeIndexBytes);
    if (timeIndexError !== undefined) return `${this.timeIndex.file.path} ${timeIndexError}`;
    if (this.offsetIndex.lastEntry.position > Math.max(0, this.sizeBytes - 1)) {
      this.hadIndexPastEnd = true;
      return `${this.offsetIndex.file.path} ends with position ${this.offsetIndex.lastEntry.position}`;
    }

    const maxTime = this.timeIndex.lastEntry;
    // An empty or all-zero time index is valid only if the records have no later timestamp.
    if (maxTime.timestamp <= 0 && maxTime.timestamp < this.firstTimestamp) {
      return `${this.timeIndex.file.path} has no entry`;
    }
    this.maxTime = maxTime;
    // Loading opened the index files, so allow the cache to close them.
    this.#moveToReadCache();
    return undefined;
  }

  /** Starts empty in-memory indexes, which `indexBatch` then fills. */
  startIndexes(): void {
    this.#moveToCache(undefined);
    this.offsetIndex.startEmpty();
    this.timeIndex.startEmpty();
    this.maxTime = { timestamp: -1, offset: this.baseOffset };
    this.#bytesSinceIndexEntry = 0;
    this.#firstTimestamp = undefined;
  }

  /** Rebuilds the offset and time indexes from the batches in the file. */
  async rebuildIndexes(): Promise<void> {
    this.startIndexes();
    const range = { from: 0, to: this.sizeBytes, pool: this.#context.pool };
    await scanBatches(this, range, (bytes, position, filePosition) => {
      this.indexBatch(bytes, position, filePosition);
      return false;
    });
  }

  get file(): DiskFile {
    this.#checkOpen();
    this.#cache?.markUsed(this);
    this.#file ??= this.#context.disk.open(this.#path, { mode: "existing" });
    return this.#file;
  }

  /** The log file, unless it is closed or the segment is deleted. */
  get fileIfOpen(): DiskFile | undefined {
    return this.isDeleted ? undefined : this.#file;
  }

  /** False while the file is not open, because only a synchronous write reports a failed open. */
  get canAppendInBackground(): boolean {
    return this.#file !== undefined;
  }

  get path(): string {
    return this.#path;
  }

  /**
   * The timestamp for retention: the largest record timestamp, or else the file's modification
   * time.
   */
  get largestTimestampMs(): number {
    return this.maxTime.timestamp >= 0 ? this.maxTime.timestamp : this.modifiedMs;
  }

  get modifiedMs(): number {
    return this.#context.disk.stat(this.#path)?.modifiedMs ?? this.createdMs;
  }

  /**
   * The first batch's largest timestamp, from which `segment.ms` is measured. -1 if there is none.
   */
  get firstTimestamp(): number {
    if (this.#firstTimestamp === undefined && this.sizeBytes > 0) {
      walkHeaders(this.file, { from: 0, to: this.sizeBytes }, (bytes, position) => {
        this.#firstTimestamp = batchMaxTimestamp(bytes, position);
        return true;
      });
    }
    return this.#firstTimestamp ?? -1;
  }

  /**
   * Returns whether `offset` fits the indexes as a signed 32-bit offset relative to the base
   * offset.
   */
  fitsRelativeOffset(offset: number): boolean {
    return offset - this.baseOffset <= RELATIVE_OFFSET_MAX;
  }

  /**
   * Appends complete batches and indexes them. On failure, the file is restored to its old size.
   */
  write(views: readonly Uint8Array[]): void {
    const before = this.sizeBytes;
    try {
      this.file.append(views);
    } catch (error) {
      this.file.truncate(before);
      throw error;
    }
    this.indexWritten(views);
  }

  /** Updates the indexes and the size for complete batches that were appended to the file. */
  indexWritten(views: readonly Uint8Array[]): void {
    for (const view of views) {
      for (let position = 0; position < view.length;) {
        this.indexBatch(view, position, this.sizeBytes);
        const bytes = batchLengthBytes(view, position);
        this.sizeBytes += bytes;
        position += bytes;
      }
    }
  }

  /** Indexes one batch. As in Kafka, an entry is added after every `index.interval.bytes` bytes. */
  indexBatch(bytes: Uint8Array, position: number, filePosition: number): void {
    const timestamp = batchMaxTimestamp(bytes, position);
    const lastOffset = batchLastOffset(bytes, position);
    this.#firstTimestamp ??= timestamp;
    if (timestamp > this.maxTime.timestamp) this.maxTime = { timestamp, offset: lastOffset };
    if (this.#bytesSinceIndexEntry > this.#context.config().indexIntervalBytes) {
      this.offsetIndex.append(lastOffset, filePosition);
      this.timeIndex.append(this.maxTime.timestamp, this.maxTime.offset);
      this.#bytesSinceIndexEntry = 0;
    }
    this.#bytesSinceIndexEntry += batchLengthBytes(bytes, position);
  }

  /**
   * Reads the end offset of a cleanly closed segment. `isIntact` is false if the file does not end
   * with a complete batch, in which case the loader must verify it.
   */
  readEndOffset(): { endOffset: number; isIntact: boolean } {
    let endOffset = this.baseOffset;
    let end = 0;
    // If the file ends inside the last indexed batch, scan again from the start of the file.
    for (const from of [this.offsetIndex.lastEntry.position, 0]) {
      walkHeaders(this.file, { from, to: this.sizeBytes }, (bytes, at, filePosition) => {
        endOffset = batchLastOffset(bytes, at) + 1;
        end = filePosition + batchLengthBytes(bytes, at);
        return false;
      });
      if (end > 0) break;
    }
    return { endOffset, isIntact: end === this.sizeBytes };
  }

  /** Returns the batch that contains `offset`, or else the next batch in this segment, if any. */
  locate(offset: number): FoundBatch | undefined {
    this.#checkOpen();
    let entry = this.offsetIndex.lookup(offset);
    if (!this.#isValidIndexEntry(entry)) {
      // If the log file is damaged, only the existing index leads to the batches after the damage.
      const all = { from: 0, to: this.sizeBytes };
      if (endOfBatches(this.file, all) < all.to) return findBatch(this.file, all, offset);

      this.#context.warn(
        `${this.offsetIndex.file.path}: entry for offset ${entry.offset} points at byte ` +
          `${entry.position}, which is not the start of that batch. The index will be rebuilt.`,
      );
      this.#rebuildNow();
      entry = this.offsetIndex.lookup(offset);
    }
    return findBatch(this.file, { from: entry.position, to: this.sizeBytes }, offset);
  }

  /**
   * Returns the position at which to start searching for `timestamp`. All earlier records are
   * older.
   */
  searchStart(timestamp: number): number {
    this.#checkOpen();
    const entry = this.timeIndex.lookup(timestamp);
    if (entry.timestamp === -1) return 0;
    const batch = this.locate(entry.offset);
    if (batch === undefined) return 0;
    let isValid = false;
    const range = { from: batch.position, to: this.sizeBytes };
    walkHeaders(this.file, range, (bytes, position) => {
      isValid = batchMaxTimestamp(bytes, position) === entry.timestamp;
      return true;
    });
    if (isValid) return batch.position;
    this.#context.warn(
      `${this.timeIndex.file.path}: entry for timestamp ${entry.timestamp} points at offset ` +
        `${entry.offset}, whose batch has a different timestamp. The index will be rebuilt.`,
    );
    this.#rebuildNow();
    return 0;
  }

  /** Removes the batch that contains `offset` and all later ones. Returns the new end offset. */
  async truncateTo(offset: number): Promise<number> {
    const batch = this.locate(offset);
    const end = Math.min(offset, batch?.baseOffset ?? offset);
    if (batch !== undefined) this.file.truncate(batch.position);
    this.sizeBytes = batch?.position ?? this.sizeBytes;
    this.offsetIndex.truncateTo(end);
    this.timeIndex.truncateTo(end);
    this.transactionIndex.truncateTo(end);
    this.reopen();

    this.maxTime = this.timeIndex.lastEntry;
    const from = this.offsetIndex.lookup(this.maxTime.offset).position;
    const range = { from, to: this.sizeBytes, pool: this.#context.pool };
    await scanBatches(this, range, (bytes, position) => {
      const timestamp = batchMaxTimestamp(bytes, position);
      if (timestamp > this.maxTime.timestamp) {
        this.maxTime = { timestamp, offset: batchLastOffset(bytes, position) };
      }
      return false;
    });
    if (this.sizeBytes === 0) this.#firstTimestamp = undefined;
    return end;
  }

  /** Reopens the segment for appends. */
  reopen(): void {
    this.#moveToCache(undefined);
    this.offsetIndex.file.reopen();
    this.timeIndex.file.reopen();
    this.#bytesSinceIndexEntry = 0;
  }

  /** Writes the indexes to their files. The segment accepts no more appends. */
  seal(): void {
    if (!this.timeIndex.file.isSealed) {
      this.timeIndex.append(this.maxTime.timestamp, this.maxTime.offset);
    }
    this.offsetIndex.file.seal();
    this.timeIndex.file.seal();
  }

  /** Called when the next segment has become the active one. */
  onRolled(): void {
    this.#moveToCache(this.#context.fileLimits.rolledSegments);
  }

  /** Empties the active segment's index files, so that a restart would rebuild them. */
  discardIndexFiles(): void {
    this.offsetIndex.file.discard();
    this.timeIndex.file.discard();
  }

  /**
   * Syncs the log file and, with `indexes`, the index files. Ignores errors if the segment is
   * deleted in the meantime, because its files may be closed and need not be durable.
   */
  async sync(options: { indexes: boolean }): Promise<void> {
    if (this.isDeleted) return;
    try {
      const sync = this.file.sync();
      this.#context.onSync?.("segment", sync);
      await sync;
      if (options.indexes) await this.syncIndexes();
    } catch (error) {
      if (!this.isDeleted) throw error;
    }
  }

  async syncIndexes(): Promise<void> {
    for (const index of this.#indexFiles) {
      if (this.isDeleted) return;
      this.#checkOpen();
      await index.sync();
    }
    this.#moveToReadCache();
  }

  /** Closes the segment permanently. Reads in progress fail instead of reopening its files. */
  close(): void {
    this.#isClosed = true;
    this.closeFiles();
  }

  /** Closes the files. The next read reopens them. */
  closeFiles(): void {
    this.#cache?.remove(this);
    this.#file?.close();
    this.#file = undefined;
    for (const index of this.#indexFiles) index.close();
  }

  /**
   * Renames the files to `.deleted`, so that a restart does not load them. Returns the new paths.
   */
  async markDeleted(syncDirectory: () => Promise<void>): Promise<string[]> {
    const paths = await this.markLogDeleted();
    // Sync in between, so that a crash cannot keep the log but lose its transaction index
    // undetected.
    if (!this.transactionIndex.isEmpty) await syncDirectory();
    return [...paths, ...(await this.renameIndexes(DELETED_SUFFIX))];
  }

  /** The first step of `markDeleted`. Index files without a log file are ignored at startup. */
  markLogDeleted(): Promise<string[]> {
    this.isDeleted = true;
    this.#moveToCache(undefined);
    return this.renameLog(DELETED_SUFFIX);
  }

  /**
   * Sets the log file's temporary suffix, or removes it if `fileSuffix` is empty. Returns the new
   * path in an array, which is empty if nothing was renamed. Current readers keep the open file.
   */
  renameLog(fileSuffix: string): Promise<string[]> {
    return renameSegmentFiles(this.#context.disk, [this], fileSuffix);
  }

  /** Sets the temporary suffix of the index files that exist, and returns their new paths. */
  renameIndexes(fileSuffix: string): Promise<string[]> {
    return renameSegmentFiles(this.#context.disk, this.#indexFiles, fileSuffix);
  }

  renamed(path: string): void {
    this.#path = path;
    this.#file?.renamed(path);
  }

  get #indexFiles(): (IndexFile | TransactionIndex)[] {
    return [this.transactionIndex, this.offsetIndex.file, this.timeIndex.file];
  }

  /** A file that is reopened after `close` would stay open, and block its directory on Windows. */
  #checkOpen(): void {
    if (!this.#isClosed) return;
    const message = `${this.#path}: the segment was used after it had been closed.`;
    throw new DiskError(message, { code: "CLOSED", path: this.#path });
  }

  #moveToCache(cache: OpenSegments | undefined): void {
    this.#cache?.remove(this);
    this.#cache = cache;
    cache?.markUsed(this);
  }

  #moveToReadCache(): void {
    // In the meantime, a truncation may have made it active again, or retention may have deleted
    // it.
    if (this.isDeleted || !this.offsetIndex.file.isSealed) return;
    this.#moveToCache(this.#context.fileLimits.readSegments);
  }

  #isValidIndexEntry(entry: OffsetPosition): boolean {
    if (entry.position === 0) return true;
    if (entry.position >= this.sizeBytes) return false;
    let isValid = false;
    walkHeaders(this.file, { from: entry.position, to: this.sizeBytes }, (bytes, position) => {
      // Kafka before 4.1 indexed the last offset of a whole append, which could span several
      // batches.
      const baseOffset = batchBaseOffset(bytes, position);
      isValid = baseOffset >= this.baseOffset && baseOffset <= entry.offset;
      return true;
    });
    return isValid;
  }

  /** Rebuilds both indexes synchronously, because corruption is rare and a reader is waiting. */
  #rebuildNow(): void {
    const wasSealed = this.offsetIndex.file.isSealed;
    const cache = this.#cache;
    this.startIndexes();
    const range = { from: 0, to: this.sizeBytes };
    walkHeaders(this.file, range, (bytes, position, filePosition) => {
      this.indexBatch(bytes, position, filePosition);
      return false;
    });
    if (wasSealed) this.seal();
    this.#moveToCache(cache);
  }
}
