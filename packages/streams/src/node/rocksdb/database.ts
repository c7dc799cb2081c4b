/** Opens, reads and closes the library's databases. */
import type { RocksDatabase, RocksDatabaseOptions, Transaction } from "@harperfast/rocksdb-js";
import { messageOf } from "@naru/runtime";
import type { Library } from "./library.ts";
import { checkManifestSize, recordManifestSize } from "./manifest-size.ts";
import { encoders, type StoredRange, type StoredRow } from "./row-format.ts";

const OPTIONS = {
  ...encoders,
  // Table files have up to 64 MiB, so a store of 16 GiB needs none to be reopened.
  maxOpenFiles: 256,
  // All stores share one thread for flushes and one for compactions.
  parallelismThreads: 1,
  // The lowest value that the library accepts. Without conflicts, no history is needed.
  maxWriteBufferSizeToMaintain: 1,
  // Only warnings and errors.
  infoLogLevel: 2,
  maxLogFileSize: 1024 * 1024,
};

/** Most errors of the library have no code. */
const DAMAGE_TEXTS = [
  /\bCorruption: /,
  /No such file or directory|The system cannot find the (?:file|path)/,
  /Failed to load persisted column family options .*: Invalid argument: /,
];

/**
 * The databases whose last flush failed, by path. They stay open, because the library cannot
 * reopen a database whose `close` has failed.
 */
const unflushed = new Map<string, RocksDatabase>();

/** Opens or creates a database. */
export function openDatabase(
  library: Library,
  path: string,
  options: Pick<RocksDatabaseOptions, "disableWAL" | "writeBufferSize">,
): RocksDatabase {
  const previous = unflushed.get(path);
  previous?.resume();
  previous?.flushSync({ allowWriteStall: true });
  previous?.close();
  unflushed.delete(path);

  checkManifestSize(path);
  return library.RocksDatabase.open(path, { ...OPTIONS, ...options } as RocksDatabaseOptions);
}

/** Iterates over the rows of a range, in the order of their stored keys. */
export function* readRange(
  reader: RocksDatabase | Transaction,
  range: StoredRange,
): Generator<StoredRow, void> {
  const iterator = reader.getRange({ ...range, fillCache: true })[Symbol.iterator]();
  try {
    for (let next = iterator.next(); next.done !== true; next = iterator.next())
      yield next.value as StoredRow;
  } finally {
    // An exhausted iterator would retain write buffers and files until it is garbage collected.
    iterator.return?.();
  }
}

/** Flushes and closes a database. If that fails, its changelog or its log has the commits. */
export function closeDatabase(database: RocksDatabase): void {
  try {
    database.flushSync({ allowWriteStall: true });
    database.close();
    recordManifestSize(database.path);
  } catch {
    if (database.isOpen()) unflushed.set(database.path, database);
  }
}

/** Deletes the database at a path if it could not be closed, so that the path can be reused. */
export function destroyUnflushed(path: string): void {
  const database = unflushed.get(path);
  unflushed.delete(path);
  database?.destroy();
}

/** Returns whether an error reports corrupt or missing files. */
export function isDamage(error: unknown): boolean {
  return DAMAGE_TEXTS.some((text) => text.test(messageOf(error)));
}
