import { isDiskError } from "@naru/runtime";
import type { Disk, Runtime, Timer } from "@naru/runtime";

import { deletedFolderName, parentOf } from "./file-names.ts";
import type { LogCore } from "./log-core.ts";

const RANDOM_ID_BYTES = 16;

/** Durably renames the directory of a log to `*-delete`, and returns the new path. */
export async function markFolderDeleted(
  { disk, random }: Runtime,
  folder: string,
  { topic, partition }: { readonly topic: string; readonly partition: number },
): Promise<string> {
  const uniqueId = Buffer.from(random.bytes(new Uint8Array(RANDOM_ID_BYTES))).toString("hex");
  const parent = parentOf(folder);
  const renamed = `${parent}/${deletedFolderName(topic, partition, uniqueId)}`;
  disk.rename(folder, renamed);
  await disk.syncFolder(parent);
  return renamed;
}

/** Removes files, and ignores missing ones. */
export async function removeFiles(disk: Disk, paths: readonly string[]): Promise<void> {
  for (const path of paths) {
    try {
      await disk.unlink(path);
    } catch (error) {
      if (!isDiskError(error) || error.code !== "ENOENT") throw error;
    }
  }
}

/**
 * Runs `removal` once `file.delete.delay.ms` have passed; a log that is closed before leaves it to
 * the next start.
 */
export function removeLater(core: LogCore, removal: () => Promise<void>): void {
  const { clock } = core.parts.runtime;
  const timer: Timer = clock.schedule(core.config.fileDeleteDelayMs, () => {
    core.removals.delete(timer);
    removal().catch((error: unknown) => core.failed(error));
  });
  core.removals.add(timer);
}
