import fs from "node:fs";

/**
 * Appends to a file that other processes may also append to. Reopens the file each time, so it is
 * recreated after log rotation. A new file is readable only by its owner.
 */
export function appendToFile(path: string, text: string): void {
  fs.appendFileSync(path, text, { mode: 0o600 });
}
