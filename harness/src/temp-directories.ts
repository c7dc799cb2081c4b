import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";

const made = new Set<string>();

/** Creates a temporary directory, which `removeAllFolders` deletes. */
export function newFolder(name: string): string {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), `naru-conformance-${name}-`));
  made.add(folder);
  return folder;
}

/** Deletes a directory that `newFolder` created. */
export function removeFolder(folder: string): void {
  // A process that was just killed may still write into it.
  fs.rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  made.delete(folder);
}

/** Deletes all remaining temporary directories. */
export function removeAllFolders(): void {
  for (const folder of made) removeFolder(folder);
}
