/**
 * POSIX record locks, which Node offers only through SQLite. An exclusive transaction locks a range
 * of the file, and Java's lock of the whole file conflicts with it. The transaction is never
 * committed and its journal is in memory, so the file stays empty.
 *
 * Not protected: the kernel releases the lock when this process closes any descriptor of the file.
 */
import * as fs from "node:fs";
import * as path from "node:path";
import type { DatabaseSync } from "node:sqlite";

import type { DiskLock } from "../disk.ts";
import { messageOf } from "../is-error.ts";

/** SQLite's own text for this result code. Deno's errors do not have the code. */
const SQLITE_BUSY = "database is locked";
/** SQLite locks in steps, so without a wait, two processes that start together could both fail. */
const BUSY_TIMEOUT_MS = 50;

/** The garbage collector would close an unreferenced database, and release its lock. */
const databases = new Set<DatabaseSync>();

/** Locks an empty file. Returns "unsupported" if the volume or the runtime has no record locks. */
export function lockRecord(file: string): DiskLock | "held" | "unsupported" {
  const outcome = beginTransaction(file);
  if (typeof outcome !== "string") return outcome;
  return outcome === "busy" && !isEveryFileBusy(file) ? "held" : "unsupported";
}

/** SQLite reports ENOLCK as "busy" too, even for a new file that no other process has opened. */
function isEveryFileBusy(file: string): boolean {
  const probe = `${file}.${process.getBuiltinModule("node:crypto").randomUUID()}.tmp`;
  const outcome = beginTransaction(probe);
  if (typeof outcome !== "string") outcome.release();

  fs.rmSync(probe, { force: true });
  return outcome === "busy";
}

function beginTransaction(file: string): DiskLock | "busy" | "failed" {
  let database: DatabaseSync | undefined;
  try {
    database = new (process.getBuiltinModule("node:sqlite").DatabaseSync)(path.resolve(file));
    database.exec(
      `PRAGMA busy_timeout = ${BUSY_TIMEOUT_MS}; PRAGMA journal_mode = MEMORY; BEGIN EXCLUSIVE`,
    );
  } catch (error) {
    database?.close();
    return messageOf(error) === SQLITE_BUSY ? "busy" : "failed";
  }

  databases.add(database);
  return { release: () => void (databases.delete(database) && database.close()) };
}
