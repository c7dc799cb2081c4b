import type { Disk } from "@naru/runtime";
import { closeToOthers } from "@naru/runtime/node";
import { parsePartitionDirectory } from "./partition-directories.ts";

/** The journal, the first users' credentials, and saved records. */
const FILES_WITH_RECORDS =
  /^naru-|^bootstrap\.checkpoint$|\.((un)?committed|damaged|detached)\.log$/;

/**
 * Removes the access of other users from a data directory, which protects all its files. If that is
 * not possible, as on a volume that belongs to root, removes it from the entries that hold records.
 */
export function closeDataDirectory(disk: Disk, path: string): void {
  if (disk.outlivesProcess !== true || closeToOthers(path)) return;

  for (const { name, kind } of disk.list(path)) {
    const hasRecords =
      kind === "file" ? FILES_WITH_RECORDS.test(name) : parsePartitionDirectory(name) !== undefined;
    if (hasRecords) closeToOthers(`${path}/${name}`);
  }
}
