import * as os from "node:os";
import * as path from "node:path";
import { format } from "node:util";

export { isDeepStrictEqual } from "node:util";

/** The default of `state.dir`. */
export function defaultStateDir(): string {
  return path.join(os.tmpdir(), "naru-streams");
}

/** Writes a record to standard output, as Java's `print` does. */
export function printRecord(label: string, key: unknown, value: unknown): void {
  console.log(`[${label}]: ${format(key)}, ${format(value)}`);
}
