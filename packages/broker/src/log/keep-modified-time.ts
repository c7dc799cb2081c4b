import type { Disk, DiskFile } from "@naru/runtime";

/**
 * Runs `change`, which adds no new records to a segment, and restores the file's modification time.
 * Retention counts from that time.
 */
export async function keepModifiedTime<Result>(
  disk: Disk,
  file: DiskFile,
  change: () => Promise<Result>,
): Promise<Result> {
  const modifiedMs = disk.stat(file.path)?.modifiedMs;
  const result = await change();
  if (modifiedMs !== undefined) file.setModifiedTime(modifiedMs);
  return result;
}
