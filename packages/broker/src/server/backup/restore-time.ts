/**
 * `naru-restored` has one line, the time of the last restore in milliseconds since 1970.
 * Restored records do not age in the archive, so their committed offsets must not expire there.
 */
import { TextDecoder, type Disk, type Runtime } from "@naru/runtime";
import { readIfExists, replaceFile } from "../../log/checkpoint-file.ts";

const FILE_NAME = "naru-restored";
const FILE_BYTES_MAX = 4_096;

export function recordRestoreTime({ disk, clock }: Runtime, path: string): Promise<void> {
  return replaceFile(disk, `${path}/${FILE_NAME}`, Buffer.from(`${Math.floor(clock.nowMs())}\n`));
}

/** Returns 0 if the directory was never restored. */
export function readRestoreTime(disk: Disk, path: string): number {
  const bytes = readIfExists(disk, `${path}/${FILE_NAME}`, FILE_BYTES_MAX);
  return Number(new TextDecoder().decode(bytes)) || 0;
}
