import type { Disk, DiskFile } from "@naru/runtime";

/** Opens an existing file for the duration of `work`. */
export async function withFile<Result>(
  disk: Disk,
  path: string,
  work: (file: DiskFile) => Result | Promise<Result>,
): Promise<Result> {
  const file = disk.open(path, { mode: "existing" });
  try {
    return await work(file);
  } finally {
    file.close();
  }
}
