import { isDiskError, type Disk } from "@naru/runtime";
import { parentOf } from "./file-names.ts";
import { PARTITION_METADATA, readTopicId, writeTopicId } from "./partition-metadata.ts";

/** Returns false if a directory cannot be renamed, as in a lower layer of overlayfs. */
export async function tryRenameDirectory(disk: Disk, from: string, to: string): Promise<boolean> {
  try {
    await disk.renameWhenFree(from, to);
    return true;
  } catch (error) {
    if (isDiskError(error) && error.code === "EXDEV") return false;
    throw error;
  }
}

/** Renames the directory of a log that is not in the metadata, if necessary file by file. */
export async function moveLogDirectory(disk: Disk, from: string, to: string): Promise<void> {
  if (await tryRenameDirectory(disk, from, to)) return;

  disk.makeFolder(to);
  const topicId = readTopicId(disk, from);
  if (topicId !== undefined) await writeTopicId(disk, to, topicId);
  await disk.syncFolder(parentOf(to));

  await removeLogDirectory(disk, from, async (name) => {
    await disk.renameWhenFree(`${from}/${name}`, `${to}/${name}`);
    await disk.syncFolder(to);
  });
}

/**
 * Removes a log's directory in place, newest segment first. The topic ID is removed last, so that
 * the remains of an interrupted removal cannot pass for a later topic of the same name.
 */
export async function removeLogDirectory(
  disk: Disk,
  directory: string,
  removeFile = (name: string): Promise<void> => disk.unlink(`${directory}/${name}`),
): Promise<void> {
  for (const { name } of disk.list(directory).toReversed()) {
    if (name !== PARTITION_METADATA) await removeFile(name);
  }
  await disk.syncFolder(directory);

  await disk.removeFolder(directory);
}
