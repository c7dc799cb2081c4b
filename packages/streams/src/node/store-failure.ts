import * as fs from "node:fs";
import { basename, dirname } from "node:path";
import { messageOf } from "@naru/runtime";
import { StreamsError } from "../streams-error.ts";

/** The files of a store on disk. */
export interface StoreFiles {
  readonly path: string;
  /** Appended to `path`, these give the names of all files. */
  readonly suffixes: readonly string[];
  /** Whether a topic has the store's rows. Otherwise the files are the only copy. */
  readonly isRestorable: boolean;
}

/** Returns the error for a failure that leaves the files intact, such as a full disk. */
export function storeFailedError(path: string, cause: unknown): StreamsError {
  const advice = /too many open files/i.test(messageOf(cause))
    ? "Raise the limit on open files (ulimit -n), or run more processes."
    : "Free disk space, then restart. Stores with a changelog can also be restored in another stateDir.";
  return new StreamsError("STORE_FAILED", `${path}: ${messageOf(cause)}. ${advice}`, { cause });
}

/** Deletes a damaged store, or moves it aside if it is the only copy. Returns the error. */
export function discardDamagedStore(files: StoreFiles, cause: unknown): StreamsError {
  const outcome = files.isRestorable
    ? "The file will be deleted and restored from its changelog."
    : `The store has no changelog, so it restarts empty. It was moved to ${moveAside(files)}.`;

  // On Windows, a virus scanner may hold a file briefly. Retries require `recursive`.
  for (const suffix of files.suffixes)
    fs.rmSync(files.path + suffix, { force: true, recursive: true, maxRetries: 5 });

  const message = `${files.path}: ${messageOf(cause)}. ${outcome}`;
  return new StreamsError("STORE_DAMAGED", message, { cause });
}

/** Moves a store out of its task's directory, which is deleted after the task has moved. */
function moveAside({ path, suffixes }: StoreFiles): string {
  const prefix = `${dirname(path)}-${basename(path)}.damaged-`;
  let number = 1;
  while (fs.existsSync(prefix + number)) number += 1;

  const target = prefix + number;
  for (const suffix of suffixes)
    if (fs.existsSync(path + suffix)) fs.renameSync(path + suffix, target + suffix);
  return target;
}
