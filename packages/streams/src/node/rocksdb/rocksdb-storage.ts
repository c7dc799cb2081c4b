/**
 * Stores rows in one RocksDB database. The checkpoint is written in the same transaction as the
 * rows, and a transaction reaches the files entirely or not at all.
 *
 * Like Kafka Streams, a store with a changelog has no write-ahead log. A crash loses the commits
 * since the last flush, and the changelog restores them. Any other store logs each commit.
 *
 * While compaction lags, RocksDB stalls writes by sleeping in the calling thread. A commit is then
 * deferred, and `afterCommit` completes it when the stall has ended.
 */
import type { RocksDatabase, Transaction } from "@harperfast/rocksdb-js";
import { messageOf, type Timer } from "@naru/runtime";
import { successor, type Bytes } from "../../bytes/bytes.ts";
import type { KeyRange } from "../../state/sorted-map.ts";
import { isRow } from "../../state/storage.ts";
import type { Checkpoint, OpenSettings, Row, Storage, Write } from "../../state/storage.ts";
import { firstRows } from "../../state/write-layer.ts";
import type { StreamsError } from "../../streams-error.ts";
import { discardDamagedStore, storeFailedError } from "../store-failure.ts";
import { readLastCommit, writeCommit } from "./commit-rows.ts";
import { closeDatabase, destroyUnflushed, isDamage, openDatabase, readRange } from "./database.ts";
import type { Library } from "./library.ts";
import { rowOf, rowsOf, storedKeyOf, storedRangeOf, storedValueOf } from "./row-format.ts";
import type { StoredValue } from "./row-format.ts";
import type { WriteBuffers } from "./write-buffers.ts";

/** Limits the restore after a crash, which must not reach back to compacted tombstones. */
const FLUSH_INTERVAL_MS = 60_000;
/** A flush syncs the commits to disk. SQLite's write-ahead log is synced at the same size. */
const LOGGED_BUFFER_BYTES = 4 * 1024 * 1024;
/** The library has no event for the end of a write stall. */
const STALL_POLL_MS = 20;

interface RocksDbSettings extends OpenSettings {
  readonly library: Library;
  readonly writeBuffers: WriteBuffers;
}

export class RocksDbStorage implements Storage {
  checkpoint: Checkpoint | undefined;
  readonly #path: string;
  readonly #settings: RocksDbSettings;
  /** undefined when closed. */
  #database: RocksDatabase | undefined;
  #commitNumber = 0;
  /** The writes since the last commit. */
  #transaction: Transaction | undefined;
  /** The checkpoint of a commit that waits for the end of a write stall. */
  #deferred: Checkpoint | undefined;
  /** Set while the write buffer has commits. */
  #flushTimer: Timer | undefined;
  /** The first failure. Nothing is read or written after it. */
  #error: StreamsError | undefined;

  constructor(path: string, settings: RocksDbSettings) {
    this.#path = path;
    this.#settings = settings;
    this.#runGuarded(() => this.#open());
  }

