import * as fs from "node:fs";

/** Reads a file synchronously. Intended for startup, such as loading keys. */
export function readWholeFile(path: string): Uint8Array {
  return fs.readFileSync(path);
}
