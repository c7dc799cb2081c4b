import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";

const created = new Set<string>();

/** Creates a temporary directory, which `removeAllDirectories` deletes. */
export function newDirectory(name: string): string {
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), `naru-conformance-${name}-`));
  created.add(directory);
  return directory;
}

/** Deletes a directory that `newDirectory` created. */
export function removeDirectory(directory: string): void {
  // A process that was just killed may still write into it.
  fs.rmSync(directory, { recursive: true, force: true, maxRetries: 5 });
  created.delete(directory);
}

/** Deletes all remaining temporary directories. */
export function removeAllDirectories(): void {
  for (const directory of created) removeDirectory(directory);
}
