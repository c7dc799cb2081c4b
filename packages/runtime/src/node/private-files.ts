import * as fs from "node:fs";
import * as path from "node:path";

/** The mode of a new data file. The umask decides about the group, which containers rely on. */
export const PRIVATE_FILE_MODE = 0o660;
const PRIVATE_DIRECTORY_MODE = 0o770;
const OTHERS_BITS = 0o007;
/** Marks a directory that all users share, such as /tmp. */
const STICKY_BIT = 0o1000;

/** Creates a directory that other users cannot enter. Missing parents get the default mode. */
export function makePrivateDirectory(directory: string): void {
  const options = { recursive: true, mode: PRIVATE_DIRECTORY_MODE };
  const parent = path.dirname(directory);
  try {
    if (!fs.existsSync(parent)) fs.mkdirSync(parent, { recursive: true });
    fs.mkdirSync(directory, options);
  } catch (error) {
    // A recursive mkdir reports ENOENT on a read-only volume. A plain one gives the real error.
    if ((error as NodeJS.ErrnoException).code !== "ENOENT") throw error;
    fs.mkdirSync(directory, PRIVATE_DIRECTORY_MODE);
  }
}

/**
 * Removes the permissions of other users from a file or directory. Returns false if it is missing,
 * shared by all users or owned by another user, or if its volume has no modes.
 */
export function closeToOthers(entry: string): boolean {
  try {
    const { mode } = fs.statSync(entry);
    if ((mode & OTHERS_BITS) === 0) return true;
    if ((mode & STICKY_BIT) !== 0) return false;

    fs.chmodSync(entry, mode & ~OTHERS_BITS);
    return true;
  } catch {
    return false;
  }
}
