import * as fs from "node:fs";
import { dirname } from "node:path";
import type { SpillFile } from "../state/storage.ts";

/** Four stores restore at a time, and each needs space for its runs and for their merged rows. */
const FREE_SPACE_SHARE = 0.1;

/**
 * Creates a temporary file and unlinks it, so that even a killed process frees its space. `guard`
 * runs each I/O operation and translates its errors.
 */
export function openSpillFile(
  path: string,
  guard: <Result>(work: () => Result) => Result,
): SpillFile {
  const { bavail, bsize } = guard(() => fs.statfsSync(dirname(path)));
  const descriptor = guard(() => fs.openSync(path, "w+"));
  guard(() => fs.unlinkSync(path));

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
    close: () => fs.close(descriptor, () => {}),
  };
}
