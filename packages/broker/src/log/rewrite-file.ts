import type { DiskFile } from "@naru/runtime";

const CHUNK_BYTES = 1_048_576;

/**
 * Rewrites a file's bytes from `position` on, and its length, so that the next sync covers them.
 *
 * After a failed writeback, Linux marks the pages as clean and keeps them readable. A later sync
 * succeeds without writing them, even in another process, and they are lost at the next reboot.
 */
export async function rewriteFile(file: DiskFile, position = 0): Promise<void> {
  const chunk = Buffer.allocUnsafe(Math.min(CHUNK_BYTES, file.bytes - position));
  for (let at = position; at < file.bytes; at += chunk.length) {
    file.writeAt(chunk.subarray(0, await file.readCold(chunk, at)), at);
  }
  file.truncate(file.bytes);
}
