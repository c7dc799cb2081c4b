import fs from "node:fs";

/**
 * Appends to a file that other processes may append to as well. The file is opened by its name each
 * time, so one that was moved away begins anew. Only its owner may read a new one.
 */
export function appendToFile(path: string, text: string): void {
  fs.appendFileSync(path, text, { mode: 0o600 });
}
