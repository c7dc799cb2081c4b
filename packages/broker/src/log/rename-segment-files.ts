import type { Disk } from "@naru/runtime";

import { DELETED_SUFFIX } from "./file-names.ts";

/** A log or index file, which a read can reopen by its path at any time. */
interface SegmentFile {
  readonly path: string;
  renamed(path: string): void;
}

/** Matches the temporary suffix after a name such as `00000000000000000000.log`. */
const SUFFIX = /(?<=\/\d{20}\.[a-z]+)(\.[^/]*)?$/;

/**
 * Sets the temporary suffix of a segment's files, or removes it if `suffix` is empty. Returns the
 * new paths of the files that exist.
 */
export async function renameSegmentFiles(
  disk: Disk,
  files: readonly SegmentFile[],
  suffix: string,
): Promise<string[]> {
  const renamed: string[] = [];
  for (const file of files) {
    const path = targetPath(disk, file.path.replace(SUFFIX, ""), suffix);
    if (disk.stat(file.path) === undefined) file.renamed(path);
    else {
      await disk.renameWhenFree(file.path, path, () => file.renamed(path));
      renamed.push(path);
    }
  }
  return renamed;
}

/** The `.deleted` file of an earlier compaction may be open, and Windows cannot replace it. */
function targetPath(disk: Disk, stem: string, suffix: string): string {
  let path = stem + suffix;
  if (suffix !== DELETED_SUFFIX) return path;

  for (let copy = 1; disk.stat(path) !== undefined; copy += 1) path = `${stem}.${copy}${suffix}`;
  return path;
}
