import { isDiskError } from "@naru/runtime";
import type { Disk, Runtime, Timer } from "@naru/runtime";

import { deferIfInUse } from "./defer-if-in-use.ts";
import { deletedDirectoryName, parentOf } from "./file-names.ts";
import type { LogCore } from "./log-core.ts";
import { removeLogDirectory, tryRenameDirectory } from "./move-log-directory.ts";
import type { Segment } from "./segment.ts";

const RANDOM_ID_BYTES = 16;

/**
 * Renames the directory of a log to `*-delete`, and returns the new path. If it cannot be renamed,
 * its files are removed now, and the new directory is empty. This does not sync the parent.
 */
export async function markDirectoryDeleted(
  { disk, random }: Runtime,
  directory: string,
  { topic, partition }: { readonly topic: string; readonly partition: number },
): Promise<string> {
  const uniqueId = Buffer.from(random.bytes(new Uint8Array(RANDOM_ID_BYTES))).toString("hex");
  const parent = parentOf(directory);
  const renamed = `${parent}/${deletedDirectoryName(topic, partition, uniqueId)}`;
  if (await tryRenameDirectory(disk, directory, renamed)) return renamed;

  await removeLogDirectory(disk, directory);
  disk.makeFolder(renamed);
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
 * Removes the files of deleted segments after `file.delete.delay.ms`. Until then, a read in
 * progress can reopen them. If the log is closed first, the next start removes them.
 */
export function removeLater(
  core: LogCore,
  segments: readonly Segment[],
  paths: readonly string[],
): void {
  const { clock, disk } = core.parts.runtime;
  for (const segment of segments) segment.closeFiles();
  const timer: Timer = clock.schedule(core.config.fileDeleteDelayMs, () => {
    core.removals.delete(timer);
    for (const segment of segments) segment.close();
    core.runInBackground(() => deferIfInUse(core.parts.logger, removeFiles(disk, paths)));
  });
  core.removals.set(timer, segments);
}

/** Like `removeLater` with a delay of 0, but resolves when the files are gone. */
export async function removeNow(
  { parts }: LogCore,
  segments: readonly Segment[],
  paths: readonly string[],
): Promise<void> {
  for (const segment of segments) segment.close();
  await deferIfInUse(parts.logger, removeFiles(parts.runtime.disk, paths));
}