  get(key: Bytes): Row | undefined {
    const stored = this.#runGuarded(
      () => this.#reader.getSync(storedKeyOf(key)) as StoredValue | undefined,
    );
    return stored && rowOf(key, stored);
  }

  *range(range: KeyRange): Iterable<Row> {
    if (range.to !== undefined && range.to <= range.from) return;

    try {
      yield* rowsOf(readRange(this.#reader, storedRangeOf(range)), range);
    } catch (cause) {
      throw this.#fail(cause);
    }
  }

  write(write: Write): void {
    this.#runGuarded(() => {
      // The transaction is incomplete again, so a deferred commit becomes a part of the next one.
      this.#deferred = undefined;

      const key = storedKeyOf(write.key);
      if (isRow(write)) this.#writer.putSync(key, storedValueOf(write));
      // Scans step over tombstones, and most sessions are deleted before they are stored.
      else if (this.#reader.getBinaryFastSync(key) !== undefined) this.#writer.removeSync(key);
    });
  }

  /** Unlike `write`, does not look each key up again. */
  deleteRange(from: Bytes, to: Bytes, countMax: number): Bytes | undefined {
    const rows = firstRows(this.range({ from, to }), countMax);
    this.#runGuarded(() => {
      if (rows.length > 0) this.#deferred = undefined;
      for (const { key } of rows) this.#writer.removeSync(storedKeyOf(key));
    });
    return rows.length < countMax ? undefined : successor(rows.at(-1)!.key);
  }

  commit(checkpoint: Checkpoint): void {
    const isChanged = JSON.stringify(checkpoint) !== JSON.stringify(this.checkpoint);
    this.#runGuarded(() => {
      if (!isChanged && this.#transaction === undefined) return;
      this.#deferred = checkpoint;
      if (!this.#opened.isWriteStalled()) this.#commitDeferred();
    });
    this.checkpoint = checkpoint;
  }

  async afterCommit(): Promise<void> {
    while (this.#deferred !== undefined && this.#runGuarded(() => this.#isStalled))
      await this.#pause();
    this.#runGuarded(() => this.#commitDeferred());

    if (this.#flushTimer !== undefined) {
      const sizeBytes = this.#runGuarded(() =>
        this.#opened.getDBIntProperty("rocksdb.size-all-mem-tables"),
      );
      await this.#settings.writeBuffers.update(this, sizeBytes ?? 0);
    }

    // A failed compaction does not always stop writes.
    this.#runGuarded(() => this.#throwBackgroundError());
  }

  /** Writes the write buffer to a file, and frees it. The next `afterCommit` throws a failure. */
  async flush(): Promise<void> {
    const database = this.#database;
    this.#cancelFlush();
    try {
      await database?.flush({ allowWriteStall: true });
      while (database === this.#database && this.#isStalled) await this.#pause();
      if (database !== this.#database || this.#transaction !== undefined) return;

      // RocksDB frees a flushed buffer only at the second write after the flush.
      this.#commitWith(this.checkpoint!);
      this.#commitWith(this.checkpoint!);
    } catch (cause) {
      if (database === this.#database) database?.setLastError({ message: messageOf(cause) });
    }
  }

  clear(): void {
    this.#runGuarded(() => {
      if (this.checkpoint === undefined && this.#transaction === undefined) return;
      this.#detach()?.destroy();
      this.#open();
    });
  }

  close(): void {
    try {
      // A changelog restores a deferred commit, without blocking.
      if (!this.#settings.isRestorable) this.#commitDeferred();
    } catch {
      // The files keep the previous commit, as after a crash.
    }

    const database = this.#detach();
    if (database !== undefined) closeDatabase(database);
  }

  get #opened(): RocksDatabase {
    if (this.#database === undefined) throw new Error("The store is closed");
    return this.#database;
  }

  get #reader(): RocksDatabase | Transaction {
    return this.#transaction ?? this.#opened;
  }

  get #writer(): Transaction {
    const { library } = this.#settings;
    this.#transaction ??= new library.Transaction(this.#opened.store, { disableSnapshot: true });
    return this.#transaction;
  }

  /** Throws after a failed compaction, because its stall would never end. */
  get #isStalled(): boolean {
    if (this.#database?.isWriteStalled() !== true) return false;
    this.#throwBackgroundError();
    return true;
  }

  #throwBackgroundError(): void {
    const error = this.#database?.getLastError() ?? undefined;
    if (error !== undefined) throw error;
  }

  #pause(): Promise<void> {
    return new Promise((resolve) => this.#settings.clock.schedule(STALL_POLL_MS, resolve));
  }

  #open(): void {
    const { library, writeBuffers, isRestorable } = this.#settings;
    this.#database = openDatabase(library, this.#path, {
      disableWAL: isRestorable,
      writeBufferSize: isRestorable ? writeBuffers.limitBytes : LOGGED_BUFFER_BYTES,
    });

    const commit = readLastCommit(this.#database);
    this.checkpoint = commit?.checkpoint;
    this.#commitNumber = commit?.number ?? 0;
  }

  #commitDeferred(): void {
    const checkpoint = this.#deferred;
    if (checkpoint === undefined) return;

    this.#deferred = undefined;
    this.#commitWith(checkpoint);
    this.#flushTimer ??= this.#settings.clock.schedule(FLUSH_INTERVAL_MS, () => {
      void this.flush();
    });
  }

  #commitWith(checkpoint: Checkpoint): void {
    const transaction = this.#writer;
    writeCommit(transaction, { number: this.#commitNumber + 1, checkpoint });
    transaction.commitSync();
    this.#transaction = undefined;
    this.#commitNumber += 1;
  }

  /** Discards the uncommitted writes, and returns the database for the caller to close. */
  #detach(): RocksDatabase | undefined {
    const [database, transaction] = [this.#database, this.#transaction];
    this.#database = undefined;
    this.#transaction = undefined;
    this.#deferred = undefined;
    this.#cancelFlush();
    transaction?.abort();
    return database;
  }

  #cancelFlush(): void {
    this.#settings.writeBuffers.remove(this);
    this.#flushTimer?.cancel();
    this.#flushTimer = undefined;
  }

  #runGuarded<Result>(work: () => Result): Result {
    if (this.#error !== undefined) throw this.#error;
    try {
      return work();
    } catch (cause) {
      throw this.#fail(cause);
    }
  }

  #fail(cause: unknown): StreamsError {
    if (this.#error !== undefined) return this.#error;
    const path = this.#path;
    const { isRestorable } = this.#settings;
    this.#deferred = undefined;
    this.close();
    if (!isDamage(cause)) return (this.#error = storeFailedError(path, cause));

    // Windows cannot delete open files, but the only copy must move before it is destroyed.
    if (isRestorable) destroyUnflushed(path);
    this.#error = discardDamagedStore({ path, suffixes: [""], isRestorable }, cause);
    destroyUnflushed(path);
    return this.#error;
  }
}
