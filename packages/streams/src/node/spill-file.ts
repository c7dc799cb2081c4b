import * as fs from "node:fs";
import { dirname } from "node:path";
import type { SpillFile } from "../state/storage.ts";

/** Four stores restore at a time, and each needs space for its runs and for their merged rows. */
const FREE_SPACE_SHARE = 0.1;
const REMOVAL_RETRIES_MAX = 10;

/** Makes names unique, because on Windows a name can stay in use until its file is closed. */
let fileCount = 0;

/**
 * Creates a temporary file and unlinks it, so that even a killed process frees its space. `guard`
 * runs each I/O operation and translates its errors.
 */
export function openSpillFile(
  prefix: string,
  guard: <Result>(work: () => Result) => Result,
): SpillFile {
  fileCount += 1;
  const path = `${prefix}-${fileCount}`;
  const { bavail, bsize } = guard(() => fs.statfsSync(dirname(path)));
  const descriptor = guard(() => fs.openSync(path, "w+"));
  const isUnlinked = tryUnlink(path);

  return {
    capacityBytes: bavail * bsize * FREE_SPACE_SHARE,
    append: (bytes) => guard(() => fs.writeFileSync(descriptor, bytes)),
    read: ({ position, sizeBytes }) =>
      guard(() => {
        const buffer = Buffer.allocUnsafe(sizeBytes);
        if (fs.readSync(descriptor, buffer, { position }) === sizeBytes) return buffer;
        throw new Error(`${path} is truncated`);
      }),
    // Freeing the blocks of a large file would block the event loop.
    close: () =>
      fs.close(descriptor, () => {
        // A file that is still in use is removed with its task's directory.
        if (!isUnlinked)
          fs.rm(path, { recursive: true, maxRetries: REMOVAL_RETRIES_MAX }, () => {});
      }),
  };
}

/** Some volumes cannot unlink an open file, and neither can Windows while a scanner reads it. */
function tryUnlink(path: string): boolean {
  try {
    fs.unlinkSync(path);
    return true;
  } catch {
    return false;
  }
}
