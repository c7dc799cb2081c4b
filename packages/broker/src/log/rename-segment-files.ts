import { renameWhenFree, type Disk } from "@naru/runtime";

import { DELETED_SUFFIX } from "./file-names.ts";

/** A log or index file, which a read can reopen by its path at any time. */
interface SegmentFile {
  readonly path: string;
  renamed(path: string): void;
}

/** Matches the temporary suffix after a name such as `00000000000000000000.log`. */
const ENDING = /(?<=\/\d{20}\.[a-z]+)(\.[^/]*)?$/;

/**
 * Sets the temporary suffix of a segment's files, or removes it if `ending` is empty. Returns the
 * new paths of the files that exist.
 */
export async function renameSegmentFiles(
  disk: Disk,
  files: readonly SegmentFile[],
  ending: string,
): Promise<string[]> {
  const renamed: string[] = [];
  for (const file of files) {
    const path = targetPath(disk, file.path.replace(ENDING, ""), ending);
    if (disk.stat(file.path) === undefined) file.renamed(path);
    else {
      await renameWhenFree(disk, file.path, path, () => file.renamed(path));
      renamed.push(path);
    }
  }
  return renamed;
}

/** The `.deleted` file of an earlier compaction may be open, and Windows cannot replace it. */
function targetPath(disk: Disk, stem: string, ending: string): string {
  let path = stem + ending;
  if (ending !== DELETED_SUFFIX) return path;

  for (let copy = 1; disk.stat(path) !== undefined; copy += 1) path = `${stem}.${copy}${ending}`;
  return path;
}
