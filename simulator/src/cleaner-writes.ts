import type { Disk } from "@naru/runtime";

/** Counts the bytes that the cleaner writes for a topic from now on, including discarded copies. */
export function countCleanerWrites(
  disk: Disk,
  topic: string,
  written = { bytes: 0 },
): { bytes: number } {
  const open = disk.open.bind(disk);

  disk.open = (path, options) => {
    const file = open(path, options);
    if (!path.includes(`/${topic}-`) || !path.endsWith(".log.cleaned")) return file;

    const append = file.append.bind(file);
    file.append = (chunks) => {
      for (const { length } of chunks) written.bytes += length;
      append(chunks);
    };
    return file;
  };
  return written;
}
