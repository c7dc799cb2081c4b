import { isDiskError, type Disk, type DiskSpace } from "@naru/runtime";

/** Returns the size and free space of a volume, or undefined if it does not report them. */
export function diskSpace(disk: Disk, path: string): DiskSpace | undefined {
  try {
    const space = disk.space(path);
    return space.totalBytes > 0 ? space : undefined;
  } catch (error) {
    if (isDiskError(error)) return undefined;
    throw error;
  }
}

/** Writes, syncs and removes a file of this size. Rejects if any step fails. */
export async function probeDisk(disk: Disk, path: string, bytes: number): Promise<void> {
  const file = disk.open(path, { mode: "any" });

  try {
    file.append([new Uint8Array(bytes)]);
    await file.sync();
  } finally {
    file.close();
    await disk.unlink(path);
  }
}
